/// <reference lib="dom" />
// The Routes page: the same results as `amtool config routes test`, and the page itself in Chromium.
// @module-tag browser

import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { WireExplanation } from '../../src/features/explain/schema.ts'
import { matchingRoutes } from '../../src/ui/pages/routes/route-answers.ts'
import { type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'
import { run } from '../support/processes/child-process.ts'
import { freePort } from '../support/processes/free-port.ts'
import { peer } from '../support/processes/peers.ts'
import { runCommand } from '../support/run-command.ts'
import { type ScratchDirectory, scratchDirectory } from '../support/scratch-directory.ts'
import { openWebhookSink, type WebhookSink } from '../support/servers/webhook-sink.ts'

const configurationFor = (url: string) => `
route:
  receiver: hook
  group_by: [alertname, cluster]
  group_wait: 0s
  routes:
    - receiver: db
      matchers: [team="db"]
      group_wait: 10s
      continue: true
      routes:
        - { receiver: pager, matchers: ['severity=~"crit.*"'], group_by: ['...'], repeat_interval: 1h }
        - { receiver: none, match_re: { instance: 'test-.*' }, active_time_intervals: [past] }
    - { receiver: web, matchers: [team!~"x|y", 'team=~"w.*|db"'], mute_time_intervals: [weekend] }
    - { receiver: lacking, matchers: [team="", service=~".+"], continue: true }
    - { receiver: day, match: { team: day }, active_time_intervals: [office] }
    - receiver: hook
      routes: [{ receiver: deep, matchers: ['a!="1"'], routes: [{ receiver: deeper, matchers: ['b="ü \\"x\\""'] }] }]
time_intervals:
  - { name: past, time_intervals: [{ years: ['2020'] }] }
  - { name: weekend, time_intervals: [{ weekdays: [saturday, sunday], location: Europe/Berlin }] }
  - { name: office, time_intervals: [{ weekdays: ['monday:friday'], times: [{ start_time: '09:00', end_time: '17:00' }] }] }
receivers:
  - { name: none }
  - { name: pager, rota: { rotations: [{ from: '2026-01-05 09:00', every: 7d, receivers: [on-call-a] }] } }
${['hook', 'db', 'web', 'lacking', 'day', 'deep', 'deeper', 'on-call-a'].map((name) => `  - { name: ${name}, webhook_configs: [{ url: '${url}' }] }`).join('\n')}
`

let fixture: PageFixture
let scratch: ScratchDirectory
let configFile: string
let sink: WebhookSink

beforeAll(async () => {
  scratch = await scratchDirectory()
  sink = await openWebhookSink()
  const configuration = configurationFor(sink.url)
  // amtool does not know rotas.
  configFile = await scratch.write('routes.yml', configuration.replace(/, rota: .* }$/m, ' }'))
  fixture = await pageFixture({ configuration })
  await fixture.fire(
    { labels: { alertname: 'Disk', cluster: 'eu', team: 'db', severity: 'critical' } },
    { labels: { alertname: 'Disk', cluster: 'eu', team: 'db', severity: 'warning' } },
    { labels: { alertname: 'Slow', team: 'web', a: '1' } },
  )
})

afterAll(async () => {
  await fixture?.[Symbol.asyncDispose]()
  await scratch?.[Symbol.asyncDispose]()
  await sink?.[Symbol.asyncDispose]()
})

describe('the same result as amtool config routes test', () => {
  test.each<Readonly<Record<string, string>>>([
    {},
    { team: 'db' },
    { team: 'db', severity: 'critical' },
    { team: 'db', severity: 'crit' },
    { team: 'db', severity: 'xcrit' },
    { team: 'db', instance: 'test-1' },
    { team: 'db', instance: 'a test-1' },
    { team: 'db', severity: 'critical', instance: 'test-1' },
    { team: 'web' },
    { team: 'w' },
    { team: 'W' },
    { team: 'x' },
    { team: 'y', service: 's' },
    { service: 's' },
    { service: 's', a: '1' },
    { team: 'day' },
    { team: 'day', service: 's' },
    { team: 'day', a: '1' },
    { a: '1' },
    { a: '2' },
    { b: 'ü "x"' },
    { b: 'ü "x"', a: '1' },
    { b: 'ü x' },
    { alertname: 'Disk', cluster: 'eu', other: '日本' },
  ])('%j', async (labels) => {
    const pairs = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    const { stdout } = await run([
      ...peer('amtool'),
      'config',
      'routes',
      'test',
      `--config.file=${configFile}`,
      ...pairs,
    ])
    const query = new URLSearchParams({ labels: `{${pairs}}` })
    const { routes } = (await fixture.router.get(`/api/tocsin/v1/explain?${query}`)) as WireExplanation
    const ours = matchingRoutes(routes).flatMap(({ result, receiver }) => (result === 'assigned' ? receiver : []))
    expect(ours.join(',')).toBe(stdout.trim())
  })
})

