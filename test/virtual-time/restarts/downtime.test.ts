// Starts after a downtime. As from Prometheus, A keeps its start, and comes once a minute with four minutes to live.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { ack, fire } from '../../support/timeline/intervention-words.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import {
  alert,
  config,
  crash,
  crashAndSetClock,
  defaultTimings,
  post,
  restart,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const resend = post(alert('A', { startsAt: '2026-01-05T12:00:00Z' }))
const route = { ...defaultTimings, group_by: ['alertname'], escalate: [{ after: '30m', receiver: 'b' }] }
const first = '30s /a first notification: A'

const firing = (...flags: string[]) =>
  timeline(config({ global: { resolve_timeout: '4m' }, route, receivers: [webhook('b')] }), { flags }).every(
    '1m',
    { to: '6m' },
    resend,
  )

/** The times of a timeline leave these minutes out. */
const down = (minutes: number) => crashAndSetClock(minutes * 60)

test.each([3.5, 10, 600])('an acknowledged alert wakes no one after %s minutes without the server', (minutes) =>
  firing()
    .at('2m', ack('A'))
    .at('5m10s', down(minutes))
    .every('1m', { from: '7m5s', to: '1h' }, resend)
    .until('1h')
    .sends(first),
)

test('an escalation keeps its time', () =>
  firing()
    .at('5m10s', down(10))
    .every('1m', { from: '6m', to: '1h' }, resend)
    .until('1h')
    .sends(first, '20m30s /b first notification: A'))

test('an alert that is not resent resolves after two minutes, and reaches no step', () =>
  firing().at('5m10s', down(60)).until('1h').sends(first, '7m10s /a all alerts resolved: -A'))

test('a start delay replaces the wait', () =>
  firing('--dispatch.start-delay=1s')
    .at('5m10s', down(60))
    .until('1h')
    .sends(first, '5m11s /a all alerts resolved: -A'))

test('a restart delays nothing', () =>
  firing().at('6m', restart()).at('6m10s', fire('B')).until('8m').sends(first, '6m40s /a first notification: B'))

test('a restart does not wait for an alert whose client had already stopped sending it', () =>
  firing().at('8m30s', fire('B'), restart()).until('10m').sends(first, '9m /a first notification: B'))

test('a restart does not take a quiet time for a downtime', () =>
  firing().at('8m30s', restart()).at('8m40s', fire('B')).until('10m').sends(first, '9m10s /a first notification: B'))

test('an alert of a rule survives a downtime that lies between two flushes', () => {
  const generatorURL = 'http://prometheus.example/graph'
  const evaluate = post(alert('A', { startsAt: '2026-01-05T12:00:00Z', endsAt: 'now+4m', generatorURL }))
  return timeline(config({ route, receivers: [webhook('b')] }))
    .every('1m', { to: '6m30s' }, evaluate)
    .at('2m', ack('A'))
    .at('6m10s', down(4))
    .every('1m', { from: '7m', to: '1h' }, evaluate)
    .until('1h')
    .sends(first)
})

describe('a second start', () => {
  const generatorURL = 'http://prometheus.example/graph'
  const evaluate = (...names: string[]) =>
    post(...names.map((name) => alert(name, { startsAt: '2026-01-05T12:00:00Z', endsAt: 'now+4m', generatorURL })))
  const twoFire = timeline(config({ route, receivers: [webhook('b')] }))
    .every('1m', { to: '5m30s' }, evaluate('A', 'B'))
    .at('2m', ack('A B'))
  const pages = [first, '30s /a first notification: B']
  const onlyOneIsResent = twoFire.at('5m10s', down(10)).at('5m20s', evaluate('A'))

  test.each([
    ['a restart', [restart()]],
    ['a kill', [crash()]],
    ['twenty restarts', Array(20).fill(restart())],
    ['another downtime', [down(600)]],
  ])('after %s still waits for the alerts that were not resent', (_, actions) =>
    onlyOneIsResent
      .at('5m30s', ...actions)
      .every('1m', { from: '6m20s', to: '1h' }, evaluate('A', 'B'))
      .until('1h')
      .sends(...pages),
  )

  test('waits although the first one had no need to', () =>
    twoFire
      .at('5m10s', down(2))
      .at('5m20s', evaluate('A'))
      .at('5m30s', down(10))
      .every('1m', { from: '6m20s', to: '1h' }, evaluate('A', 'B'))
      .until('1h')
      .sends(...pages))

  test('does not wait again for an alert that the first one has waited for', () =>
    onlyOneIsResent
      .every('1m', { from: '6m20s', to: '25m' }, evaluate('A'))
      .at('20m15s', restart(), fire('C'))
      .until('25m')
      .sends(...pages, '20m10s /a all alerts resolved: -B', '20m45.1s /a first notification: C'))

  test('does not delay a new page, even if many more starts follow', async () => {
    const sent = await onlyOneIsResent
      .at('5m20s', fire('C'))
      .every('20s', { from: '5m30s', to: '30m' }, crash())
      .until('30m')
      .play()
    const [page] = sent.filter(({ payload }) => String(payload.groupKey).includes('"C"'))
    expect(page?.at).toBe(5 * 60 + 50)
  })
})

const opening = [
  '0s server started',
  '0s config loaded',
  '0s alert firing: A',
  '0s group opened',
  '30s notification sent: A to webhook[0] (first notification)',
]

test('the history of an alert and its group goes on through a downtime', () =>
  firing('--alerts.gc-interval=10s')
    .at('5m10s', down(10))
    .every('1m', { from: '6m', to: '8m' }, resend)
    .until('8m')
    .records(
      ...opening,
      '15m10s server started',
      '15m10s config loaded',
      '15m10s to 17m10s (3 times) notification unnecessary: A to webhook[0]',
    ))

test('an expiry is recorded once, although the alert is collected after a restart', () =>
  firing()
    .at('11m', restart())
    .until('1h')
    .records(
      ...opening,
      '5m30s notification unnecessary: A to webhook[0]',
      '9m alert expired: A',
      '10m30s notification sent: A to webhook[0] (all alerts resolved)',
      '10m30s group closed',
      '11m server stopped',
      '11m0.1s server started',
      '11m0.1s config loaded',
    ))
