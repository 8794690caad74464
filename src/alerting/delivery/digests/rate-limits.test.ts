// Receivers with a rate limit, and their digests.

import { expect, test } from 'vitest'
import { notificationWith } from '../../../../test/support/delivery.ts'
import { digestAt, digestOf, heldEntry, queueBench, webhookOf } from '../../../../test/support/delivery-bench.ts'
import { firingAlert, resolvedAlert } from '../../../../test/support/named-alerts.ts'
import { type Timeline, timeline } from '../../../../test/support/timeline/timeline.ts'
import { playTimeline } from '../../../../test/support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../../../../test/support/timeline/timeline-virtual.ts'
import {
  alert,
  config,
  crash,
  expire,
  post,
  receiver,
  reload,
  resolved,
  restart,
  silence,
  webhook,
  type YamlObject,
} from '../../../../test/support/timeline/timeline-words.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import type { Alert } from '../../../model/alert.ts'
import { minute } from '../../../model/time/instant.ts'
import { RateLimits } from './rate-limits.ts'

const lasting = (name: string, labels = {}) => alert(name, { labels, startsAt: 'now', endsAt: '+60d' })
const route = { group_wait: '30s', group_interval: '1m', repeat_interval: '1h', group_by: ['alertname'] }
const configOf = (a: YamlObject = {}) =>
  config({ route, receivers: [{ ...webhook('a'), rate_limit: { notifications: 1, per: '10m' }, ...a }, webhook('b')] })
/** A uses up the window that ends at 10m. */
const exhausted = (text = configOf()) =>
  timeline(text)
    .at('0s', post(lasting('A')))
    .until('25m')
const holding = (text = configOf()) => exhausted(text).at('1m', post(lasting('B')))
const first = '30s /a first notification: A'
const digest = (at: string, alerts: string, to = '/a') => `${at} ${to} first notification: TocsinDigest ${alerts}`
const digestOfEnds = (at: string, alerts: string) => `${at} /a all alerts resolved: -TocsinDigest ${alerts}`.trim()