const saturday = '2060-11-20T12:00:00.000Z'

const hash = (page: Page): string => decodeURIComponent(new URL(page.url()).hash)
const flat = (text: string): string => text.replace(/\s+/g, ' ')
const result = async (page: Page): Promise<string> =>
  flat(await page.locator('main div[role=status]').last().innerText())
const matched = async (page: Page, match: 'path' | 'target'): Promise<readonly string[]> =>
  (await page.locator(`[data-match=${match}]`).allInnerTexts()).map(flat)

describe('the page', () => {
  test('shows the route tree with the options and the alerts of each route', async () => {
    await using opened = await fixture.open('/routes')
    const { page } = opened
    const tree = page.getByRole('list', { name: 'Routes' })
    await tree.waitFor()
    expect(await tree.locator('li').count()).toBe(10)
    await tree.getByText('webhook').first().waitFor()
    expect(flat(await tree.locator('li').first().innerText())).toMatch(
      /^all alerts hook webhook group by alertname, cluster ?group wait 0 s ?group interval 5 m ?repeat interval 4 h team=db db webhook group wait 10 s ?continue 1 alert /,
    )
    const edges = (column: number) =>
      tree
        .locator(`li > div > :nth-child(${column})`)
        .evaluateAll((cells) => cells.map((cell) => cell.getBoundingClientRect().x))
    expect([new Set(await edges(2)).size, new Set(await edges(3)).size]).toEqual([1, 1])
    const starts = await tree
      .locator('li > div > :first-child > :first-child')
      .evaluateAll((tags) => tags.map((tag) => tag.getBoundingClientRect().x))
    const [root = 0, child = 0, grandchild = 0] = starts
    expect([child > root, grandchild > child, starts[4]]).toEqual([true, true, child])
    await page.getByText('muted during weekend').waitFor()
    await fixture.fire({ labels: { alertname: 'New', team: 'day' } })
    await page.locator('li', { hasText: 'active only during office' }).getByText('1 alert').last().waitFor()
    expect(opened.complaints).toEqual([])
  })

  test('highlights the routes that match the entered labels, and says who is notified', async () => {
    await using opened = await fixture.open('/routes')
    const { page } = opened
    await page.getByRole('list', { name: 'Routes' }).waitFor()
    await page.keyboard.press('/')
    await page.keyboard.type('team=db')
    await page.keyboard.press('Enter')
    await expect
      .poll(() => result(page))
      .toMatch(
        /^Notifies db .* Group wait 10 s Group interval 5 m Repeat interval 4 h Grouped by alertname \(absent\) cluster \(absent\) (Notifies web .* Group wait 0 s|Does not notify web .* weekend)/,
      )
    expect(await matched(page, 'path')).toHaveLength(1)
    expect(await matched(page, 'target')).toHaveLength(2)
    await page.keyboard.type('severity=critical')
    await page.keyboard.press('Enter')
    await expect
      .poll(() => result(page))
      .toMatch(/^Notifies on-call-a .* Group wait 10 s .* Each alert in its own group/)
    expect(hash(page)).toBe('#/routes?filter={team="db",severity="critical"}')
    await page.keyboard.type('team=x')
    await page.keyboard.press('Enter')
    await page.getByText(/Notifies deep/).waitFor()
    await page.reload()
    await page.getByText(/Notifies deep/).waitFor()
    await page.getByRole('combobox', { name: 'Labels' }).fill('team=~"d.*"')
    await page.keyboard.press('Enter')
    await page.getByText('Enter a label as name=value').waitFor()
    expect(await result(page)).toBe('')
    expect(opened.complaints).toEqual([])
  })

  test('says that a receiver without integrations notifies no one', async () => {
    await using opened = await fixture.open('/routes?filter={team="db",instance="test-1"}')
    const { page } = opened
    await expect.poll(() => result(page)).toMatch(/Does not notify none Show the route It has no integrations\.$/)
    expect(await result(page)).not.toMatch(/active time intervals/i)
    expect((await matched(page, 'target'))[0]).toMatch(/ none notifies no one active only during past$/)
  })

  test('names the member of a rota who is on call, also at a later time', async () => {
    await using opened = await fixture.open('/routes?filter={team="db",severity="critical"}')
    const { page } = opened
    await expect.poll(() => result(page)).toMatch(/^Notifies on-call-a who is on call in pager /)
    expect((await matched(page, 'target'))[0]).toContain('pager on-call-a is on call')
    await page.getByRole('button', { name: 'Evaluate at another time' }).click()
    await expect.poll(async () => (await matched(page, 'target'))[0]).toContain('pager rota')
    expect(await result(page)).toMatch(/^Notifies on-call-a who is on call in pager /)
  })

  test("links a receiver's name to its alerts, and not a route's count", async () => {
    await using opened = await fixture.open('/routes')
    const tree = opened.page.getByRole('list', { name: 'Routes' })
    await tree.getByText('1 alert').first().waitFor()
    expect(await tree.getByRole('link', { name: /\d alert/ }).count()).toBe(0)
    await tree.getByRole('link', { name: 'db', exact: true }).click()
    await expect.poll(() => hash(opened.page)).toMatch(/^#\/alerts\?.*receiver=db/)
  })

  test("names a route's escalation, and a receiver that is named after its integration once", async () => {
    await using own = await pageFixture({
      configuration: `
route: { receiver: webhook, escalate: [{ after: 15m, receiver: lead }] }
receivers: [${['webhook', 'lead'].map((name) => `{ name: ${name}, webhook_configs: [{ url: '${sink.url}' }] }`)}]`,
    })
    const { page } = await own.open('/routes?filter={team="db"}')
    await expect
      .poll(() => result(page))
      .toMatch(/^Notifies webhook Show the route .* Escalation, unless acknowledged lead after 15 m /)
    expect((await matched(page, 'target'))[0]).toMatch(
      /^all alerts webhook notified one group.*escalates to lead after 15 m/,
    )
  })

  test('takes the labels of an alert', async () => {
    await using opened = await fixture.open('/routes')
    const { page } = opened
    await page.getByRole('button', { name: 'Select an alert…' }).click()
    await page.getByRole('searchbox', { name: 'Select an alert' }).fill('disk critical')
    await page.getByRole('menuitem', { name: /alertname="Disk".*severity="critical"/ }).click()
    await page.getByText(/Notifies on-call-a/).waitFor()
    expect(hash(page)).toContain('alertname="Disk"')
  })

  test('says for a later time who is not notified and why, after those who are', async () => {
    await using opened = await fixture.open(`/routes?filter={team="web"}&at=${saturday}`, { timezoneId: 'UTC' })
    const { page } = opened
    await expect
      .poll(() => result(page))
      .toMatch(/^Does not notify web .* Muted by the time interval weekend until Sun 21 Nov.* 23:00$/)
    await page.getByLabel('Evaluation time').fill('2060-11-23T10:00')
    await expect.poll(() => result(page)).toMatch(/^Notifies web /)
    expect(hash(page)).toContain('at=2060-11-23T10:00:00.000Z')
    await fixture.router.post('/api/tocsin/v1/schedules', {
      matchers: [{ name: 'job', value: 'backup', isRegex: false }],
      cron: '0 9 * * TUE',
      duration: '2h',
      createdBy: 'ops',
      comment: 'weekly backup',
    })
    await page.goto(`${fixture.router.url}/#/routes?filter={team="db",job="backup"}&at=2060-11-23T10:00:00.000Z`)
    await expect
      .poll(() => result(page))
      .toMatch(/^Does not notify db .* Silenced by ops: weekly backup, until .*11:00 · Show the schedule /)
    await page.goto(`${fixture.router.url}/#/routes?filter={team="day"}&at=${saturday}`)
    await expect
      .poll(() => result(page))
      .toMatch(/^Does not notify day .* Muted outside the active time intervals office until Mon 22 Nov.* 09:00$/)
    await page.getByRole('button', { name: 'Now', exact: true }).click()
    await page.getByRole('button', { name: 'Evaluate at another time' }).waitFor()
  })

  test('shows which routes match at a past time of which the history knows nothing', async () => {
    await using opened = await fixture.open('/routes?filter={team="db"}&at=2020-11-21T12:00:00.000Z')
    await expect.poll(() => result(opened.page)).toMatch(/^Is routed to db and web today The history /)
    expect(await matched(opened.page, 'target')).toHaveLength(2)
  })

  test('puts a fallback that stands in first', async () => {
    await using own = await pageFixture({
      configuration: `
route: { receiver: main, group_wait: 0s }
receivers:
  - { name: main, fallback: spare, fallback_after: 1s, webhook_configs: [{ url: 'http://127.0.0.1:${await freePort()}' }] }
  - { name: spare, webhook_configs: [{ url: '${sink.url}' }] }`,
    })
    await own.fire({ labels: { alertname: 'First' } })
    const { page } = await own.open('/routes?filter={team="db"}')
    await expect
      .poll(() => result(page))
      .toMatch(/^Notifies spare who stands in for main .* Does not notify main webhook · failing /)
  })

  test('for a later time, names the rota that is the fallback, and not its member of today', async () => {
    await using own = await pageFixture({
      configuration: `
route: { receiver: main, group_wait: 0s }
receivers:
  - { name: main, fallback: backup, webhook_configs: [{ url: 'http://127.0.0.1:${await freePort()}' }] }
  - { name: backup, rota: { rotations: [{ from: '2026-01-05 09:00', every: 1d, receivers: [ann, bob] }] } }
${['ann', 'bob'].map((name) => `  - { name: ${name}, webhook_configs: [{ url: '${sink.url}' }] }`).join('\n')}`,
    })
    await own.fire({ labels: { alertname: 'First' } })
    const { page } = await own.open(`/routes?filter={team="db"}&at=${saturday}`)
    await expect.poll(() => result(page)).toContain('If it keeps failing, backup stands in.')
  })

  test('does not say that a receiver is not notified if another route may escalate to it', async () => {
    await using own = await pageFixture({
      configuration: `
route:
  receiver: pager
  routes:
    - { receiver: lead, active_time_intervals: [past], continue: true }
    - { matchers: [team="db"], escalate: [{ after: 10m, receiver: lead }] }
    - { receiver: pager }
time_intervals: [{ name: past, time_intervals: [{ years: ['2020'] }] }]
receivers:
${['pager', 'lead'].map((name) => `  - { name: ${name}, webhook_configs: [{ url: '${sink.url}' }] }`).join('\n')}`,
    })
    const { page } = await own.open('/routes?filter={team="db"}')
    await expect.poll(() => result(page)).toMatch(/lead after 10 m .* Does not notify lead through this route /)
    await page.goto(`${own.router.url}/#/routes?filter={team="web"}`)
    await expect.poll(() => result(page)).toContain('Does not notify lead webhook')
  })
})

test.each([
  ['light', { width: 1280, height: 800 }],
  ['dark', { width: 1280, height: 800 }],
  ['light', { width: 360, height: 740 }],
] as const)('axe reports nothing serious: %s, %j', async (colorScheme, viewport) => {
  await using opened = await fixture.open(`/routes?filter={team="web"}&at=${saturday}`, {
    colorScheme,
    viewport,
  })
  const { page } = opened
  await page.getByText('Muted by the time interval weekend until').waitFor()
  expect(await seriousFaults(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(viewport.width)
})

test('hostile labels stay text', async () => {
  const hostile = ['<img src=x onerror=alert(1)>', '"><script>alert(2)</script>', 'javascript:alert(3)', '__proto__']
  await fixture.fire(...hostile.map((text) => ({ labels: { alertname: text, [text]: text, xss: 'yes' } })))
  await using opened = await fixture.open('/routes')
  const { page } = opened
  for (const text of hostile) {
    await page.getByRole('button', { name: 'Select an alert…' }).click()
    await page.getByRole('searchbox', { name: 'Select an alert' }).fill('xss')
    await page
      .getByRole('menuitem')
      .filter({ hasText: `alertname=${JSON.stringify(text)}` })
      .click()
    await page.getByText(/^Notifies deep/).waitFor()
    await page.reload()
    await page.getByText(/^Notifies deep/).waitFor()
  }
  expect(await page.locator('main script, main img, a[href^="javascript:"]').count()).toBe(0)
  expect(opened.complaints).toEqual([])
})

test('the page and the command line show who is on call, and until when', async () => {
  const example = new URL('../support/rota-of-routes/config.yml', import.meta.url)
  await using rota = await pageFixture({ configuration: readFileSync(example, 'utf8') })
  await using opened = await rota.open('/routes?filter={team="db"}&at=2027-03-23T12:00:00.000Z')
  const { page } = opened
  await page.getByText(/^active until/).waitFor()
  expect(await page.getByText(/^(active|muted) until/).allTextContents()).toEqual([
    'active until Mon 29 Mar 07:00',
    'muted until Mon 29 Mar 07:00',
    'muted until Mon 5 Apr 07:00',
  ])
  await expect.poll(() => page.getByText('notified', { exact: true }).count()).toBe(1)
  expect(await seriousFaults(page)).toEqual([])
  const { stdout } = await runCommand(['config', 'routes', `--alertmanager.url=${rota.router.url}`])
  expect(stdout.match(/\w+(?= until \d)/g)?.sort()).toEqual(['active', 'muted', 'muted'])
})
