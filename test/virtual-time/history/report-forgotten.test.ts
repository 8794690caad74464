// The report names the alerts and silences that no one is going to be reminded of.

import { expect, test } from 'vitest'
import { formatReport } from '../../../src/app/cli/commands/format-report.ts'
import { reportCsv } from '../../../src/features/report/report-csv.ts'
import type { WireReport } from '../../../src/features/report/schema.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

type Server = Awaited<ReturnType<typeof withScriptedServices>>

const day = 86_400
const config = { route: { receiver: 'ana', group_interval: '1h' }, receivers: [webhook('ana')] }
const critical = { severity: 'critical' }

const reportOf = (server: Server, query = ''): Promise<WireReport> =>
  server.call('GET', `/api/tocsin/v1/report?replays=0&${query}`)

function column(report: WireReport, name: string) {
  const [header = [], ...rows] = reportCsv(report)
    .trim()
    .split('\r\n')
    .map((line) => line.split(','))
  return Object.fromEntries(rows.map((cells) => [cells[1], cells[header.indexOf(name)]]))
}

test('an alert that began under a silence has no answer, and is listed while it is critical and fires', async () => {
  await using server = await withScriptedServices(config, {})
  await server.fire('AlertHeard', critical)
  await server.until(60)
  for (const name of ['AlertHeard', 'AlertHidden', 'AlertOver', 'AlertMinor']) await server.silence(name, day)
  await server.until(120)
  await server.fire('AlertHidden AlertOver', critical)
  await server.fire('AlertMinor', { severity: 'warning' })
  await server.until(600)
  await server.resolve('AlertOver', critical)
  await server.until(900)
  const report = await reportOf(server)
  expect(Object.fromEntries(report.alerts.map((row) => [row.alertname, [row.silenced, row.answered]]))).toEqual({
    AlertHeard: [1, 1],
    AlertHidden: [1, 0],
    AlertOver: [1, 0],
    AlertMinor: [1, 0],
  })
  expect(report.forgotten).toMatchObject({ count: 1, alerts: [{ labels: { alertname: 'AlertHidden' } }] })
  const text = formatReport(report, String)
  expect(text).toContain('AlertHidden: never sent, began 2026-01-05T12:02:00.000Z, and is silenced by test: test')
  expect(text).not.toContain('No findings')
  expect(column(report, 'reached_no_one')).toMatchObject({ AlertHeard: '0', AlertHidden: '1', ana: '' })
})

test('an alert that is sent after its silence is not listed', async () => {
  await using server = await withScriptedServices(config, {})
  await server.silence('AlertLate', 600)
  await server.fire('AlertLate', critical)
  await server.until(4000)
  expect((await reportOf(server)).forgotten.count).toBe(0)
})

test('an acknowledgement is listed after a week, also in a period that began later', async () => {
  await using server = await withScriptedServices(config, {})
  await server.fire('AlertDisk')
  await server.until(60)
  const [{ fingerprint }] = await server.call('GET', '/api/v2/alerts')
  const body = { fingerprints: [fingerprint], createdBy: 'ada', comment: 'tomorrow' }
  await server.call('POST', '/api/tocsin/v1/acknowledgements', body)
  await server.until(7 * day)
  expect((await reportOf(server)).forgotten.count).toBe(0)
  await server.until(8 * day)
  expect((await reportOf(server, 'last=1d')).forgotten.alerts).toMatchObject([
    { cause: 'acknowledged', since: '2026-01-05T12:01:00.000Z', createdBy: 'ada', comment: 'tomorrow' },
  ])
  expect((await reportOf(server, 'filter=team=db')).forgotten.count).toBe(0)
})

test('only silences that have not ended are unused, and a schedule is one', async () => {
  await using server = await withScriptedServices(config, {})
  await server.silence('AlertExpired', 600)
  await server.silence('AlertLive', 30 * day)
  const schedule = (value: string, cron = '0 13 * * *') =>
    server.call('POST', '/api/tocsin/v1/schedules', {
      matchers: [{ name: 'alertname', value, isRegex: false }],
      createdBy: 'bo',
      comment: 'backup',
      cron,
      duration: '1h',
      timeZone: 'UTC',
    })
  await schedule('AlertNightly')
  await schedule('AlertUsed')
  await schedule('AlertMonthly', '0 14 5 * *')
  const { id } = await schedule('AlertDeleted')
  await server.until(4000)
  await server.call('DELETE', `/api/tocsin/v1/schedule/${id}`)
  await server.fire('AlertUsed')
  await server.until(4100)
  await server.resolve('AlertUsed')
  await server.until(3 * day)
  const { silences } = (await reportOf(server)).unused
  expect(silences.toSorted((a, b) => a.matchers.localeCompare(b.matchers))).toMatchObject([
    { matchers: '{alertname="AlertLive"}', createdBy: 'test', comment: 'test', startsAt: '2026-01-05T12:00:00.000Z' },
    { matchers: '{alertname="AlertMonthly"}' },
    { matchers: '{alertname="AlertNightly"}', schedule: expect.any(String), startsAt: '2026-01-05T13:00:00.000Z' },
  ])
})

test('the CSV names its period, and counts the alerts that a failure has kept from everyone', async () => {
  await using server = await withScriptedServices(config, { http: () => ({ status: 400 }) })
  await server.fire('AlertDisk')
  await server.until(3600)
  const report = await reportOf(server, 'last=1d')
  expect(['reached_no_one', 'from', 'to'].map((name) => column(report, name).AlertDisk)).toEqual([
    '1',
    '2026-01-04T13:00:00.000Z',
    '2026-01-05T13:00:00.000Z',
  ])
})
