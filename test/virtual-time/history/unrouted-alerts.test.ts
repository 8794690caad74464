// The report and a simulation point out the alerts that no route takes, and no others.

import { expect, test } from 'vitest'
import { formatReport } from '../../../src/app/cli/commands/format-report.ts'
import { simulationReport } from '../../../src/app/cli/simulation/simulation-report.ts'
import type { WireReport } from '../../../src/features/report/schema.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

type Server = Awaited<ReturnType<typeof withScriptedServices>>

const search = { matchers: ['team=search'], receiver: 'pager' }
const sandbox = { matchers: ['env=sandbox'], receiver: 'nobody' }
const configuration = (routes: object[], receiver = 'nobody') => ({
  route: { receiver, group_by: ['alertname'], group_wait: '0s', routes },
  receivers: [
    { name: 'nobody' },
    webhook('pager'),
    { name: 'duty', rota: { rotations: [{ from: '2026-01-05 12:00', every: '7d', receivers: ['pager'] }] } },
  ],
  heartbeats: [{ name: 'ping', matchers: ['alertname=AlertPing'], expect_every: '1d' }],
})
const reportOf = (server: Server, query = ''): Promise<WireReport> =>
  server.call('GET', `/api/tocsin/v1/report?replays=0&${query}`)

test('a mistyped team is listed with the labels that the routes look at, the most severe first', async () => {
  await using server = await withScriptedServices(configuration([search, sandbox]), {})
  await server.silence('AlertKnown', 3600)
  for (const pod of ['a', 'b']) await server.fire('AlertSlow', { team: 'serach', severity: 'critical', pod })
  await server.until(60)
  await server.fire('AlertOrphan')
  await server.fire('AlertFine', { team: 'search' })
  await server.fire('AlertPlay', { team: 'serach', env: 'sandbox' })
  await server.fire('AlertNote', { team: 'serach', severity: 'info' })
  await server.fire('Watchdog AlertPing AlertKnown', { severity: 'critical' })
  await server.until(600)
  const text = formatReport(await reportOf(server), String)
  expect(text).toContain(`
3 alerts reached no one: no route with a receiver matched, and the root route has no integrations.
  AlertSlow (team="serach", no env): 2 alerts fired 2 times, last at 2026-01-05T12:00:00.000Z
  AlertOrphan (no team, no env): at 2026-01-05T12:01:00.000Z

`)
  expect(text).not.toContain('No findings')
  expect((await reportOf(server, 'filter=pod=a')).unrouted.count).toBe(1)
  expect((await reportOf(server, 'receiver=pager')).unrouted.count).toBe(0)
})

test.each([
  ['names no receiver', {}, [{ labels: { team: 'db', severity: 'critcal' }, count: 1, firings: 1 }]],
  ['discards the rest on purpose', { receiver: 'nobody' }, []],
])("a mistyped severity below a team's route that %s", async (_, own, groups) => {
  const team = { ...own, matchers: ['team=db'], routes: [{ matchers: ['severity=critical'], receiver: 'pager' }] }
  await using server = await withScriptedServices(configuration([search, team]), {})
  await server.fire('AlertSlow', { team: 'db', severity: 'critcal' })
  await server.until(600)
  expect((await reportOf(server)).unrouted.groups).toMatchObject(groups)
})

test.each(['pager', 'duty'])('a root route with the receiver %s loses nothing', async (receiver) => {
  await using server = await withScriptedServices(configuration([search], receiver), { http: () => ({ status: 403 }) })
  await server.fire('AlertSlow', { team: 'serach' })
  await server.until(600)
  expect((await reportOf(server)).unrouted.count).toBe(0)
})

test('the routes of that time decide, and not those of today', async () => {
  await using server = await withScriptedServices(configuration([sandbox]), {})
  for (const act of [server.fire, server.resolve]) {
    await act('AlertLost', { team: 'search' })
    await act('AlertPlay', { env: 'sandbox' })
    await server.until((server.now() - Date.UTC(2026, 0, 5, 12)) / 1000 + 600)
  }
  await server.reload(configuration([search]))
  expect((await reportOf(server)).unrouted.groups).toMatchObject([
    { alertname: 'AlertLost', labels: { team: 'search' } },
  ])
})

test.each([
  ['a mistyped route', [{ ...search, matchers: ['team=serach'] }], 1],
  ['a route that discards on purpose', [{ ...search, receiver: 'nobody' }], 0],
  ['no change', [search], 0],
])('a simulation of %s begins with the alerts that would lose their route', async (_, routes, count) => {
  await using server = await withScriptedServices(configuration([search]), {})
  await server.fire('AlertSlow', { team: 'search' })
  await server.fire('AlertNote', { team: 'search', severity: 'info' })
  await server.fire('AlertOrphan')
  await server.until(600)
  for (const baseline of ['sent', 'running']) {
    const lines = await server.postYaml(
      `/api/tocsin/v1/simulation?compare_with=${baseline}`,
      JSON.stringify(configuration(routes)),
    )
    const { result } = JSON.parse(lines.trim().split('\n').at(-1) ?? '')
    expect(result.unrouted?.count ?? 0).toBe(count)
    expect(simulationReport(result, String)).toMatch(
      count === 0 ? /^Replayed/ : /^Alerts that would have reached no one.*: 1\n {2}AlertSlow \(team="search"\): at /,
    )
  }
})
