// Timelines of resolving: how alerts end, and fire again.

import { describe, expect, test } from 'vitest'
import { timeline } from '../../support/timeline/timeline.ts'
import {
  alert,
  config,
  defaultTimings,
  post,
  receiver,
  reload,
  resolved,
  restart,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const usual = config({ route: defaultTimings })
const quiet = config({ route: defaultTimings, receivers: [webhook('a', { send_resolved: false })] })

describe('an alert', () => {
  test('that is resent every minute resolves 5 min after the last time', async () => {
    await timeline(usual)
      .every('1m', { to: '1h' }, post('A'))
      .until('1h15m')
      // Last posted at 59 min, so it resolves at 1 h 4 min; flushes come half a minute after each full 5 minutes.
      .sends('30s /a first notification: A', '1h5m30s /a all alerts resolved: -A')
  })

  test('that is not resent resolves after resolve_timeout', async () => {
    await timeline(config({ global: { resolve_timeout: '1h' }, route: defaultTimings }))
      .at('0s', post('A'))
      .until('2h')
      .sends('30s /a first notification: A', '1h30s /a all alerts resolved: -A')
  })

  test('with a later end in each resend, as from Prometheus, resolves at the last one', async () => {
    await timeline(config({ global: { resolve_timeout: '1h' }, route: defaultTimings }))
      .every('1m', { to: '1h' }, post(alert('A', { startsAt: '+0s', endsAt: 'now+4m' })))
      .until('1h15m')
      .sends('30s /a first notification: A', '1h5m30s /a all alerts resolved: -A')
  })

  test('is sent as resolved once, though Prometheus resends the resolve for a quarter of an hour', async () => {
    await timeline(usual)
      .every('1m', { to: '20m' }, post(alert('A', { startsAt: '+0s' })))
      .every('1m', { from: '20m', to: '35m' }, post(alert('A', { startsAt: '+0s', endsAt: '+20m' })))
      .until('1h')
      .sends('30s /a first notification: A', '20m30s /a all alerts resolved: -A')
  })

  test('that resolves within group_wait is never sent', async () => {
    await timeline(usual)
      .at('0s', post('A'))
      .at('29s', post(resolved('A')))
      .until('1h')
      .sends()
  })

  test('that flaps between flushes is sent in its state at the flush', async () => {
    await timeline(usual)
      .at('0s', post('A'))
      .at('1m', post(resolved('A')))
      .at('2m', post('A'))
      .at('3m', post(resolved('A')))
      .at('4m', post('A'))
      .at('6m', post(resolved('A')))
      .at('7m', post('A'))
      .at('8m', post(resolved('A')))
      .until('20m')
      .sends('30s /a first notification: A', '10m30s /a all alerts resolved: -A')
  })

  test('that fires again after its resolve was sent is a first notification with a new start', async () => {
    const requests = await timeline(usual)
      .at('0s', post('A'))
      .at('4m', post(resolved('A')))
      .at('2h', post('A'))
      .until('2h1m')
      .play()

    expect(requests.map(({ payload }) => [payload.notification_reason, payload.alerts[0]?.startsAt])).toEqual([
      ['first notification', 0],
      ['all alerts resolved', 0],
      ['first notification', 7200],
    ])
  })

  test('that fires again before its resolve was sent keeps its first start', async () => {
    const requests = await timeline(usual)
      .at('0s', post('A'))
      .at('1m', post(alert('A', { startsAt: '+0s', endsAt: '+1m' })))
      .at('2m', post(alert('A', { startsAt: '+50s', endsAt: '+1d' })))
      .at('3m', post('B'))
      .until('6m')
      .play()

    expect(requests.at(-1)?.payload.alerts.map(({ startsAt }) => startsAt)).toEqual([0, 180])
  })

  test('of a large group is sent as resolved once', async () => {
    const many = Array.from({ length: 20 }, (_, i) => alert('A', { labels: { n: String(i) }, endsAt: '+1d' }))
    const requests = await timeline(usual)
      .at('0s', post(...many))
      .at('1h', post(resolved(many[7] ?? 'none')))
      .at('2h', post(resolved(many[3] ?? 'none')))
      .until('3h')
      .play()

    const sent = requests.map(({ at, payload }) => ({
      at,
      firing: payload.alerts.filter(({ status }) => status === 'firing').length,
      resolved: payload.alerts.filter(({ status }) => status === 'resolved').map(({ labels }) => labels.n),
    }))
    expect(sent).toEqual([
      { at: 30, firing: 20, resolved: [] },
      { at: 3630, firing: 19, resolved: ['7'] },
      { at: 7230, firing: 18, resolved: ['3'] },
    ])
  })
})

describe('without send_resolved', () => {
  test('each time an alert fires is a first notification, and no resolve is sent', async () => {
    await timeline(quiet)
      .at('0s', post('A'))
      .at('1h', post('A'))
      .until('2h')
      .sends('30s /a first notification: A', '1h30s /a first notification: A')
  })

  test('a repeat has only firing alerts', async () => {
    await timeline(quiet)
      .at('0s', post(alert('A', { endsAt: '+1d' }), alert('B', { endsAt: '+1d' })))
      .at('1h', post(resolved('B')))
      .until('4h10m')
      .sends('30s /a first notification: A B', '4h5m30s /a repeat interval elapsed: A')
  })
})

describe('an end that Prometheus resends for 15 minutes', () => {
  const fires = (name: string) => alert(name, { startsAt: '+0s', endsAt: 'now+4m' })
  const endedAt = (name: string, minutes: number, seconds = 0) =>
    post(alert(name, { startsAt: '+0s', endsAt: `+${minutes * 60 + seconds}s` }))
  /** A resolves after 2 minutes, B after 8, and C keeps firing. */
  const twoEnds = (group_interval: string, flags: string[] = []) =>
    timeline(config({ route: { ...defaultTimings, group_by: ['team'], group_interval } }), { flags })
      .every('1m', { to: '2m' }, post(fires('A')))
      .every('1m', { to: '8m' }, post(fires('B')))
      .every('1m', { to: '31m' }, post(fires('C')))
      .every('1m', { from: '2m1s', to: '17m' }, endedAt('A', 2, 1))
      .every('1m', { from: '8m1s', to: '23m' }, endedAt('B', 8, 1))
      .until('30m')
  const once = [
    '30s /a first notification: A B C',
    '2m10s /a some alerts resolved: -A B C',
    '8m10s /a some alerts resolved: -B C',
  ]

  test('is in one message', async () => {
    await twoEnds('10s').sends(...once)
  })

  test('is not in the message about a later end', async () => {
    await twoEnds('5m').sends(
      '30s /a first notification: A B C',
      '5m30s /a some alerts resolved: -A B C',
      '10m30s /a some alerts resolved: -B C',
    )
  })

  test('is not repeated for a second Prometheus, which has seen it later', async () => {
    await twoEnds('10s')
      .every('1m', { from: '2m25s', to: '17m' }, endedAt('A', 2, 25))
      .every('1m', { from: '8m25s', to: '23m' }, endedAt('B', 8, 25))
      .sends(...once)
  })

  test('is not repeated after the alert has been removed, or after a restart', async () => {
    await twoEnds('10s', ['--alerts.gc-interval=1m'])
      .at('12m5s', restart())
      .sends(...once)
  })

  test('is sent when the silence ends that has withheld it, as in Alertmanager', async () => {
    await timeline(config({ route: { ...defaultTimings, group_interval: '10s', notify_resolved_when_muted: false } }))
      .every('1m', { to: '2m' }, post(fires('A')))
      .at('1m30s', silence('repair', 'alertname="A"', { until: '+5m' }))
      .every('1m', { from: '2m1s', to: '17m' }, endedAt('A', 2, 1))
      .until('30m')
      .sends('30s /a first notification: A', '5m1s /a all alerts resolved: -A')
  })
})

describe('a resolution that its receiver does not accept', () => {
  const shortRepeat = config({ route: { ...defaultTimings, repeat_interval: '10m' } })
  const failing = (answers: number) =>
    timeline(shortRepeat)
      .at('0s', post('A'))
      .at('1m', receiver('/a', { answers }), post(resolved('A')))
      .at('2h', receiver('/a', { answers: 200 }))
      .until('2h10m')
  const expected = ['30s /a first notification: A', expect.stringMatching(/^2h.* all alerts resolved: -A$/)]

  test('is sent after the log entry would have expired', () => failing(400).delivers(...expected))

  test('is sent although a reload follows the garbage collection of its alert', () =>
    failing(503)
      .at('1h', reload(shortRepeat))
      .delivers(...expected))
})
