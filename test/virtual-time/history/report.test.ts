// The report of a whole server after a week in virtual time.
// @module-tag bulk

import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { formatReport } from '../../../src/app/cli/commands/format-report.ts'
import { editRoutes } from '../../../src/features/report/edit-routes.ts'
import { reportCsv } from '../../../src/features/report/report-csv.ts'
import type { WireReport } from '../../../src/features/report/schema.ts'
import { ManualClock } from '../../../src/features/simulation/manual-clock.ts'
import { day, hour, minute } from '../../../src/model/time/instant.ts'
import { nextIteration } from '../../../src/platform/event-loop/next-iteration.ts'
import { calmWeek, type Incident, noisyWeek, playWeek, teamConfiguration } from '../../support/noisy-week.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { memoryHistory } from '../../support/storage/history.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const configuration = teamConfiguration('http://receiver.example')
const start = Date.UTC(2026, 2, 23)
const resources = new AsyncDisposableStack()

async function played(incidents: readonly Incident[], text = configuration) {
  const configFile = await resources.use(await scratchDirectory()).write('alertmanager.yml', text)
  const clock = new ManualClock(start, nextIteration)
  const sent: number[] = []
  const request = async ({ url }: { url: string }) => {
    if (url.endsWith('/broken') || (url.endsWith('/revoked') && clock.now() > start + 3 * day))
      return { status: 403, headers: {}, body: 'no' }
    sent.push(clock.now())
    return { status: 200, headers: {}, body: '' }
  }
  const app = await virtualApp([`--config.file=${configFile}`, '--config.expand-env'], {
    clock,
    network: { request },
    openHistory: () => memoryHistory(clock),
  })
  resources.defer(() => app.close())
  await playWeek(incidents, { app, clock })
  const get = (query: string) => app.server.inject(`/api/tocsin/v1/report?${query}`)
  return { sent, get, report: async (query = '') => (await get(query)).json<WireReport>() }
}

let noisy: Awaited<ReturnType<typeof played>>
let report: WireReport
const alertOf = (name: string, { alerts } = report) => alerts.find(({ alertname }) => alertname === name)

beforeAll(async () => {
  noisy = await played(noisyWeek())
  report = await noisy.report()
})

afterAll(() => resources.disposeAsync())

test('a noisy week has each finding, and names what is unused', () => {
  expect(
    report.alerts.flatMap(({ alertname, findings }) => findings.map(({ kind, advice }) => [alertname, kind, advice])),
  ).toEqual([
    ['PodRestart', 'short-lived', 'for: +5m'],
    ['LinkDown', 'flapping', 'keep_firing_for: 15m'],
    ['TargetDown', 'scattered', 'group_by: [alertname]'],
    ['CertExpiry', 'standing', 'repeat_interval: 24h'],
    ['SwapInUse', 'silenced', 'remove the rule'],
  ])
  expect(report.unused).toMatchObject({
    routes: [{ line: 5 }],
    receivers: ['mainframe'],
    silences: [{ matchers: '{alertname="LegacyCronLate"}' }],
  })
})

test('a calm week has no finding', async () => {
  const { alerts, total } = await (await played(calmWeek())).report()
  expect(total).toMatchObject({
    firings: 14,
    acknowledged: 6,
    silenced: 8,
    escalations: 2,
    medianTimeToAnswer: 17 * minute,
  })
  expect(alerts.flatMap(({ findings }) => findings)).toEqual([])
})

test('advice states its price, and marks what was acknowledged', () => {
  expect(alertOf('PodRestart')?.findings).toMatchObject([
    { saved: 114, never: { count: 57, acknowledged: 0 }, later: { count: 3, acknowledged: 3, maxDelay: 5 * minute } },
  ])
  expect(alertOf('LinkDown')?.findings).toMatchObject([{ saved: 56, never: { count: 0 }, later: { count: 0 } }])
  expect(formatReport(report, String)).toContain('114 fewer; 3 up to 5m later (3 acknowledged!); 57 never')
})

