// The web page with very many alerts: how fast it is in Chromium, and what open pages cost the server.

import { setTimeout as sleep } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { openBrowser } from '../../support/processes/browser.ts'
import { send } from '../load/load.ts'
import { mainThreadFigure, mainThreadMeasure } from '../main-thread.ts'
import { defineScenario, type Figures, type Measure, type Unit } from '../scenario.ts'
import type { Stage } from '../stage/stage.ts'
import { median } from '../statistics.ts'
import { batchSize, type Crowd, type CrowdedServer, crowdedServer, crowds, inBatches } from './crowded-server.ts'
import { droppedFrames, enterUntil, firstRow, longTasks } from './in-browser.ts'
import { openViewers } from './viewers.ts'

const changesPerSecond = 5000
const viewerCount = 100

/** Alertmanager's page begins with collapsed groups, so its first row is the button of a group. */
const rowSelectors = { tocsin: '[data-index] [aria-expanded]', alertmanager: '.mb-3 button .fa-plus' }

function atMost(key: string, title: string, [value, unit]: readonly [number, Unit]): Measure {
  return { key, title, unit, better: 'less', targets: [{ kind: 'at most', value }] }
}

export const pageInBrowser = defineScenario<Crowd, CrowdedServer | undefined>({
  name: 'page-browser',
  title: 'The Alerts page in Chromium with an empty cache: 100,000 alerts in 5,000 groups, and 10,000 silences',
  sizes: crowds,
  maxRounds: 1,
  measures: () => [
    { key: 'cold', title: 'first row, first visit after the start of server and browser', unit: 'ms', better: 'less' },
    atMost('row', 'first row, median of the next three visits', [600, 'ms']),
    atMost('bytes', 'transferred before the first row', [300, 'kB']),
    atMost('heap', 'heap of the page', [60, 'MB']),
    atMost('filter', 'from a filter to the updated list', [200, 'ms']),
    atMost('frames', 'frames dropped while scrolling', [10, '%']),
    atMost('tasks', 'tasks above 50 ms while 5,000 alerts a second change', [0, 'tasks']),
  ],
  prepare: async (stage, crowd) => ((await hasPage(stage)) ? crowdedServer(stage, crowd) : undefined),
  run: async (crowded, crowd) => (crowded === undefined ? {} : visit(crowded, crowd)),
  check: async () => [],
})

/** Debian's Alertmanager comes without its page. `--alertmanager PATH` selects one that has it. */
async function hasPage(stage: Stage): Promise<boolean> {
  if (stage.kind === 'tocsin') return true
  const server = await stage.start({ configuration: 'route: { receiver: none }\nreceivers: [{ name: none }]' })
  return (await (await fetch(`http://127.0.0.1:${server.port}/`)).text()).includes('<script')
}

async function visit(crowded: CrowdedServer, crowd: Crowd): Promise<Figures> {
  const { server, url } = crowded
  await using browser = await openBrowser()
  const open = async (pause: number) => {
    for (const context of browser.contexts()) await context.close()
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } })
    await sleep(pause)
    return { page, ...(await firstRow(page, `${url}/#/alerts`, rowSelectors[server.kind])) }
  }
  const cold = await open(1000)
  const ofBoth = { cold: { value: cold.time }, bytes: { value: cold.bytes / 1000 } }
  if (server.kind === 'alertmanager') return { ...ofBoth, heap: { value: await heapOf(cold.page) } }
  // Visitors share a response for up to five seconds. After this pause, the server has to make a new one.
  const visits = [await open(5000), await open(5000), await open(5000)] as const
  const { page } = visits[2]
  return {
    ...ofBoth,
    row: { value: median(visits.map(({ time }) => time)) },
    frames: { value: await droppedFrames(page) },
    filter: { value: await filterTime(page, crowded) },
    tasks: { value: await tasksInStorm(page, crowded, crowd) },
    heap: { value: await heapOf(page) },
  }
}

async function heapOf(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('HeapProfiler.collectGarbage')
  return (await session.send('Runtime.getHeapUsage')).usedSize / 1e6
}

