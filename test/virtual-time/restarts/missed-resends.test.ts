// Freezes, changes of the clock and rejected posts. As from Prometheus, alerts keep their start, and are valid for four
// minutes.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { ack } from '../../support/timeline/intervention-words.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import type { Action } from '../../support/timeline/timeline-case.ts'
import {
  alert,
  config,
  crash,
  crashAndSetClock,
  defaultTimings,
  post,
  restart,
  setClock,
  silence,
  suspend,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const generatorURL = 'http://prometheus.example/graph'
const start = '2026-01-05T12:00:00Z'
const evaluate = (name: string, startsAt: string = start) =>
  post(alert(name, { startsAt: startsAt as typeof start, endsAt: 'now+4m', generatorURL }))
const route = { ...defaultTimings, group_by: ['alertname'], group_interval: '1m' }
const first = '30s /a first notification: A'

describe('a frozen process', () => {
  const escalating = config({
    route: { ...route, escalate: [{ after: '30m', receiver: 'b' }] },
    receivers: [webhook('b')],
  })
  const frozen = timeline(escalating).every('1m', { to: '10m' }, evaluate('A')).at('2m', ack('A'))

  test.each([4, 10, 90])('keeps an alert and its acknowledgement after %s minutes', (minutes) =>
    frozen
      .at('10m', suspend(minutes * 60))
      .every('1m', { from: `${minutes + 11}m`, to: '3h' }, evaluate('A'))
      .until('3h')
      .sends(first),
  )

  test('resolves an alert that is not resent afterwards', () =>
    frozen.at('10m', suspend(600)).until('1h').sends(first, '35m /a all alerts resolved: -A'))

  test('repeats on time an alert without an end', () =>
    timeline(config({ route: defaultTimings }))
      .every('1m', { to: '10m' }, post('A'))
      .at('10m', suspend(600))
      .every('1m', { from: '20m', to: '5h' }, post('A'))
      .until('5h')
      .sends(first, '4h5m30s /a repeat interval elapsed: A'))
})

describe('a clock that is set back by five minutes, also for Prometheus', () => {
  const setBack = timeline(config({ route }))
    .every('1m', { to: '10m' }, evaluate('A'))
    .at('9m10s', setClock(-300))
    .every('1m', { from: '15m', to: '30m' }, evaluate('A'))
    .until('30m')

  test('resolves nothing while Prometheus catches up', () => setBack.sends(first))

  test('ends no silence that has just begun', () =>
    setBack.at('8m', silence('s', 'alertname="B"')).every('1m', { from: '8m5s', to: '30m' }, post('B')).sends(first))
})

describe('a start without alerts', () => {
  const inhibit_rules = [{ source_matchers: ['alertname="Cause"'], target_matchers: ['alertname="Symptom"'] }]
  const started = timeline(config({ route, inhibit_rules })).until('10m')
  const long = '2026-01-05T09:00:00Z'
  const old = (name: string, from: string) => [{ from, to: '10m' }, evaluate(name, long)] as const

  test.each(['4s', '59s'])('does not page an old symptom whose cause is resent %s later', (later) =>
    started
      .every('1m', ...old('Symptom', '0s'))
      .every('1m', ...old('Cause', later))
      .sends(`${later} /a first notification: Cause`),
  )

  test('pages an old symptom without a cause after one round', () =>
    started.every('1m', ...old('Symptom', '5s')).sends('2m5s /a first notification: Symptom'))

  const on = (instance: string, startsAt: string = start) =>
    post(alert('Symptom', { labels: { instance }, startsAt: startsAt as typeof start, endsAt: 'now+4m', generatorURL }))
  const onlyOneIsResent = started
    .every('1m', { to: '3m' }, on('x'))
    .every('1m', { to: '3m' }, on('y'))
    .at('3m10s', crashAndSetClock(600))
    .every('1m', { from: '4m', to: '20m' }, on('x'))
    .until('20m')

  test('closes no incident for a resolved alert while a symptom of its group waits', () =>
    onlyOneIsResent.sends(
      '30s /a first notification: Symptom@x Symptom@y',
      '18m10s /a some alerts resolved: Symptom@x -Symptom@y',
    ))

  test('loses no resolution if a new alert joins the group of a waiting symptom', async () => {
    const lines = await onlyOneIsResent
      .every('1m', { from: '4m', to: '20m' }, on('z', '2026-01-05T12:14:00Z'))
      .accepted()
    expect(lines.join()).toContain('-Symptom@y')
  })

  test('closes no incident if a silenced alert joins the group of a waiting symptom', async () => {
    const lines = await onlyOneIsResent
      .at('3m30s', silence('s', 'instance="z"'))
      .every('1m', { from: '4m', to: '20m' }, on('z', '2026-01-05T12:14:00Z'))
      .accepted()
    expect(lines.slice(1)).toEqual([expect.stringContaining('some alerts resolved: Symptom@x -Symptom@y')])
  })

  test('delays no symptom that has begun since', () =>
    started
      .every('1m', { from: '5s', to: '10m' }, evaluate('Symptom', '2026-01-05T12:00:05Z'))
      .sends('35s /a first notification: Symptom'))
})

describe('an unconfirmed alert delays only the pages that depend on it', () => {
  const inhibit_rules = [{ source_matchers: ['alertname="Cause"'], target_matchers: ['alertname="Symptom"'] }]
  const inhibiting = timeline(config({ route: { ...route, group_interval: '5m' }, inhibit_rules }))
  const at = (time: string) => `2026-01-05T${time}Z`
  const refused: Action = { call: { method: 'POST', path: '/api/v1/alerts', body: [] }, status: 410 }
  const fromOther = post(alert('Symptom', { startsAt: 'now', endsAt: '+1d', generatorURL: 'http://other.example' }))
  const cause = '30s /a first notification: Cause'

  test("a script's alert ends although another client is refused", () =>
    inhibiting
      .at('0s', post(alert('Cause', { startsAt: 'now', endsAt: '+10m' })), fromOther)
      .every('1m', { to: '1h' }, refused)
      .until('1h')
      .sends(cause, '10m30s /a all alerts resolved: -Cause', '10m30s /a first notification: Symptom'))

  test.each([
    ['has long been resent', '0s', '6m'],
    ['begins later', '20m', '22m'],
  ])('a symptom that %s waits two minutes for an unconfirmed cause', (_, from, sentAt) =>
    inhibiting
      .at('0s', evaluate('Cause'))
      .at(from, fromOther)
      .every('1m', { to: '1h' }, refused)
      .until('1h')
      .sends(cause, `${sentAt} /a first notification: Symptom`),
  )

  test('no symptom is paged during a lockout, or if it is resent before its cause afterwards', () =>
    inhibiting
      .at('0s', evaluate('Cause'), evaluate('Symptom'))
      .every('2m', { from: '2m', to: '20m1s' }, refused)
      .every('2m', { from: '20m10s', to: '1h' }, evaluate('Symptom'))
      .every('2m', { from: '22m', to: '1h' }, evaluate('Cause'))
      .until('1h')
      .sends(cause))

  test('a client that has always been refused keeps an abandoned alert for 15 minutes at most', () =>
    timeline(config({ route }))
      .every('1m', { to: '1h' }, refused)
      .every('1m', { to: '3m1s' }, evaluate('A'))
      .until('1h')
      .sends(first, '22m30s /a all alerts resolved: -A'))

  test('an outage that begins after a downtime does not inherit the acknowledgement of the one before', async () => {
    const lines = await timeline(config({ route: { ...route, repeat_interval: '10m' } }))
      .every('1m', { to: '5m' }, evaluate('A'))
      .at('2m', ack('A'))
      .at('5m', crashAndSetClock(3 * 3600))
      .every('1m', { from: '6m', to: '9m' }, evaluate('A', at('15:06:00')))
      .until('9m')
      .accepted()
    expect(lines).toEqual([first, expect.stringMatching(/^6m.*: A$/)])
  })

  test('no symptom is paged if it is resent before its cause after the clock was set back', () =>
    inhibiting
      .every('1m', { to: '10m' }, evaluate('Cause'), evaluate('Symptom'))
      .at('9m10s', setClock(-600))
      .every('1m', { from: '20m', to: '40m' }, evaluate('Symptom'))
      .every('1m', { from: '20m50s', to: '40m' }, evaluate('Cause'))
      .until('40m')
      .sends(cause))

  test('a symptom that begins in the second of a restart waits for group_wait', () =>
    inhibiting
      .at('10m', restart())
      .at('10m1s', evaluate('Symptom', at('12:09:59.900')))
      .until('13m')
      .sends('10m31s /a first notification: Symptom'))

  test.each([
    ['a freeze', suspend(600), '20m10s', '20m40s'],
    ['a downtime', crashAndSetClock(600), '10m10s', '10m40s'],
  ])('after %s, a new alert waits for group_wait', (_, gap, from, sentAt) =>
    inhibiting
      .every('1m', { to: '10m' }, evaluate('A'))
      .at('10m', gap)
      .at(from, evaluate('B', at('12:20:10')))
      .until(from.replace('10s', '50s'))
      .accepted()
      .then((lines) => expect(lines).toContain(`${sentAt} /a first notification: B`)),
  )

  test('a symptom and its cause that both began during a downtime page only the cause', () =>
    inhibiting
      .every('1m', { to: '10m' }, evaluate('A'))
      .at('10m', crashAndSetClock(600))
      .every('1m', { from: '10m5s', to: '20m' }, evaluate('Symptom', at('12:13:00')))
      .every('1m', { from: '11m', to: '20m' }, evaluate('Cause', at('12:12:00')), evaluate('A'))
      .until('20m')
      .sends(first, '11m /a first notification: Cause'))

  test('an alert that is not resent after a downtime has paged no one', () =>
    inhibiting.at('0s', evaluate('A')).at('10s', crashAndSetClock(600)).until('1h').sends())

  test('a server that keeps crashing pages a symptom whose cause is gone', async () => {
    const lines = await inhibiting
      .at('0s', evaluate('Cause'), fromOther)
      .at('1m', crashAndSetClock(600))
      .every('20s', { from: '1m20s', to: '30m' }, crash())
      .until('30m')
      .accepted()
    expect(lines).toContainEqual(expect.stringMatching(/^[1-6]m.* first notification: Symptom/))
  })

  test('an abandoned alert ends 15 minutes after a clock that was an hour behind is corrected', () =>
    timeline(config({ route }))
      .at('0s', evaluate('A'))
      .at('1m', setClock(3600))
      .until('2h')
      .sends(first, '16m /a all alerts resolved: -A'))
})