test.each(['TargetDown', 'CertExpiry'])('the lines for the route of %s save what was announced', async (name) => {
  const [finding] = alertOf(name)?.findings ?? []
  const { sent } = await played(noisyWeek(), editRoutes(configuration, finding?.routes ?? []))
  expect(noisy.sent.length - sent.length).toBe(finding?.saved)
})

test('a rule that is always silenced stays if it inhibits another', async () => {
  const { report } = await played(
    [
      { labels: { alertname: 'Source' }, at: 0, lasts: 8 * day, isSilence: true },
      { labels: { alertname: 'Source' }, at: hour, lasts: 4 * day },
      { labels: { alertname: 'Target' }, at: day, lasts: hour },
    ],
    `${configuration}inhibit_rules: [{ source_matchers: [alertname=Source], target_matchers: [alertname=Target] }]`,
  )
  expect(alertOf('Source', await report('replays=0'))?.findings).toHaveLength(1)
  expect(alertOf('Source', await report('filter=alertname=Source'))?.findings).toEqual([])
})

test.each(['Europe/Berlin', 'Asia/Kathmandu'])('nights, weekends and the period before in %s', async (timeZone) => {
  const { total } = await noisy.report(`replays=0&last=3d&time_zone=${timeZone}`)
  const format = new Intl.DateTimeFormat('en-GB', { timeZone, weekday: 'short', hour: '2-digit' })
  const local = noisy.sent.filter((at) => at >= start + 4 * day).map((at) => format.format(at))
  expect(total).toMatchObject({
    notifications: local.length,
    previous: noisy.sent.filter((at) => at >= start + day).length - local.length,
    night: local.filter((text) => /2[23]|0[0-6]/.test(text)).length,
    weekend: local.filter((text) => /Sat|Sun/.test(text)).length,
  })
})

test('the terminal shows the lines to paste with their indentation', () => {
  expect(formatReport(report, String)).toContain(
    'insert this after line 9:\n    - matchers: [alertname="TargetDown"]\n      group_by:',
  )
})

test('a configuration with environment variables is replayed with their values', async () => {
  vi.stubEnv('REPEAT', '1h')
  onTestFinished(() => void vi.unstubAllEnvs())
  const { report } = await played(
    [{ labels: { alertname: 'Old' }, at: hour, lasts: 96 * hour }],
    configuration.replace('  routes:', `  repeat_interval: \${REPEAT}\n  routes:`),
  )
  expect((await report()).alerts).toMatchObject([{ notifications: 90, findings: [{ kind: 'standing', saved: 85 }] }])
})

const every = (gap: number, count: number, incident: (index: number) => Omit<Incident, 'at'>) =>
  Array.from({ length: count }, (_, index) => ({ at: hour + index * gap, ...incident(index) }))
const alert = (alertname: string, instance = 'a', severity = 'warning') => ({ alertname, instance, severity })

test('a finding has no advice that could do harm', async () => {
  const long = { at: 6 * day + 12 * hour, lasts: hour }
  const { report } = await played([
    ...every(day, 6, (index) => ({ labels: alert('Outage', 'a', 'critical'), lasts: (4 + index) * minute })),
    { labels: alert('Outage', 'a', 'critical'), ...long },
    ...every(day, 6, () => ({ labels: alert('Blip'), lasts: 4 * minute })),
    ...every(day, 6, (index) => ({
      labels: alert('Seen'),
      lasts: 4 * minute,
      ...(index === 0 && { acknowledgedAfter: minute }),
    })),
    { labels: alert('Seen'), ...long },
    ...every(day, 6, () => ({ labels: alert('OneHost'), lasts: 4 * minute })),
    { labels: alert('OneHost', 'b'), ...long },
    { labels: alert('OneHost', 'c'), at: day, lasts: 4 * minute },
    ...every(20 * minute, 8, () => ({ labels: alert('Storm'), lasts: 12 * minute })),
    ...every(1000, 6, (index) => ({ labels: alert('Rack', `r${index}`), lasts: hour })),
    { labels: alert('Weekend'), at: day, lasts: 2 * day },
    { labels: alert('Repair'), at: hour, lasts: 4 * day },
    { labels: { alertname: 'Repair', instance: 'a' }, at: 0, lasts: 8 * day, isSilence: true },
    { labels: alert('Migration'), at: hour, lasts: 4 * day },
    { labels: { alertname: 'Migration' }, at: 0, lasts: 5 * day, isSilence: true },
  ])
  const findings = (await report()).alerts.map(({ alertname, findings }) => [
    alertname,
    findings.map(({ kind, advice, objection }) => `${kind}: ${advice}${objection}`).join(),
  ])
  expect(Object.fromEntries(findings)).toEqual({
    Outage: 'short-lived: critical',
    Blip: 'short-lived: would never fire',
    Seen: 'short-lived: acknowledged',
    OneHost: 'short-lived: some alerts',
    Storm: 'flapping: one incident',
    Rack: 'scattered: one incident',
    Weekend: 'standing: one incident',
    Repair: 'silenced: some alerts',
    Migration: 'silenced: one incident',
  })
})