test.each<[string, Timeline, ...string[]]>([
  ['there is no digest within the limit', exhausted(), first],
  ['further groups are in one digest', holding().at('2m', post(lasting('C'))), first, digest('10m', 'B C')],
  [
    'the next window has the whole limit',
    holding().at('10m', post(lasting('C'))),
    first,
    digest('10m', 'B'),
    '10m30s /a first notification: C',
  ],
  [
    'an alert that resolves before the digest is in it',
    holding().at('3m', post(resolved('B'))),
    first,
    digestOfEnds('10m', '-B'),
  ],
  [
    'with send_resolved: false, an alert that resolves before the digest is not sent',
    holding(configOf(webhook('a', { send_resolved: false }))).at('3m', post(resolved('B'))),
    first,
  ],
  [
    'an alert that resolves after the last flush is in the digest as resolved, and its group does not repeat that',
    holding().at('9m50s', post(resolved('B'))),
    first,
    digestOfEnds('10m', '-B'),
  ],
  [
    'an alert that fires again after the last flush is in the digest as firing, and its group does not repeat that',
    holding()
      .at('3m', post(resolved('B')))
      .at('9m50s', post(lasting('B'))),
    first,
    digest('10m', 'B'),
  ],
  [
    'a held alert that is silenced is left out of the digest, and notified when the silence has ended',
    holding().at('3m', silence('s', 'alertname="B"')).at('12m', expire('s')),
    first,
    '12m30s /a first notification: B',
  ],
  [
    'a digest is closed when its last alert has resolved',
    holding()
      .at('2m', post(lasting('C')))
      .at('11m', post(resolved('B')))
      .at('21m', post(resolved('C'))),
    first,
    digest('10m', 'B C'),
    '11m30s /a all alerts resolved: -B',
    '21m30s /a all alerts resolved: -C',
    digestOfEnds('22m', ''),
  ],
  [
    'a fallback gets the ends of a digest with the message that closes it',
    holding(configOf({ fallback: 'b' }))
      .at('9m', receiver('/a', { answers: 500 }))
      .at('14m10s', post(resolved('B')))
      .until('16m30s'),
    first,
    digest('12m', 'B', '/b'),
    '15m /b all alerts resolved: -TocsinDigest -B',
  ],
  [
    'a shorter window brings the digest forward',
    holding().at('2m', reload(configOf({ rate_limit: { notifications: 1, per: '3m' } }))),
    first,
    digest('3m', 'B'),
  ],
  [
    'a flapping alert is in the digest once',
    holding()
      .at('3m', post(resolved('B')))
      .at('5m', post(lasting('B'))),
    first,
    digest('10m', 'B'),
  ],
  ['a silenced alert causes no digest', holding().at('0s', silence('s', 'alertname="B"')), first],
  [
    'the end of a group that had its own message is never held',
    exhausted().at('2m', post(resolved('A'))),
    first,
    '2m30s /a all alerts resolved: -A',
  ],
  [
    'no digest follows for a held alert that its group has reported as resolved',
    exhausted()
      .at('1m', post(lasting('A', { instance: '2' })))
      .at('2m', post(resolved('A'), resolved(alert('A', { labels: { instance: '2' } })))),
    first,
    '2m30s /a all alerts resolved: -A@2 -A',
  ],
  [
    'repeats count towards the rate limit',
    holding().until('75m'),
    first,
    digest('10m', 'B'),
    '1h1m30s /a repeat interval elapsed: A',
    digest('1h10m', 'B'),
  ],
  [
    'retries do not count towards the rate limit',
    exhausted()
      .at('0s', receiver('/a', { answers: 403 }))
      .at('3m', receiver('/a', { answers: 200 })),
    '3m30s /a first notification: A',
  ],
  [
    'each integration has its own digest',
    holding(configOf(webhook('a', {}, { path: '/chat' }))),
    first,
    '30s /chat first notification: A',
    digest('10m', 'B'),
    digest('10m', 'B', '/chat'),
  ],
  ['the count of a rate limit survives a crash', holding().at('45s', crash()), first, digest('10m', 'B')],
  [
    'the digest survives a crash and a restart',
    holding()
      .at('3m', post(resolved('B')))
      .at('5m', crash())
      .at('6m', restart()),
    first,
    digestOfEnds('10m', '-B'),
  ],
  ['a crash does not repeat a digest', holding().at('11m', crash()), first, digest('10m', 'B')],
  [
    'a digest is sent as soon as a reload has removed the limit',
    holding().at('2m', reload(config({ route })), post(lasting('C'))),
    first,
    digest('2m', 'B'),
    '2m30s /a first notification: C',
  ],
  [
    'a refused digest is sent again',
    holding()
      .at('9m', receiver('/a', { answers: 403 }))
      .at('11m', receiver('/a', { answers: 200 })),
    first,
    digest('15m', 'B'),
  ],
  [
    'a late digest does not resolve an alert that fires again',
    holding()
      .at('3m', post(resolved('B')))
      .at('9m', receiver('/a', { answers: 403 }))
      .at('11m', receiver('/a', { answers: 200 }), post(lasting('B'))),
    first,
    '11m30s /a first notification: B',
  ],
  [
    'the digest of a removed limit does not resolve an alert that fires again',
    holding()
      .at('3m', post(resolved('B')))
      .at('5m', reload(config({ route })), post(lasting('B'))),
    first,
    digest('5m', 'B'),
  ],
  ['being held is no reason for a fallback', holding(configOf({ fallback: 'b' })), first, digest('10m', 'B')],
  [
    'a digest that fails goes to the fallback',
    holding(configOf({ fallback: 'b' })).at('9m', receiver('/a', { answers: 500 })),
    first,
    digest('12m', 'B', '/b'),
  ],
])('%s', (_, played, ...lines) => played.delivers(...lines))

test('no alert of a storm is lost', async () => {
  const storm = Array.from({ length: 450 }, (_, index) =>
    lasting(index < 400 ? 'Down' : `Other${index}`, { instance: `${index}` }),
  )
  const requests = await exhausted()
    .at('1m', post(...storm))
    .play()
  expect(requests.map(({ payload }) => payload.alerts.length)).toEqual([1, 451])
  expect(requests[1]?.payload.alerts[0]?.annotations).toEqual({
    summary: 'Alerts that the rate limit of a has held back: 450 firing, 0 resolved',
    description: expect.stringMatching(/^Down \(400\), Other\d+ \(1\), .*, …$/),
  })
})

test('a large digest is split, and has each alert once, in its last state', async () => {
  const storm = Array.from({ length: 2100 }, (_, index) => lasting('Down', { instance: `${index}` }))
  const requests = await exhausted()
    .at('1m', post(...storm))
    .at('2m', crash(), post(...storm.map(({ labels }) => resolved({ labels }))))
    .play()
  const messages = requests.slice(1).map(({ payload }) => payload.alerts.slice(1))
  expect(messages.map(({ length }) => length).sort()).toEqual([100, 1000, 1000])
  const ended = messages.flat().filter(({ status }) => status === 'resolved')
  expect(new Set(ended.map(({ labels }) => labels.instance)).size).toBe(2100)
})

