// Receivers that fail, and the fallbacks that stand in for them.

import { expect, test } from 'vitest'
import { type Timeline, timeline } from '../../../../test/support/timeline/timeline.ts'
import type { Behaviour } from '../../../../test/support/timeline/timeline-case.ts'
import {
  alert,
  config,
  crash,
  defaultTimings,
  post,
  receiver,
  reload,
  resolved,
  restart,
  setClock,
  silence,
  webhook,
  type YamlObject,
} from '../../../../test/support/timeline/timeline-words.ts'

const lasting = (name: string, labels = {}) => alert(name, { labels, startsAt: 'now', endsAt: '+60d' })
const configOf = ({ a, b, route }: Readonly<Record<string, YamlObject>> = {}) =>
  config({
    route: { ...defaultTimings, group_by: ['alertname'], ...route },
    receivers: [{ ...webhook('a'), fallback: 'b', ...a }, { ...webhook('b'), ...b }, webhook('c')],
  })
const refuses = { answers: 403 }
const works = { answers: 200 }
/** A is first flushed at 30s, and then every 5m. */
const outage = (text = configOf(), does: Behaviour = refuses) =>
  timeline(text)
    .at('0s', receiver('/a', does), post(lasting('A')))
    .until('20m')
const recovered = (text = configOf()) => outage(text).at('4m', receiver('/a', works))
const chain = configOf({ b: { fallback: 'c', fallback_after: '1m' } })
/** A resolves before its fallback is due. */
const brief = outage(configOf({ route: { group_interval: '1m' } })).at('1m', post(resolved('A')))
const toFallback = '2m30s /b first notification: A'
const toReceiver = '5m30s /a first notification: A'

test.each<Behaviour>([
  { answers: 500 },
  refuses,
  { answers: 429, retryAfter: 3600 },
  { closes: true },
  { hangs: true },
])('the fallback is notified once if the receiver does %j', (does) => outage(configOf(), does).delivers(toFallback))

