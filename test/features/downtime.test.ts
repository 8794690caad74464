// Starts after a downtime. As from Prometheus, A keeps its start, and comes once a minute with four minutes to live.

import { test } from 'vitest'
import { timeline } from '../support/timeline/timeline.ts'
import {
  alert,
  config,
  crashAndSetClock,
  defaultTimings,
  post,
  restart,
  webhook,
} from '../support/timeline/timeline-words.ts'
import { ack, fire } from './intervention-words.ts'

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