test('the explanation and the history name the digest', async () => {
  const { summary, history } = await holding().until('2m').explains('labels=alertname="B"')
  expect(summary).toContain('Next: digest at 2026-01-05T12:10:00')
  expect(history.map(({ kind }) => kind)).toEqual(['notification held', 'alert firing'])
})

test('a digest has the common labels of its alerts', async () => {
  const requests = await exhausted()
    .at('1m', post(lasting('B', { team: 'db' }), lasting('C', { team: 'db' })))
    .play()
  expect(requests[1]?.payload.commonLabels).toEqual({ team: 'db' })
})

test('notices with the same labels are all in the digest', async () => {
  const requests = await exhausted(`${configOf()}silence_events: [{ receiver: a }]`)
    .at('1m', silence('one', 'team=~"db.+"'), silence('other', 'team=~"web.+"'))
    .play()
  const notices = requests[1]?.payload.alerts.slice(1)
  expect(notices?.map(({ annotations }) => annotations.matchers).sort()).toEqual(['{team=~"db.+"}', '{team=~"web.+"}'])
})

test('the retry of a digest leaves out an alert although its silence takes several steps to match', async () => {
  const others = Array.from({ length: 70 }, (_, index) => `host!="db-${index}"`)
  const retried = holding()
    .at('2m', post(lasting('C')), receiver('/a', { answers: 503 }))
    .at('11m', silence('s', `alertname="B", ${others.join(', ')}`), receiver('/a', { answers: 200 }))
  const [, last] = await retried.accepted()
  expect(last).toMatch(/TocsinDigest C$/)
})

test('a receiver shows when its digest is sent after a reload has shortened the window', async () => {
  const limited = (per: string) => configOf({ rate_limit: { notifications: 1, per } })
  await using testbed = await openVirtualTestbed({ config: limited('1h') })
  await playTimeline(
    {
      steps: [
        { at: 0, actions: [post(lasting('A'), lasting('B'))] },
        { at: 60, actions: [reload(limited('5m'))] },
      ],
      until: 120,
    },
    testbed,
  )
  const { body } = await testbed.call({ method: 'GET', path: '/api/tocsin/v1/receivers' })
  expect(body).toContain('"digest":{"alerts":1,"dueAt":"2026-01-05T12:05:00.000Z"}')
})

/** `team` may send this many notifications in ten minutes. */
function limitedTo(notifications: number) {
  const bench = queueBench()
  const limits = new RateLimits(bench)
  limits.configure([{ name: 'team', rateLimit: { notifications, per: 10 * minute } }])
  /** Resolves with the data for the log if the group's notification is held, and with `sent` otherwise. */
  const offer = async (groupKey: string, alerts: readonly Alert[] = [firingAlert('A')]) => {
    const unknown = { firing: [], resolved: [], previous: undefined, lastNotified: undefined, hasIncident: false }
    const update = { ...unknown, alerts, reason: 'first notification' } as const
    return (await limits.hold(update, notificationWith({ groupKey, alerts }), webhookOf('team'))) ?? 'sent'
  }
  return { ...bench, limits, offer }
}

test('a limit of two lets two groups pass in each window, however often they are retried', async () => {
  const { offer, until } = limitedTo(2)
  const results = [await offer('one'), await offer('one'), await offer('two'), await offer('three')]
  expect(results).toMatchObject(['sent', 'sent', 'sent', { tocsinDigestAt: at('10:10') }])
  await until('10:10')
  expect(await offer('three')).toBe('sent')
})

test('an alert is not added to a digest that was sent ahead of its time', async () => {
  const { offer, log, limits } = limitedTo(1)
  await offer('other')
  await log(digestAt('10:10').groupKey, [firingAlert('B')])
  await offer('group')
  expect(limits.digestOf('team')).toEqual({ alerts: 1, dueAt: at('10:10') + 1 })
})

test('the log remembers when held alerts were last sent', async () => {
  const { offer, log, until } = limitedTo(1)
  await log('group', [firingAlert('A')])
  await until('10:05')
  await offer('other')
  expect(await offer('group', [firingAlert('A'), firingAlert('New')])).toMatchObject({ tocsinSentAt: at('10:00') })
})

test('a held alert is new again after another digest has resolved its earlier episode', async () => {
  const { queue, announce, until } = limitedTo(1)
  const again = firingAlert('A', '10:05')
  await until('10:10')
  await queue.add([heldEntry(again, { dueAt: '10:20', isNew: false })])
  announce(digestOf([resolvedAlert('A', '10:03')]))
  expect(queue.get(digestAt('10:20').groupKey)?.entries.get(again.labels.fingerprint)?.[0]?.source?.isNew).toBe(true)
})