test('failures come first, heartbeats apart, and an alert before the one that only shares its group', async () => {
  const { report } = await played(
    [
      ...['Watchdog', 'Ping', 'Quiet'].map((name) => ({ labels: alert(name), at: 6 * day, lasts: 2 * day })),
      ...every(24 * minute, 40, () => ({ labels: alert('Link'), lasts: 12 * minute })).map((each) => ({
        ...each,
        at: each.at + 6 * day,
      })),
      { labels: alert('Lost', 'a', 'critical'), at: day, lasts: 8 * minute },
    ],
    `route:
  receiver: chat
  group_by: [instance]
  routes:
    - { matchers: ['alertname=~"Watchdog|Ping"'], group_by: [alertname], repeat_interval: 30m }
    - { matchers: [severity=critical], receiver: duty }
receivers:
  - { name: chat, webhook_configs: [{ url: 'http://receiver.example' }] }
  - { name: duty, rota: { rotations: [{ from: '2026-01-05 09:00', every: 7d, receivers: [pager] }] } }
  - { name: pager, webhook_configs: [{ url: 'http://receiver.example/broken' }] }
`,
  )
  const found = await report('replays=0')
  expect((await report('replays=0&receiver=duty')).failures).toEqual(found.failures)
  expect((await report('replays=0&receiver=chat')).failures).toEqual([])
  expect(found.heartbeats).toEqual([{ alertname: 'Watchdog', notifications: 42 }])
  expect(found.alerts.map(({ alertname }) => alertname)).toEqual(['Link', 'Ping', 'Quiet', 'Lost'])
  expect(alertOf('Ping', found)?.findings).toMatchObject([{ objection: 'one incident' }])
  expect(alertOf('Quiet', found)).toMatchObject({ caused: 2, notifications: 82 })
  expect(formatReport(found, String)).toMatch(
    /Failed deliveries to pager \(webhook\): 2 failed, 0 accepted.*403: no.*\nAlert /s,
  )
})

test('the report names the alerts that make the noise, and advises where that hides nothing', async () => {
  const { report } = await played([
    ...every(20 * minute, 110, () => ({ labels: alert('SiteSlow', 'shop'), lasts: 12 * minute })),
    { labels: alert('SiteSlow', 'blog'), at: 4 * day, lasts: hour },
    ...every(2 * hour, 60, (index) => ({ labels: alert('Mixed', `calm-${index % 12}`), lasts: hour })),
    ...[hour, 8 * hour, 15 * hour, 22 * hour].flatMap((at) =>
      [0, 20, 40].map((minutes) => ({
        labels: alert('Mixed', 'restless'),
        at: at + minutes * minute,
        lasts: 12 * minute,
      })),
    ),
    ...['Busy', 'Urgent', 'Odd'].flatMap((name, index) => {
      const labels = alert(name, 'db-7', ['warning', 'P0', 'purple'][index])
      return [...every(day, 6, () => ({ labels, lasts: 4 * minute })), { labels, at: 6.5 * day, lasts: hour }]
    }),
  ])
  const found = await report()
  const findingOf = (name: string) => alertOf(name, found)?.findings[0]
  expect(found.alerts[0]?.alertname).toBe('SiteSlow')
  expect(findingOf('SiteSlow')).toMatchObject({
    advice: 'keep_firing_for: 10m',
    culprits: { count: 1, alerts: [{ name: 'shop', notifications: 220 }] },
    never: { count: 0 },
  })
  expect(findingOf('Mixed')).toMatchObject({ kind: 'flapping', culprits: { alerts: [{ name: 'restless' }] } })
  expect([findingOf('Urgent')?.objection, findingOf('Odd')?.objection]).toEqual(['critical', 'critical'])
  expect(formatReport(found, String)).toMatch(
    /Busy is short-lived.\n.*from db-7 .*\n.*also affects all its other alerts/,
  )
})

