import { expect, test } from 'vitest'
import { apiFixture } from '../../../../test/support/api-fixture.ts'
import type { WireGroups } from '../schema.ts'

const json = { 'content-type': 'application/json' }
const first = Date.parse('2026-01-01T00:00:00Z')

/** A server with more alerts than it sends at once: large groups of `info` alerts, and a few others. */
async function withManyAlerts() {
  const fixture = apiFixture()
  const post = async (alerts: readonly object[]) => {
    const payload = JSON.stringify(alerts)
    const { statusCode } = await fixture.server.inject({
      method: 'POST',
      url: '/api/v2/alerts',
      headers: json,
      payload,
    })
    expect(statusCode).toBe(200)
  }
  const alert = (labels: Readonly<Record<string, string>>, minute: number) => ({
    labels,
    startsAt: new Date(first + minute * 60_000).toISOString(),
    endsAt: '2027-01-01T00:00:00Z',
  })
  await post(
    Array.from({ length: 5100 }, (_, index) =>
      alert({ alertname: `Many${index % 3}`, severity: 'info', index: String(index) }, index + 1),
    ),
  )
  await post([
    alert({ alertname: 'Old', severity: 'page' }, 0),
    alert({ alertname: 'New', severity: 'critical', team: 'db' }, 1),
    alert({ alertname: 'Warned', severity: 'warning' }, 9999),
  ])
  const get = async (query: string): Promise<WireGroups> =>
    (await fixture.server.inject(`/api/tocsin/v1/groups?${query}`)).json()
  return { ...fixture, get, post }
}

const contentOf = ({ groups }: WireGroups) =>
  groups.map(
    ({ labels, alerts, window }) => `${labels.alertname} ${alerts.length} of ${alerts.length + (window?.more ?? 0)}`,
  )

test('a window has the groups that the page shows first, with their first alerts, and the numbers of all', async () => {
  const { get } = await withManyAlerts()
  const window = await get('window=12')
  // Two routes match the alert New.
  expect(contentOf(window)).toEqual(['New 1 of 1', 'New 1 of 1', 'Old 1 of 1', 'Warned 1 of 1', 'Many2 10 of 1700'])
  expect(window.alerts).toHaveLength(13)
  expect(window.alerts.find(({ labels }) => labels.alertname === 'Many2')?.labels.index).toBe('5099')
  expect(window.window).toMatchObject({
    matching: 5103,
    total: 5103,
    groups: 7,
    states: { active: 5102, silenced: 0, inhibited: 1, muted: 0 },
    severities: { critical: 2, warning: 1, info: 5100, other: 0 },
  })
})

test("a window's parameters select and sort the alerts, and list a group in full", async () => {
  const { get } = await withManyAlerts()
  expect(contentOf(await get('window=1&order=newest'))).toEqual(['Warned 1 of 1'])
  expect(contentOf(await get('window=1&order=oldest'))).toEqual(['Old 1 of 1'])
  expect(contentOf(await get('window=1&order=name'))).toEqual(['Many0 10 of 1700'])
  expect(contentOf(await get('window=500&filter=index="7"'))).toEqual(['Many1 1 of 1'])
  expect((await get('window=500&filter=index="7"&active=false')).window).toMatchObject({ matching: 1, total: 0 })
  const [many] = (await get('window=1&filter=alertname="Many1"')).groups
  const expanded = await get(
    `window=1&order=name&filter=alertname="Many1"&expand=${encodeURIComponent(many?.id ?? '')}`,
  )
  expect(contentOf(expanded)).toEqual(['Many1 1700 of 1700'])
})

test('a window can be grouped by other labels, and counts the labels of all alerts', async () => {
  const { get } = await withManyAlerts()
  const { window, alerts } = await get('window=500&group_by=team&labels=true')
  expect(alerts).toHaveLength(11)
  expect(window?.regrouped).toEqual({
    '["db"]': { more: 0, severities: { critical: 1, warning: 0, info: 0, other: 0 } },
    '[""]': { more: 5092, severities: { critical: 1, warning: 1, info: 5100, other: 0 } },
  })
  expect(window?.labels).toContainEqual({
    name: 'severity',
    count: 5103,
    distinct: 4,
    values: { info: 5100, page: 1, critical: 1, warning: 1 },
  })
  expect((await get('window=500&group_by=')).window).toMatchObject({ groups: 1, regrouped: { '[]': { more: 5093 } } })
})

test("a window's numbers follow new alerts and silences", async () => {
  const { get, server, clock } = await withManyAlerts()
  const states = async () => (await get('window=1&filter=alertname="Many1"')).window?.states
  expect(await states()).toMatchObject({ active: 1700, silenced: 0 })
  const [startsAt, endsAt] = [clock.now(), clock.now() + 60_000].map((at) => new Date(at).toISOString())
  const matchers = [{ name: 'index', value: '7', isRegex: false }]
  await server.inject({
    method: 'POST',
    url: '/api/v2/silences',
    payload: { matchers, startsAt, endsAt, createdBy: 'ana', comment: 'known' },
  })
  expect(await states()).toMatchObject({ active: 1699, silenced: 1 })
  await server.inject({
    method: 'POST',
    url: '/api/v2/alerts',
    payload: [{ labels: { alertname: 'Many1', index: '7' } }],
  })
  expect(await states()).toMatchObject({ active: 1699, silenced: 2 })
})

test.each(['0', '5001', 'x'])('window=%s is refused', async (size) => {
  const { server } = apiFixture()
  expect((await server.inject(`/api/tocsin/v1/groups?window=${size}`)).statusCode).toBe(400)
})

test('with few alerts, the response has all of them', async () => {
  const { server } = apiFixture()
  const payload = JSON.stringify([{ labels: { alertname: 'A' } }, { labels: { alertname: 'B' } }])
  await server.inject({ method: 'POST', url: '/api/v2/alerts', headers: json, payload })
  const response: WireGroups = (await server.inject('/api/tocsin/v1/groups?window=1&filter=alertname="A"')).json()
  expect([response.alerts.length, response.window]).toEqual([2, undefined])
})

test('a receiver also has the alerts that have reached it as a step', async () => {
  const { get, post } = await withManyAlerts()
  await post([{ labels: { alertname: 'Many0', escalated_to: 'db' } }])
  const window = await get('window=500&receiver=db')
  expect(contentOf(window)).toEqual(['New 1 of 1', 'Many0 1 of 1'])
  expect(Object.values(window.groups[1]?.furtherReceivers ?? {})).toEqual([['db']])
})

test.each([
  ['newest', ['New', 'Old', 'Warned', 'Many2']],
  ['oldest', ['Old', 'New', 'Many0']],
  ['name', ['New', 'Old', 'Many0']],
])(
  'with critical_first, a window in the order %s has the critical groups and the first others',
  async (order, names) => {
    const { get } = await withManyAlerts()
    const { alerts } = await get(`window=5&group_by=alertname&order=${order}&critical_first=true`)
    expect(new Set(alerts.map(({ labels }) => labels.alertname))).toEqual(new Set(names))
  },
)
