// Receivers that fail, and the fallbacks that stand in for them.

import { expect, test } from 'vitest'
import { chainBench, deliverySources, digestAt, webhookOf } from '../../../../test/support/delivery-bench.ts'
import { firingAlert, resolvedAlert } from '../../../../test/support/named-alerts.ts'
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
import { at, timeOf } from '../../../../test/support/times-of-day.ts'
import { directPath, idOf } from '../../../model/delivery-path.ts'
import type { DeliveryPolicy } from '../../../model/delivery-policy.ts'
import { minute } from '../../../model/time/instant.ts'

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
  [
    'a slow receiver needs no fallback',
    outage(configOf(), { answers: 200, after: 100 }),
    '30s /a first notification: A',
  ],
  [
    'a receiver that recovers in time needs no fallback',
    outage(configOf(), { answers: 429, retryAfter: 60 }).at('1m', receiver('/a', works)),
    '1m30s /a first notification: A',
  ],
  ['fallback_after may be short', outage(configOf({ a: { fallback_after: '3s' } })), '33s /b first notification: A'],
  [
    'fallback_after may span several flushes',
    outage(configOf({ a: { fallback_after: '12m' } })),
    '12m30s /b first notification: A',
  ],
  ['frequent flushes do not postpone the fallback', outage(configOf({ route: { group_interval: '2s' } })), toFallback],
  [
    'one failing integration is enough to notify the fallback',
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
  [
    'the fallback learns of resolved alerts',
    outage().at('3m', post(resolved('A'))),
    toFallback,
    '5m30s /b all alerts resolved: -A',
  ],
  [
    'a fallback with send_resolved: false gets no resolution',
    outage(configOf({ b: webhook('b', { send_resolved: false }) })).at('3m', post(resolved('A'))),
    toFallback,
  ],
  ['the fallback gets repeats', outage().until('5h'), toFallback, '4h5m40s /b repeat interval elapsed: A'],
  [
    'a receiver that has recovered takes over from its fallback',
    recovered().at('6m', post(lasting('B'))),
    toFallback,
    toReceiver,
    '6m30s /a first notification: B',
  ],
  [
    'after a recovery, repeats go to the receiver only',
    recovered().until('5h'),
    toFallback,
    toReceiver,
    '4h10m30s /a repeat interval elapsed: A',
  ],
  [
    'after a recovery, the receiver and the fallback both learn that the alert has resolved',
    recovered().at('6m', crash(), post(resolved('A'))),
    toFallback,
    toReceiver,
    '10m30s /a all alerts resolved: -A',
    '10m30s /b all alerts resolved: -A',
  ],
  [
    'after a recovery, the fallback does not learn of new alerts',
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
    'the wait for the fallback restarts if the receiver accepts a message in between',
    brief.at('2m', receiver('/a', works), post(lasting('B'))).at('3m', receiver('/a', refuses), post(lasting('C'))),
    '2m30s /a first notification: B',
    '5m30s /b first notification: C',
  ],
  [
    'the wait for the fallback restarts after two hours without alerts',
    brief.at('2h', post(lasting('B'))).until('3h'),
    '2h2m30s /b first notification: B',
  ],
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
  ['the second fallback is not used while the first one works', outage(chain), toFallback],
  [
    'a fallback that refuses is tried again',
    outage().at('0s', receiver('/b', refuses)).at('3m', receiver('/b', works)),
    '5m40s /b first notification: A',
  ],
  ['crashes do not postpone the fallback', outage().at('1m', crash()).at('2m', crash()), toFallback],
  ['a restart does not postpone the fallback', outage().at('1m', restart()), toFallback],
  ['a reload does not postpone the fallback', outage().at('1m', reload(configOf())), toFallback],
  ['a clock that is set back does not postpone the fallback', outage().at('1m', setClock(-3600)), toFallback],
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

// The remaining tests flush one group by hand, without a server.

const db1 = firingAlert('db-1')
const db2 = firingAlert('db-2')
const to = (receiver: string, isMember = false) => ({ receiver, after: 2 * minute, isMember })

/** `team` fails. Its fallback is `backup`, whose fallback is `last`, each after two minutes. */
function failing(team: Partial<DeliveryPolicy> = {}, sources = deliverySources()) {
  const policies = [
    { name: 'team', fallback: to('backup'), ...team },
    { name: 'backup', fallback: to('last') },
    { name: 'last' },
  ]
  const bench = chainBench(policies, sources)
  const outages: string[] = []
  for (const type of ['fallback started', 'fallback ended'] as const)
    bench.bus.on(type, ({ receiver }) => outages.push(`${timeOf(bench.clock.now())} ${receiver}: ${type}`))
  bench.answers.team = 'fails'
  return { ...bench, outages }
}

/** At 10:02, `backup` has been tried with db-1 and db-2. */
async function standingIn(backup: 'works' | 'fails' = 'works') {
  const bench = failing()
  bench.answers.backup = backup
  await bench.flush(db1, db2)
  await bench.until('10:02')
  bench.answers.backup = 'works'
  bench.accepted.length = 0
  return bench
}

test('an outage lasts through a reload that keeps the fallback, until the receiver accepts a message', async () => {
  const { fallbacks, answers, outages, flush, until } = await standingIn()
  fallbacks.configure(new Map([['team', to('backup')]]))
  await until('10:05')
  expect(fallbacks.standsInSince('team')).toBe(at('10:02'))
  answers.team = 'works'
  await flush(db1, db2)
  expect(outages).toEqual(['10:02 team: fallback started', '10:05 team: fallback ended'])
})

test('an outage ends when another instance has reached the receiver', async () => {
  const { answers, outages, flush, log, waitUntil, until } = await standingIn()
  answers.team = waitUntil('10:04')
  await flush(db1, db2)
  await log('group', [db1, db2])
  await until('10:03')
  expect(outages.at(-1)).toBe('10:02:10 team: fallback ended')
})

test('no outage begins for an alert that was silenced after its flush', async () => {
  const { server, outages, flush, until } = failing()
  await flush(db1)
  server.rechecks['db-1'] = { verdict: 'suppressed' }
  await until('10:04')
  expect(outages).toEqual([])
})

test.each([
  ['waits until the state of the alerts can be read', false, ['10:03 backup: db-1']],
  ['is not notified if the group is dropped meanwhile', true, []],
])('the fallback %s', async (_, isDropped, expected) => {
  const { fallbacks, group, server, accepted, flush, waitUntil, until } = failing()
  await flush(db1)
  server.preparing = waitUntil('10:03')
  await until('10:02:30')
  if (isDropped) fallbacks.drop(group)
  await until('10:04')
  expect(accepted).toEqual(expected)
})

test('the wait for the fallback goes on after a restart', async () => {
  const before = failing()
  await before.flush(db1)
  await before.until('10:01')
  const { accepted, flush, until } = failing({}, deliverySources({ storage: before.storage, start: '10:01' }))
  await flush(db1)
  await until('10:04')
  expect(accepted).toEqual(['10:02 backup: db-1'])
})

test('an alert that fires undelivered until 10:03, and again from 10:04, reaches the fallback at 10:05', async () => {
  const { accepted, flush, until } = failing({ fallback: { receiver: 'backup', after: 5 * minute } })
  await flush(db1)
  await until('10:03')
  await flush(resolvedAlert('db-1', '10:03'))
  await until('10:04')
  await flush(firingAlert('db-1', '10:04'))
  await until('10:10')
  expect(accepted).toEqual(['10:05 backup: db-1'])
})

test('the wait begins again when a slow receiver accepts an earlier flush', async () => {
  const { answers, accepted, flush, waitUntil, until } = failing()
  answers.team = waitUntil('10:01')
  await flush(db1)
  answers.team = 'fails'
  await flush(db1, db2)
  await until('10:04')
  expect(accepted).toEqual(['10:01 team: db-1', '10:03 backup: db-1 db-2'])
})

test('a flush does not postpone the second fallback', async () => {
  const { answers, accepted, flush, until } = await standingIn('fails')
  answers.backup = 'fails'
  await until('10:03')
  await flush(db1, db2)
  await until('10:06')
  expect(accepted).toEqual(['10:04 last: db-1 db-2'])
})

test('dropping a group ends the retries to its fallback', async () => {
  const { fallbacks, group, accepted, until } = await standingIn('fails')
  fallbacks.drop(group)
  await until('10:10')
  expect(accepted).toEqual([])
})

test('a retry does not page the fallback for an alert that has resolved since', async () => {
  const { accepted, flush, until } = await standingIn('fails')
  await flush(resolvedAlert('db-1', '10:02'), db2)
  await until('10:04')
  expect(accepted).toEqual(['10:02:10 backup: -db-1 db-2'])
})

test('a resolution that waits for the fallback is not sent if the alert fires again', async () => {
  const { answers, accepted, flush, until } = await standingIn()
  Object.assign(answers, { team: 'works', backup: 'fails' })
  await flush(db1, db2)
  await until('10:03')
  await flush(resolvedAlert('db-1', '10:03'), db2)
  Object.assign(answers, { team: 'fails', backup: 'works' })
  await flush(firingAlert('db-1', '10:03'), db2, firingAlert('db-3'))
  await until('10:04')
  expect(accepted).toEqual(['10:02 team: db-1 db-2', '10:03 team: -db-1 db-2'])
})

test.each([
  ['keeps a resolution that the fallback cannot be sent yet', [resolvedAlert('db-1', '10:02'), db2], false],
  ['has nothing to keep if no alert has resolved', [db1, db2], true],
])('with notify_resolved_when_muted, a silenced group %s', async (_, alerts, isDelivered) => {
  const { fallbacks, group, answers, server, notificationOf } = await standingIn()
  answers.team = 'works'
  server.rechecks = { 'db-1': { verdict: 'suppressed' }, 'db-2': { verdict: 'suppressed' } }
  expect(await fallbacks.notify(notificationOf(alerts, { notifyResolvedWhenMuted: true }), group)).toBe(isDelivered)
})

test('the fallback is not sent a resolution that the group only keeps for a retired path', async () => {
  const { server, accepted, flush, until } = failing()
  await flush(db1)
  server.group = [db1, resolvedAlert('db-2', '09:55')]
  await until('10:04')
  expect(accepted).toEqual(['10:02 backup: db-1'])
})

test('the destinations say when the fallback is due, and list it once after it was notified', async () => {
  const { fallbacks, group, notificationOf, flush, until } = failing()
  const destinations = () =>
    fallbacks
      .destinationsOf(notificationOf([db1]), group)
      .map(({ notification, dueAt }) => [notification.receiver, dueAt])
  await flush(db1)
  expect(Object.fromEntries(destinations())).toEqual({ backup: at('10:02') })
  await until('10:02')
  expect(destinations()).toEqual(['team', 'backup', 'last'].map((name) => [name, undefined]))
})

test("a fallback knows of a group's alert that it has got in a digest", async () => {
  const { fallbacks, notificationOf, flush, until } = failing({ rateLimit: { notifications: 0, per: 10 * minute } })
  await flush(db1)
  await until('10:12')
  expect(fallbacks.standInsFor(notificationOf([db1]))[0]?.deliveryStatusOf(db1.labels)).toMatchObject({
    state: 'named',
    digestKey: expect.stringContaining(digestAt('10:10').groupKey),
  })
})

test.each([
  ['receiver', 'group', 'team', 'group:{fallback_for="team"}', 'backup'],
  ['fallback', 'group:{fallback_for="team"}', 'backup', 'group', 'team'],
])(
  'a new episode outdates what the %s has, if the other one got the resolution',
  async (_, groupKey, receiver, otherKey, other) => {
    const { fallbacks, notificationOf, log, until } = failing()
    await until('10:30')
    await log(otherKey, [resolvedAlert('db-1', '10:30')], { integration: webhookOf(other) })
    const again = firingAlert('db-1', '11:00')
    const starts = fallbacks.episodeStartsOf(notificationOf([again], { groupKey, receiver }))
    expect(starts.map((startOf) => startOf(again))).toContain(at('10:30'))
  },
)

test.each([
  [
    'a rota has a key for its member',
    { team: to('night', true) },
    ['group:{tocsin_member="night"}:{fallback_for="team"}:night'],
  ],
  ['an incident from before version 0.5 keeps its key', { team: to('day', true) }, ['group:{fallback_for="team"}:day']],
  ['a member does not stand in for itself', { team: to('team', true) }, []],
  [
    'a member does not stand in for its own fallback',
    { team: to('b'), b: to('team', true) },
    ['group:{fallback_for="team"}:b'],
  ],
])('as a fallback, %s', async (_, configured, expected) => {
  const { fallbacks, log } = failing()
  await log('group:{fallback_for="team"}', [db1], { integration: webhookOf('day') })
  fallbacks.configure(new Map(Object.entries(configured)))
  expect(fallbacks.chainOf({ path: directPath('group'), receiver: 'team' }).map(idOf)).toEqual([
    'group:team',
    ...expected,
  ])
})