test.each<[string, Timeline, ...string[]]>([
  ['a receiver that works needs no fallback', outage(configOf(), works), '30s /a first notification: A'],
  ['nor does a slow one', outage(configOf(), { answers: 200, after: 100 }), '30s /a first notification: A'],
  [
    'nor one that recovers in time',
    outage(configOf(), { answers: 429, retryAfter: 60 }).at('1m', receiver('/a', works)),
    '1m30s /a first notification: A',
  ],
  ['fallback_after may be short', outage(configOf({ a: { fallback_after: '3s' } })), '33s /b first notification: A'],
  ['or span several flushes', outage(configOf({ a: { fallback_after: '12m' } })), '12m30s /b first notification: A'],
  ['frequent flushes do not postpone it', outage(configOf({ route: { group_interval: '2s' } })), toFallback],
  [
    'one failing integration is enough',
    outage(configOf({ a: webhook('a', {}, { path: '/chat' }) })),
    '30s /chat first notification: A',
    toFallback,
  ],
  [
    'during an outage, other groups wait for 10s only',
    outage().at('6m', post(lasting('B'))),
    toFallback,
    '6m40s /b first notification: B',
  ],
  [
    'the fallback learns of new alerts',
    outage().at('3m', post(lasting('A', { instance: '2' }))),
    toFallback,
    '5m40s /b new alerts added: A@2 A',
  ],
  ['and of resolved ones', outage().at('3m', post(resolved('A'))), toFallback, '5m30s /b all alerts resolved: -A'],
  [
    'unless it has send_resolved: false',
    outage(configOf({ b: webhook('b', { send_resolved: false }) })).at('3m', post(resolved('A'))),
    toFallback,
  ],
  ['and gets repeats', outage().until('5h'), toFallback, '4h5m40s /b repeat interval elapsed: A'],
  [
    'the receiver takes over again',
    recovered().at('6m', post(lasting('B'))),
    toFallback,
    toReceiver,
    '6m30s /a first notification: B',
  ],
  [
    'repeats then go to the receiver only',
    recovered().until('5h'),
    toFallback,
    toReceiver,
    '4h10m30s /a repeat interval elapsed: A',
  ],
  [
    'both learn that the alert has resolved',
    recovered().at('6m', crash(), post(resolved('A'))),
    toFallback,
    toReceiver,
    '10m30s /a all alerts resolved: -A',
    '10m30s /b all alerts resolved: -A',
  ],
  [
    'the fallback does not learn of later alerts',
    recovered().at('6m', post(resolved('A'), lasting('A', { instance: '2' }))),
    toFallback,
    toReceiver,
    '10m30s /a new alerts added: A@2 -A',
    '10m30s /b all alerts resolved: -A',
  ],
  [
    'a second outage waits in full',
    recovered().at('7m', receiver('/a', refuses), post(lasting('B'))),
    toFallback,
    toReceiver,
    '9m30s /b first notification: B',
  ],
  [
    'alerts that resolve undelivered do not restart the wait',
    brief.at('2m', crash()).at('3m', post(lasting('B'))),
    '3m40s /b first notification: B',
  ],
  [
    'unless the receiver accepts something in between',
    brief.at('2m', receiver('/a', works), post(lasting('B'))).at('3m', receiver('/a', refuses), post(lasting('C'))),
    '2m30s /a first notification: B',
    '5m30s /b first notification: C',
  ],
  ['or an hour passes', brief.at('2h', post(lasting('B'))).until('3h'), '2h2m30s /b first notification: B'],
  [
    'a flush that is silenced ends the wait',
    outage(configOf({ a: { fallback_after: '8m' } })).at('1m', silence('s', 'alertname="A"')),
  ],
  [
    'notify_resolved_when_muted applies to the fallback',
    outage(configOf({ route: { notify_resolved_when_muted: true } })).at(
      '3m',
      silence('s', 'alertname="A"'),
      post(resolved('A')),
    ),
    toFallback,
    '5m30s /b all alerts resolved: -A',
  ],
  [
    'a fallback can have a fallback',
    outage(chain)
      .at('0s', receiver('/b', refuses))
      .at('4m', post(resolved('A'))),
    '3m30s /c first notification: A',
    '5m30s /c all alerts resolved: -A',
  ],
  ['which is not used while the first one works', outage(chain), toFallback],
  [
    'a fallback that refuses is tried again',
    outage().at('0s', receiver('/b', refuses)).at('3m', receiver('/b', works)),
    '5m40s /b first notification: A',
  ],
  ['crashes do not postpone it', outage().at('1m', crash()).at('2m', crash()), toFallback],
  ['nor does a restart', outage().at('1m', restart()), toFallback],
  ['nor a reload', outage().at('1m', reload(configOf())), toFallback],
  ['nor a clock that is set back', outage().at('1m', setClock(-3600)), toFallback],
  ['a crash repeats nothing', outage().at('3m', crash()), toFallback],
  ['a reload removes the fallback', outage().at('1m', reload(configOf({ a: { fallback: '' } })))],
  [
    'a reload replaces the fallback',
    outage().at('3m', reload(configOf({ a: { fallback: 'c' } }))),
    toFallback,
    '3m10s /c first notification: A',
  ],
  [
    'the replaced fallback is still sent the end',
    outage()
      .at('3m', reload(configOf({ a: { fallback: 'c' } })))
      .at('4m', post(resolved('A'))),
    toFallback,
    '3m10s /c first notification: A',
    '5m30s /b all alerts resolved: -A',
    '5m30s /c all alerts resolved: -A',
  ],
  [
    'a reload adds a fallback',
    outage(configOf({ a: { fallback: '' } })).at('1m', reload(configOf())),
    '3m /b first notification: A',
  ],
])('%s', (_, played, ...lines) => played.delivers(...lines))

test('the message says for whom the fallback stands in, and the alerts keep their labels', async () => {
  const text = configOf({ b: webhook('b', { path: '/b?{{ template "__subject" . }}' }) })
  const request = (await outage(text).play()).find(({ answer }) => answer === 200)
  expect(decodeURIComponent(request?.to ?? '')).toBe('/b?[FALLBACK for a] [FIRING:1] A')
  expect(request?.payload.commonAnnotations).toEqual({ tocsin_fallback_for: 'a' })
  expect(request?.payload.commonLabels).toEqual({ alertname: 'A' })
})

test.each([
  [
    '1m',
    '',
    'b (webhook), fallback for a: waiting. Next: notification at 2026-01-05T12:02:30.000Z, unless the failing receiver recovers.',
  ],
  ['3m', '', 'b (webhook), fallback for a: notified at 2026-01-05T12:02:30.000Z.'],
  ['9m', '&at=2026-01-05T12:03:00Z', 'b (webhook), fallback for a: notified at 2026-01-05T12:02:30.000Z.'],
])('the explanation after %s%s names the fallback', async (end, query, text) => {
  expect((await outage().until(end).explains(`labels=alertname="A"${query}`)).summary).toContain(text)
})

test('the history has the beginning and the end', () =>
  recovered()
    .until('6m')
    .records(
      '0s server started',
      '0s config loaded',
      '0s alert firing: A',
      '0s group opened',
      expect.stringContaining('30s notification failed: A'),
      '2m30s fallback started',
      '2m30s notification sent: A to webhook[0] (first notification)',
      '5m30s notification sent: A to webhook[0] (first notification)',
      '5m30s fallback ended',
    ))
