// What an open web page adds to the memory of an ordinary server.

import { setTimeout as sleep } from 'node:timers/promises'
import { openBrowser } from '../../support/processes/browser.ts'
import { send } from '../load/load.ts'
import { alertsOf, alertsPerRule } from '../load/rule-alerts.ts'
import { defineScenario } from '../scenario.ts'
import type { Server } from '../stage/server.ts'

export const openPage = defineScenario<{ readonly seconds: number }, Server | undefined>({
  name: 'open-page',
  title: "The server's memory with 1,000 alerts, before and while a web page is open",
  sizes: { full: { seconds: 10 }, short: { seconds: 1 } },
  measures: () => [
    { key: 'list', title: 'with the list of alerts open', unit: 'MiB', better: 'less' },
    { key: 'alert', title: 'with an alert open, which reads the history', unit: 'MiB', better: 'less' },
  ],
  async prepare(stage) {
    if (stage.kind !== 'tocsin') return undefined
    return stage.start({
      configuration: 'route: { receiver: none, group_by: [alertname] }\nreceivers: [{ name: none }]',
    })
  },
  async run(server, { seconds }) {
    if (server === undefined) return {}
    const now = Date.now()
    const requests = Array.from({ length: 1000 / alertsPerRule }, (_, rule) => alertsOf(rule, now, now + 3_600_000))
    const resident = async (): Promise<number> => {
      await sleep(seconds * 1000)
      return server.memory().resident / 2 ** 20
    }
    await send({ port: server.port, requests })
    const before = await resident()
    await using browser = await openBrowser()
    const page = await browser.newPage()
    await page.goto(`http://127.0.0.1:${server.port}/#/alerts`)
    const row = page.locator('[data-index] [aria-expanded=false]').first()
    await row.waitFor()
    const list = (await resident()) - before
    await Promise.all([page.waitForResponse(/\/explain/), row.click()])
    return { list: { value: list }, alert: { value: (await resident()) - before } }
  },
  check: async () => [],
})