test('two findings of one alert are alternatives in the terminal too', async () => {
  const flapping = every(20 * minute, 60, () => ({ labels: alert('Link'), lasts: 6 * minute }))
  const { report } = await played([...flapping, { labels: alert('Link'), at: 3 * day, lasts: hour }])
  expect(formatReport(await report(), String)).toMatch(/\nLink is flapping.*\nOr instead: Link is short-lived/s)
})

test('a revoked webhook: since when nothing has arrived, and which alerts reached no one', async () => {
  const { report } = await played(
    every(day, 6, (index) => ({
      labels: alert(`Down${index}`, 'db-7', index === 5 ? 'critical' : 'warning'),
      lasts: hour,
    })),
    `route: { receiver: chat, group_by: [alertname], routes: [{ matchers: [severity=critical], receiver: both }] }
receivers:
  - { name: chat, webhook_configs: [{ url: 'http://receiver.example/revoked' }] }
  - { name: both, webhook_configs: [{ url: 'http://receiver.example/revoked' }, { url: 'http://receiver.example' }] }`,
  )
  const found = await report('replays=0')
  expect(found.failures.find(({ receiver }) => receiver === 'both')?.missed.count).toBe(0)
  expect(formatReport(found, String)).toContain(
    'Nothing has arrived since 2026-03-26T01:00:30.000Z.\n  2 alerts reached no one: Down4 on db-7; Down3 on db-7.',
  )
})

test('a waking counts once, by however many ways it comes and ends', async () => {
  const { report } = await played(
    every(day, 4, () => ({ labels: alert('Down'), lasts: hour })),
    `route: { receiver: a }\nreceivers: [{ name: a, webhook_configs: [{ url: 'http://a.example' }, { url: 'http://b.example' }] }]`,
  )
  expect((await report('replays=0&time_zone=UTC')).total).toMatchObject({ night: 16, wakings: 4 })
})

test('a misspelled receiver is named', async () => {
  expect((await noisy.get('receiver=on-cal')).body).toContain('did you mean \\"on-call\\"?')
})

test('a longer repeat_interval is only for the alerts that stand', () => {
  expect(alertOf('CertExpiry')?.findings[0]?.routes[0]?.yaml).toContain(
    'instance="shop.example.org", severity="warning"',
  )
})

test('a receiver and matchers narrow the report', async () => {
  const { alerts } = await noisy.report('receiver=team-lead&filter=instance!="db-5"')
  expect(alerts).toMatchObject([{ alertname: 'HighLatency', escalations: 1 }])
})

test('a history that is shorter than the period is named', async () => {
  const { gaps, total } = await noisy.report('replays=0&last=8d')
  expect(gaps).toMatchObject([{ cause: 'no history', to: new Date(start).toISOString() }])
  expect(total).not.toHaveProperty('previous')
})

test.each(['last=soon', 'last=0s', 'time_zone=Mars', 'replays=-1', 'format=xml', 'receiver=unknown'])(
  '%s is refused by name',
  async (query) => {
    expect(await noisy.get(query)).toMatchObject({
      statusCode: 400,
      body: expect.stringContaining(query.replace(/=.*/, '')),
    })
  },
)

test.each([
  ['=1+1', "'=1+1"],
  ['+1', "'+1"],
  ['-1', "'-1"],
  ['@A', "'@A"],
  ['a,"b"', '"a,""b"""'],
])('the name %s stays text in CSV', (alertname, cell) => {
  expect(
    reportCsv({
      ...report,
      alerts: [{ ...report.total, alertname, caused: 0, unreached: 0, receivers: [], findings: [] }],
      receivers: [],
    }),
  ).toContain(`\nalert,${cell},`)
})
