// What Tocsin keeps about an earlier outage must not hide or delay the next one.

import { describe, expect, test } from 'vitest'
import { timeline } from '../../support/timeline/timeline.ts'
import {
  alert,
  config,
  crashAndSetClock,
  defaultTimings,
  post,
  receiver,
  resolved,
  restart,
  silence,
  suspend,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const generatorURL = 'http://prometheus.example/graph?g0.expr=up'
const at = (time: string) => `2026-01-05T${time}:00Z` as '2026-01-05T12:00:00Z'
const rule = (name: string, since = '12:00') => alert(name, { startsAt: at(since), endsAt: 'now+4m', generatorURL })
const route = { ...defaultTimings, group_interval: '1m' }
const receivers = [webhook('a', { send_resolved: false })]
const inhibit_rules = [{ source_matchers: ['alertname="A"'], target_matchers: ['alertname="B"'] }]
const first = '30s /a first notification: A'

describe('without send_resolved, an alert that returns after a reboot', () => {
  const flapping = timeline(config({ route, receivers }))
    .at('0s', post(rule('A')))
    .at('1m', restart())
    .at('5m', post(rule('B', '12:05')))
    .at('7m', post(resolved(rule('B', '12:05'))))
    .at('10m', post(rule('B', '12:10')))
    .until('13m')
  const added = '5m30s /a new alerts added: A B'
  const again = '10m30s /a new alerts added: A B'

  test('is sent if the rest of its group is unconfirmed', () => flapping.sends(first, added, again))

  test('is sent if the only confirmed alert is silenced', () =>
    flapping.at('0s', silence('s', 'alertname="C"')).every('1m', { to: '13m' }, post('C')).sends(first, added, again))

  test('is sent after another restart', () => flapping.at('9m', restart()).sends(first, added, again))

  test('is not sent if the rest was resent', () =>
    flapping.every('1m', { from: '2m', to: '13m' }, post(rule('A'))).sends(first, added))

  test('causes no message about the unconfirmed alert when that is resent', () =>
    flapping
      .at('8m', post(rule('A')))
      .until('9m30s')
      .sends(first, added))
})

describe('an unconfirmed cause', () => {
  const inhibiting = timeline(config({ route: { ...route, group_by: ['alertname'] }, receivers, inhibit_rules })).until(
    '12m',
  )

  test('does not inhibit a new alert', () =>
    inhibiting
      .at('0s', post(rule('A')))
      .at('1m', restart())
      .at('8m', post(rule('B', '12:08')))
      .at('9m30s', post(resolved(rule('B', '12:08'))))
      .sends(first, '8m30s /a first notification: B'))

  test.each([
    [60, '12:09'],
    [7200, '14:08'],
  ])('inhibits a symptom that is resent a minute before it, after a downtime of %i s', (downtime, since) =>
    inhibiting
      .at('0s', post(rule('A'), rule('B')))
      .at('1m', crashAndSetClock(downtime))
      .at('8m', post(rule('B', since)))
      .at('9m', post(rule('A', since)))
      .sends(first),
  )
})

describe('a freeze', () => {
  const fired = timeline(config({ route })).at('0s', post(rule('A')))

  test('of six seconds does not hide the next failure of a job', () =>
    fired
      .at('1m', suspend(6))
      .at('8m', post(rule('A', '12:08')))
      .until('9m')
      .sends(first, '4m30s /a all alerts resolved: -A', '8m30s /a first notification: A'))

  test('of 59 seconds leaves an alert the time that it had', () =>
    fired
      .at('3m40s', suspend(59))
      .at('4m55s', post(rule('A')))
      .until('8m')
      .sends(first))

  // This is how both a resend that has expired in the socket and a real end arrive.
  const ended = post({ ...rule('A'), endsAt: at('12:06') })
  const frozen = fired.at('1m', suspend(600)).at('11m1s', ended).until('15m')
  const resolution = '11m10s /a all alerts resolved: -A'

  test('resolves nothing for an expired resend if a fresh one follows within ten seconds', () =>
    frozen.at('11m9s', post(rule('A'))).sends(first))

  test('resolves an alert whose end was posted meanwhile, ten seconds later', () => frozen.sends(first, resolution))

  test('does not hide the next outage of an alert whose end was posted meanwhile', () =>
    frozen.at('11m40s', post(rule('A', '12:11'))).sends(first, resolution, '11m40s /a first notification: A'))

  const lasting = post(alert('A', { endsAt: '+1d' }))
  const ending = timeline(config({ route }))
    .at('0s', lasting)
    .at('40s', post(resolved('A')))
    .until('10m')

  test.each([
    [59, '1m49s'],
    [60, '2m'],
  ])('of %i seconds lets the overdue flush happen at %s', (seconds, sentAt) =>
    ending.at('50s', suspend(seconds)).sends(first, `${sentAt} /a all alerts resolved: -A`),
  )

  test('during the hold neither restarts nor extends it', () =>
    ending.every('65s', { from: '50s', to: '10m' }, suspend(60)).sends(first, '2m55s /a all alerts resolved: -A'))

  test('does not lose an alert that has fired meanwhile, and that ends within the hold', () =>
    timeline(config({ route }))
      .at('0s', suspend(120))
      .at('2m1s', post(rule('A')))
      .at('2m4s', post(resolved(rule('A'))))
      .until('5m')
      .sends('2m1s /a first notification: A', '3m1s /a all alerts resolved: -A'))

  test('does not hold a new alert whose first post has expired in the socket', () =>
    timeline(config({ route }))
      .at('0s', suspend(600))
      .at('10m1s', post({ ...rule('A'), endsAt: at('12:04') }))
      .at('10m2s', post(rule('A')))
      .until('11m')
      .sends('10m2s /a first notification: A'))

  test('does not hold an alert that has waited for its flush, even if Tocsin runs only briefly', () =>
    timeline(config({ route }))
      .at('0s', lasting)
      .at('40s', post(alert('B', { endsAt: '+1d' })))
      .every('65s', { from: '50s', to: '5m' }, suspend(60))
      .until('6m')
      .sends(first, '1m50s /a new alerts added: A B'))

  test('holds an escalation step, which is not paged for an alert that has ended meanwhile', async () => {
    const escalating = config({
      route: { ...route, escalate: [{ after: '5m', receiver: 'b' }] },
      receivers: [webhook('b')],
    })
    const overdue = timeline(escalating).at('0s', lasting).at('1m', suspend(600)).until('12m')
    await overdue.sends(first, '11m10s /b first notification: A')
    await overdue.at('11m2s', post(resolved('A'))).sends(first, resolution)
  })

  test('holds no retry', () =>
    timeline(config({ route }))
      .at('0s', receiver('/a', { answers: 503 }), lasting)
      .at('40s', receiver('/a', { answers: 200 }), suspend(120))
      .until('3m')
      .delivers('2m40s /a first notification: A'))
})

test('a step gets the resolution of an alert while the rest of its group is unconfirmed', () =>
  timeline(config({ route: { ...route, escalate: [{ after: '1m', receiver: 'b' }] }, receivers: [webhook('b')] }))
    .at('0s', post(rule('A')), post(rule('B')))
    .at('2m', restart())
    .at('7m', post(resolved(rule('B'))))
    .until('10m')
    .sends(
      '30s /a first notification: A B',
      '1m30s /b first notification: A B',
      '7m30s /a some alerts resolved: A -B',
      '7m30s /b some alerts resolved: A -B',
    ))

describe('with repeat_interval: 1y and without send_resolved', () => {
  const lasting = (name: string) => alert(name, { startsAt: 'now', endsAt: '+60d' })
  const both = '30s /a first notification: A B'
  const resolvedOnce = timeline(config({ route: { ...route, group_interval: '1h', repeat_interval: '1y' }, receivers }))
    .at('0s', post(lasting('A'), lasting('B')))
    .at('1d', post(resolved('A')))
    .until('13d')

  test.each([
    ['after the retention is sent', '7d', 'now', '7d30s'],
    ['with its old start is sent', '7d', at('12:00'), '7d30s'],
    ['earlier is sent when the retention ends', '3d', 'now', '5d30s'],
  ] as const)('an alert that returns %s', (_, time, startsAt, sentAt) =>
    resolvedOnce.at(time, post({ ...lasting('A'), startsAt })).sends(both, `${sentAt} /a new alerts added: A B`),
  )

  test('an alert that keeps firing is not repeated, even if a restart of Prometheus gives it a new start', () =>
    resolvedOnce.at('6d', restart(), post(lasting('B'))).sends(both))
})

describe('on a new server', () => {
  const old = alert('B', { startsAt: at('09:00'), generatorURL })

  test('a test alert with old dates resolves at the next flush', () =>
    timeline(config({ route }))
      .at('10s', post(old))
      .at('20s', post({ ...old, endsAt: at('09:05') }))
      .until('5m')
      .sends('10s /a first notification: B', '1m10s /a all alerts resolved: -B'))

  test('the explanation says why an old alert waits, and until when', async () => {
    const waiting = timeline(config({ route, inhibit_rules })).at('10s', post(rule('B', '09:00')))
    const { summary } = await waiting.until('20s').explains('labels=alertname="B"')
    expect(summary).toContain('Next: notification at 2026-01-05T12:02:10.000Z')
    expect(summary).toContain('until 2026-01-05T12:02:10.000Z, because an alert that inhibits it may still arrive')
    await waiting.until('3m').sends('2m10s /a first notification: B')
  })
})
