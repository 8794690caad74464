// What the report counts as a page, whom it credits with the answer, and to which period and team a page belongs.

import { expect, test } from 'vitest'
import { formatReport } from '../../../src/app/cli/commands/format-report.ts'
import { reportCsv } from '../../../src/features/report/report-csv.ts'
import type { WireReport } from '../../../src/features/report/schema.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

type Server = Awaited<ReturnType<typeof withScriptedServices>>

const reportOf = (server: Server, query = ''): Promise<WireReport> =>
  server.call('GET', `/api/tocsin/v1/report?replays=0&${query}`)

/** Pages, escalated and answered pages, and the seconds to an answer. */
const rowsOf = ({ receivers }: WireReport) =>
  Object.fromEntries(
    receivers.map((row) => [
      row.receiver,
      [row.pages, row.escalatedPages, row.answeredPages, row.medianTimeToAnswer && row.medianTimeToAnswer / 1000],
    ]),
  )

async function acknowledge(server: Server) {
  const alerts: { fingerprint: string }[] = await server.call('GET', '/api/v2/alerts')
  const fingerprints = alerts.map(({ fingerprint }) => fingerprint)
  await server.call('POST', '/api/tocsin/v1/acknowledgements', { fingerprints, createdBy: 'someone' })
}

const escalating = (member: object = webhook('ana')) => ({
  route: {
    receiver: 'duty',
    group_wait: '30s',
    escalate: [
      { after: '10m', receiver: 'backup' },
      { after: '20m', receiver: 'lead' },
    ],
  },
  receivers: [
    { name: 'duty', rota: { rotations: [{ from: '2026-01-05 12:00', every: '2h', receivers: ['ana', 'bo'] }] } },
    member,
    ...['bo', 'backup', 'lead'].map((name) => webhook(name)),
  ],
})

test.each([
  ['are resolved', {}, 8],
  ['get no resolution', { send_resolved: false }, 4],
])('two incidents with two integrations that %s are two pages', async (_, options, notifications) => {
  await using server = await withScriptedServices(
    { route: { receiver: 'ana' }, receivers: [webhook('ana', options, { ...options, path: '/phone' })] },
    {},
  )
  for (const second of [0, 400]) {
    await server.until(second)
    await server.fire('AlertDisk')
    await server.until(second + 250)
    await server.resolve('AlertDisk')
  }
  await server.until(3600)
  expect((await reportOf(server)).total).toMatchObject({ pages: 2, notifications })
})

test("an ignored page has escalated, and the answer is the backup's", async () => {
  await using server = await withScriptedServices(escalating(), {})
  await server.fire('AlertDisk')
  await server.until(639)
  await acknowledge(server)
  const report = await reportOf(server)
  expect(rowsOf(report)).toEqual({ ana: [1, 1, 0, undefined], backup: [1, 0, 1, 9] })
  expect(report.receivers.map(({ answered, acknowledged }) => answered + acknowledged)).toEqual([0, 2])
  expect(formatReport(report, String)).toMatch(
    /Escalated +Duration +Answered in time\nana +1 .* 1 +\w+ +0 %\nbackup +1 .* 0 +\w+ +100 % in 9s/,
  )
  expect(rowsOf(await reportOf(server, 'receiver=duty'))).toEqual({ ana: [1, 1, 0, undefined] })
})

test('a page that escalates after its silence has run out was answered, and has escalated', async () => {
  await using server = await withScriptedServices(escalating(), {})
  await server.fire('AlertDisk')
  await server.until(40)
  await server.silence('AlertDisk', 600)
  await server.until(1500)
  expect(rowsOf(await reportOf(server))).toEqual({ ana: [1, 1, 1, 10], backup: [1, 0, 0, undefined] })
})

test('a page in a digest escalates too, and its answer counts from the digest', async () => {
  const limited = { ...webhook('ana'), rate_limit: { notifications: 1, per: '1h' } }
  await using server = await withScriptedServices(escalating(limited), {})
  await server.fire('AlertA AlertB')
  await server.until(640)
  await acknowledge(server)
  await server.fire('AlertC')
  await server.until(1000)
  await acknowledge(server)
  expect(server.accepted.filter((line) => line.includes('/ana'))).toMatchObject(
    [/^30 /, /^300 /, /^900 /].map((each) => expect.stringMatching(each)),
  )
  expect(rowsOf(await reportOf(server)).ana).toEqual([3, 2, 1, 100])
})

