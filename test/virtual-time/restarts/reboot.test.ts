// A machine with Prometheus and Tocsin reboots. Afterwards, an alert is pending for its `for`, and then has a new
// start.

import { describe, expect, test } from 'vitest'
import { ack, escalateNow } from '../../support/timeline/intervention-words.ts'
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
  webhook,
} from '../../support/timeline/timeline-words.ts'

const generatorURL = 'http://prometheus.example/graph'
const at = (time: string) => `2026-01-05T${time}Z` as '2026-01-05T12:00:00Z'
const evaluate = (name: string, since = '12:00:00') =>
  post(alert(name, { startsAt: at(since), endsAt: 'now+4m', generatorURL }))
const first = '30s /a first notification: A'

/** The times of a timeline leave out the downtime of one minute. A is last sent at 9m, and valid until 12m. */
const rebooted = (route = {}, rest = {}) =>
  timeline(config({ route: { ...defaultTimings, ...route }, receivers: [webhook('b')], ...rest }))
    .every('1m', { to: '10m' }, evaluate('A'))
    .at('10m', crashAndSetClock(60))
    .until('1h')
const firesAgain = (from: number) => ['1m', { from: `${from}m`, to: '1h' }, evaluate('A', `12:${from + 1}:00`)] as const
const escalate = [{ after: '14m', receiver: 'b' }]

test.each([5, 9, 14])('nothing is sent about an alert that is pending for %i minutes', (minutes) =>
  rebooted()
    .every(...firesAgain(10 + minutes))
    .sends(first),
)

test('an alert keeps its acknowledgement', () =>
  rebooted({ escalate, repeat_interval: '10m' })
    .at('2m', ack('A'))
    .every(...firesAgain(16))
    .sends(first))

test('an alert that the reboot has cured resolves after 15 minutes, without a repeat or an escalation', () =>
  rebooted({ escalate, repeat_interval: '12m' }).sends(first, '25m /a all alerts resolved: -A'))

test('an end that Prometheus reports is notified at the next flush', () =>
  rebooted()
    .at('16m', post(alert('A', { startsAt: at('12:16:00'), endsAt: 'now', generatorURL })))
    .sends(first, '19m30s /a all alerts resolved: -A'))

test('a step that has become due is paged as soon as the alert is resent', () =>
  rebooted({ escalate })
    .every(...firesAgain(17))
    .sends(first, '17m /b first notification: A'))

test('a person can escalate an unconfirmed alert', () =>
  rebooted({ escalate }).at('16m', escalateNow('A')).until('20m').sends(first, '16m /b first notification: A'))

test('an unconfirmed alert causes no repeat of an acknowledged one', () =>
  rebooted({ repeat_interval: '13m' })
    .every('1m', { to: '24m' }, evaluate('B'))
    .at('2m', ack('B'))
    .until('24m')
    .sends('30s /a first notification: A B'))

test('a new alert waits for group_wait if only unconfirmed alerts keep its group open', () =>
  rebooted().at('15m', evaluate('B', '12:16:00')).until('17m').sends(first, '15m30s /a new alerts added: A B'))

test('a held alert is in a digest as soon as it is resent', async () => {
  const receivers = [{ ...webhook('a'), rate_limit: { notifications: 1, per: '15m' } }]
  const lines = await rebooted({ group_by: ['alertname'] }, { receivers })
    .every('1m', { from: '1m', to: '10m' }, evaluate('B'))
    .every('1m', { from: '18m2s', to: '20m' }, evaluate('B', '12:19:00'))
    .until('20m')
    .accepted()
  expect(lines).toEqual([first, expect.stringMatching(/^18m5s .* B$/)])
})

test('an unconfirmed cause inhibits a symptom that fires again for two minutes', () => {
  const inhibit_rules = [{ source_matchers: ['alertname="A"'], target_matchers: ['alertname="B"'] }]
  return rebooted({ group_by: ['alertname'] }, { inhibit_rules })
    .every('1m', { to: '10m' }, evaluate('B'))
    .every('1m', { from: '16m', to: '20m' }, evaluate('B', '12:17:00'))
    .until('20m')
    .sends(first, '18m /a first notification: B')
})

test('an alert goes on escalating if its resends are rejected after the start', () => {
  const rejected: Action = { call: { method: 'POST', path: '/api/v1/alerts', body: [] }, status: 410 }
  return rebooted({ escalate })
    .every('1m', { from: '11m', to: '1h' }, rejected)
    .sends(first, '13m30s /b first notification: A')
})

describe('the explanation', () => {
  test('says that the alert has not been resent, and announces no repeat', async () => {
    const { summary } = await rebooted().until('15m').explains('labels=alertname="A"')
    expect(summary).toContain(
      'The alert is unconfirmed: it has not been resent since 2026-01-05T12:09:00.000Z. Until it is resent, it causes no notification. ' +
        'Without a resend, it resolves at 2026-01-05T12:26:00.000Z.',
    )
    expect(summary).not.toContain('Next')
  })

  test('gives no time for a step that waits for the resend', async () => {
    const { outcomes } = await rebooted({ escalate }).until('16m').explains('labels=alertname="A"')
    expect(outcomes.find(({ receiver }) => receiver === 'b')?.next).toEqual({ event: 'escalation' })
  })

  test('announces the repeat of an alert that is still valid', async () => {
    const { summary } = await rebooted().until('11m').explains('labels=alertname="A"')
    expect(summary).toMatch(/Next: reminder at 2026-01-05T16:05:30.000Z\.$/)
  })
})

describe('a crash loop', () => {
  const looping = (resend: Action) =>
    timeline(config({ route: defaultTimings, global: { resolve_timeout: '4m' } }))
      .every('1m', { to: '10m' }, resend)
      .at('10m', crashAndSetClock(600))
      .every('20s', { from: '10m20s', to: '26m' }, crash())
      .until('40m')

  test('of 16 minutes resolves no alert of Prometheus', () =>
    looping(evaluate('A')).at('26m', restart()).every('1m', { from: '27m', to: '40m' }, evaluate('A')).sends(first))

  test("lets a script's alert time out after five minutes", () =>
    looping(post('A')).sends(first, '15m /a all alerts resolved: -A'))
})
