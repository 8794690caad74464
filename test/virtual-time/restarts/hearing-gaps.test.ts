// Only time in which Tocsin could hear counts against an alert. As from Prometheus, alerts keep their start, and have four minutes to live.

import { describe, expect, test } from 'vitest'
import { ack } from '../../support/timeline/intervention-words.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import {
  alert,
  config,
  crashAndSetClock,
  defaultTimings,
  post,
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
    frozen.at('10m', suspend(600)).until('1h').sends(first, '22m /a all alerts resolved: -A'))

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
    .every('1m', { from: '4m', to: '10m' }, on('x'))

  test('closes no incident for a resolved alert while a symptom of its group waits', () =>
    onlyOneIsResent.sends(
      '30s /a first notification: Symptom@x Symptom@y',
      '7m10s /a some alerts resolved: Symptom@x -Symptom@y',
    ))

  test('loses no resolution if a new alert joins that group', async () => {
    const lines = await onlyOneIsResent
      .every('1m', { from: '4m', to: '10m' }, on('z', '2026-01-05T12:14:00Z'))
      .accepted()
    expect(lines.join()).toContain('-Symptom@y')
  })

  test('nor closes the incident if that new alert is silenced', async () => {
    const lines = await onlyOneIsResent
      .at('3m30s', silence('s', 'instance="z"'))
      .every('1m', { from: '4m', to: '10m' }, on('z', '2026-01-05T12:14:00Z'))
      .accepted()
    expect(lines.slice(1)).toEqual([expect.stringContaining('some alerts resolved: Symptom@x -Symptom@y')])
  })

  test('delays no symptom that has begun since', () =>
    started
      .every('1m', { from: '5s', to: '10m' }, evaluate('Symptom', '2026-01-05T12:00:05Z'))
      .sends('35s /a first notification: Symptom'))
})