test('a step that gets its page late has not made the next step escalate', async () => {
  await using server = await withScriptedServices(escalating(), {
    http: (url) => (url.endsWith('/backup') && server.accepted.length < 2 ? { status: 503 } : undefined),
  })
  await server.fire('AlertDisk')
  await server.until(3000)
  expect(server.accepted.map((line) => /\/(\w+)/.exec(line)?.[1])).toEqual(['ana', 'lead', 'backup'])
  expect(rowsOf(await reportOf(server)).lead).toEqual([1, 0, 0, undefined])
})

test('a retry that arrives after the alert has resolved is a page, and the alert has reached someone', async () => {
  await using server = await withScriptedServices(
    { route: { receiver: 'ana' }, receivers: [webhook('ana')] },
    { http: () => (server.now() < Date.UTC(2026, 0, 5, 12, 1) ? { status: 503 } : undefined) },
  )
  await server.fire('AlertDisk')
  await server.until(20)
  await server.resolve('AlertDisk')
  await server.until(1000)
  expect(server.accepted).toHaveLength(2)
  expect(await reportOf(server)).toMatchObject({ total: { pages: 1 }, failures: [{ missed: { count: 0 } }] })
})

test('a page belongs to the period in which it was sent, whenever it is answered', async () => {
  await using server = await withScriptedServices(escalating(), {})
  await server.fire('AlertDisk')
  await server.until(700)
  await acknowledge(server)
  // The backup is paged at this very time.
  const time = '2026-01-05T12:10:30Z'
  expect(rowsOf(await reportOf(server, `to=${time}&last=1h`))).toEqual({ ana: [1, 1, 0, undefined] })
  expect(rowsOf(await reportOf(server, `from=${time}&to=2030-01-01T00:00:00Z`))).toEqual({ backup: [1, 0, 1, 70] })
})

test('the report of a past period does not say that a receiver still fails', async () => {
  let status = 403
  await using server = await withScriptedServices(
    { route: { receiver: 'ana' }, receivers: [webhook('ana')] },
    { http: () => ({ status }) },
  )
  await server.fire('AlertDisk')
  await server.until(1000)
  status = 200
  await server.until(2000)
  const [failures] = (await reportOf(server, 'to=2026-01-05T12:10:00Z')).failures
  expect(failures).toMatchObject({ accepted: 0 })
  expect(failures).not.toHaveProperty('failingSince')
})

test('nothing is called unused in a period from before the history', async () => {
  await using server = await withScriptedServices(escalating(), {})
  await server.until(60)
  expect(await reportOf(server, 'to=2026-01-01T00:00:00Z')).toMatchObject({
    unused: { receivers: [] },
    gaps: [{ cause: 'no history', to: '2026-01-01T00:00:00.000Z' }],
  })
})

test.each([
  ['from=2026-01-04T00:00:00Z&last=1d', 'from and last'],
  ['from=2026-01-04T00:00:00Z&to=2026-01-03T00:00:00Z', 'from must be earlier than to'],
  ['from=2026-02-01T00:00:00Z&to=2026-03-01T00:00:00Z', 'from must be in the past'],
  ['from=2020-01-01T00:00:00Z', 'at most a year'],
  ['to=yesterday', 'must be a time'],
])('%s is refused', async (query, message) => {
  await using server = await withScriptedServices({ route: { receiver: 'ana' }, receivers: [webhook('ana')] }, {})
  expect(JSON.stringify(await reportOf(server, query))).toContain(message)
})

test("two teams' alerts of one name have their own rows, in the terminal and in CSV", async () => {
  await using server = await withScriptedServices(
    { route: { receiver: 'ana', group_by: ['...'] }, receivers: [webhook('ana')] },
    {},
  )
  for (const labels of [{ team: 'db' }, { team: 'db', host: 'b' }, { team: '=web' }, {}])
    await server.fire('AlertSlow', labels)
  await server.until(60)
  const report = await reportOf(server, 'by=team')
  expect(report.labelNames).toEqual(['alertname', 'host', 'team'])
  expect(formatReport(report, String)).toMatch(
    /\nteam +Caused +Pages.*\ndb +2 +2 .*\n=web +1 +1 .*\n\(no team\) +1 +1 .*\n\nAlert \(team\) .*\nAlertSlow \(db\) +2 +2 /,
  )
  const [header = [], ...rows] = reportCsv(report)
    .trim()
    .split('\r\n')
    .map((line) => line.split(','))
  const cells = (row: string[]) => ['type', 'name', 'value', 'pages'].map((name) => row[header.indexOf(name)]).join()
  expect(rows.map(cells)).toEqual([
    'value,db,db,2',
    "value,'=web,'=web,1",
    'value,,,1',
    'alert and value,AlertSlow,db,2',
    "alert and value,AlertSlow,'=web,1",
    'alert and value,AlertSlow,,1',
    'alert,AlertSlow,,4',
    'receiver,ana,,4',
  ])
})