/** The median of a broad, a narrower and a narrow filter. Each ends when the page shows the server's count of matching alerts. */
async function filterTime(page: Page, { alerts }: CrowdedServer): Promise<number> {
  const input = page.getByRole('combobox', { name: 'Filter alerts' })
  const times: number[] = []
  for (const [name, value] of Object.entries({ severity: 'warning', namespace: 'team-7', alertname: 'Alert3' })) {
    const count = alerts.filter(({ labels }) => labels[name] === value).length
    await input.fill(`${name}="${value}"`)
    // Typing takes a person at least this long.
    await sleep(2000)
    times.push(await enterUntil(page, `Silence these ${count.toLocaleString('en')}`))
    await page.goBack()
  }
  await input.blur()
  return median(times)
}

/** Half of the changes resolve an alert, and the others fire a new one. */
async function tasksInStorm(page: Page, { server, alerts }: CrowdedServer, { seconds }: Crowd): Promise<number> {
  const now = Date.now()
  const changes = alerts.slice(0, (seconds * changesPerSecond) / 2).flatMap((alert, index) => [
    { ...alert, endsAt: new Date(now).toISOString() },
    {
      ...alert,
      labels: { ...alert.labels, instance: `new-${index}` },
      startsAt: new Date(now + index / 10).toISOString(),
    },
  ])
  const load = { port: server.port, requests: inBatches(changes), perSecond: changesPerSecond / batchSize }
  // Until five seconds after the last key, new alerts would wait instead of being drawn.
  await sleep(5000)
  const { tasks, updates } = await longTasks(page, () => send(load))
  if (updates === 0) throw new Error('the page was not updated during the storm')
  return tasks.length
}

export const pageViewers = defineScenario<Crowd, CrowdedServer | undefined>({
  name: 'page-viewers',
  title:
    'Resending 100,000 alerts, one in twenty of them changed, while 100 clients make the requests of an open Alerts page',
  sizes: crowds,
  maxRounds: 1,
  measures: () => [
    { key: 'alone', title: 'without open pages', unit: 'alerts/s', better: 'more' },
    {
      key: 'watched',
      title: `with ${viewerCount} open pages`,
      unit: 'alerts/s',
      better: 'more',
      targets: [{ kind: 'as good as', key: 'alone', slack: 0.1 }],
    },
    // The clients share the cores with the server, and their thread with the load, so the rates include their work. These figures do not.
    mainThreadMeasure('alone', 'without open pages', undefined),
    {
      ...mainThreadMeasure('watched', `with ${viewerCount} open pages`, undefined),
      targets: [{ kind: 'as good as', key: 'alone-main', slack: 0.1 }],
    },
  ],
  // Alertmanager's page does not update itself, so there is nothing to compare.
  prepare: async (stage, crowd) => (stage.kind === 'tocsin' ? crowdedServer(stage, crowd) : undefined),
  run: async (crowded, crowd) => (crowded === undefined ? {} : ingestRates(crowded, crowd)),
  check: async () => [],
})

async function ingestRates({ server, url, alerts }: CrowdedServer, { seconds }: Crowd): Promise<Figures> {
  const changed = alerts.map((alert, index) =>
    index % 20 === 0 ? { ...alert, annotations: { summary: 'Worse' } } : alert,
  )
  const passes = [inBatches(changed), inBatches(alerts)]
  const measure = async (viewers: number, duration = seconds): Promise<{ rate: number; main: number }> => {
    const close = await openViewers(url, viewers)
    const mainBefore = server.mainThreadCpu()
    let [sent, elapsed] = [0, 0]
    for (; elapsed < duration; sent += alerts.length) {
      elapsed += (await send({ port: server.port, requests: passes.reverse()[0] ?? [] })).seconds
    }
    const main = (server.mainThreadCpu() - mainBefore) / sent
    const updates = await close()
    if (updates < viewers) throw new Error(`${viewers} pages were updated only ${updates} times`)
    return { rate: sent / elapsed, main }
  }
  await measure(1, seconds / 3)
  // This order cancels a drift of the machine's speed.
  const [before, first, second, after] = [
    await measure(0),
    await measure(viewerCount),
    await measure(viewerCount),
    await measure(0),
  ]
  return {
    alone: { value: (before.rate + after.rate) / 2 },
    watched: { value: (first.rate + second.rate) / 2 },
    ...mainThreadFigure(server, 'alone', (before.main + after.main) / 2),
    ...mainThreadFigure(server, 'watched', (first.main + second.main) / 2),
  }
}
