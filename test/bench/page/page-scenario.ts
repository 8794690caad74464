// How fast the web page is in Chromium, with very many alerts.

import { setTimeout as sleep } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { openBrowser } from '../../support/processes/browser.ts'
import { send } from '../load/load.ts'
import { defineScenario, type Figures, type Measure, type Unit } from '../scenario.ts'
import type { Stage } from '../stage/stage.ts'
import { median } from '../statistics.ts'
import { batchSize, type Crowd, type CrowdedServer, crowdedServer, crowds, inBatches } from './crowded-server.ts'
import { droppedFrames, enterUntil, firstRow, longTasks, searchForOne } from './in-browser.ts'

const changesPerSecond = 5000

/** Alertmanager's page begins with collapsed groups, so its first row is the button of a group. */
const rowSelectors = { tocsin: '[data-index] [aria-expanded]', alertmanager: '.mb-3 button .fa-plus' }

function measure(key: string, title: string, unit: Unit): Measure {
  return { key, title, unit, better: 'less' }
}

export const pageInBrowser = defineScenario<Crowd, CrowdedServer | undefined>({
  name: 'page',
  title: 'The Alerts page in Chromium with an empty cache: 100,000 alerts in 5,000 groups, and 10,000 silences',
  sizes: crowds,
  maxRounds: 1,
  measures: () => [
    { key: 'cold', title: 'first row, first visit after the start of server and browser', unit: 'ms', better: 'less' },
    measure('row', 'first row, median of the next three visits', 'ms'),
    measure('bytes', 'transferred before the first row', 'kB'),
    measure('heap', 'heap of the page', 'MB'),
    measure('filter', 'from a filter to the updated list', 'ms'),
    measure('frames', 'frames dropped while scrolling', '%'),
    measure('tasks', 'tasks above 50 ms while 5,000 alerts a second change', 'tasks'),
    measure('search', 'from a search among the silences to the updated list', 'ms'),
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
    search: { value: await searchTime(page, url, crowd) },
  }
}

async function searchTime(page: Page, url: string, { silences }: Crowd): Promise<number> {
  await page.goto(`${url}/#/silences`)
  await page.getByText(new RegExp(`^(current|active) ${silences.toLocaleString('en')}$`, 'i')).waitFor()
  return searchForOne(page, `retired-backend-${silences - 1}`)
}

async function heapOf(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('HeapProfiler.collectGarbage')
  return (await session.send('Runtime.getHeapUsage')).usedSize / 1e6
}

/**
 * The median of a broad, a narrower and a narrow filter. Each ends when the page shows the server's count of matching
 * alerts.
 */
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
