import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { AlertStore } from '../../alerting/alerts/alert-store.ts'
import type { Alert } from '../../model/alert.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { withEnd } from '../../model/extension.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { type Duration, hour, type Instant, minute, second } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { SharedRow } from '../cluster.ts'
import { SharedAlerts } from './shared-alerts.ts'

const { fingerprint } = LabelSet.fromRecord({ alertname: 'A' })

/** Two instances. Each row that one of them announces is transferred if the other one needs it. */
function setUp() {
  const clock = new ManualClock()
  const start = clock.now()
  const scheduler = new FairScheduler(clock)
  const [here, there] = [0, 1].map(() => {
    const bus = new EventBus()
    const alerts = new AlertStore({ clock, bus, storage: memoryStorage(), gcInterval: hour, perAlertnameLimit: 0 })
    return { alerts, table: new SharedAlerts({ alerts, bus, clock, scheduler }) }
  }) as [Member, Member]
  const announced: number[] = []
  const transferred: number[] = []
  const seconds = (): number => (clock.now() - start) / second
  const unsubscribe = [
    { from: here, to: there },
    { from: there, to: here },
  ].map(({ from, to }) =>
    from.table.subscribe((keys) => {
      announced.push(seconds())
      for (const row of keys.map((key) => from.table.find(key))) {
        if (row === undefined || !to.table.needs(row.key, row.version)) continue
        transferred.push(seconds())
        void to.table.merge(row.bytes)
      }
    }),
  )
  /** Posts an alert as Prometheus does, with an end that is four minutes away. */
  const post = (
    members: readonly Member[],
    { endsIn = 4 * minute, summary = 's', startsAt = start }: Partial<Posted> = {},
  ): void => {
    const alert: Alert = {
      labels: LabelSet.fromRecord({ alertname: 'A' }),
      annotations: LabelSet.fromRecord({ summary }),
      startsAt: timestampOf(startsAt),
      endsAt: timestampOf(clock.now() + endsIn),
      generatorURL: 'http://prometheus',
      updatedAt: timestampOf(clock.now()),
      timeout: false,
    }
    for (const { alerts } of members) void alerts.put([alert])
  }
  return { clock, here, there, announced, transferred, post, unsubscribe }
}

interface Posted {
  readonly endsIn: Duration
  readonly summary: string
  readonly startsAt: Instant
}

interface Member {
  readonly alerts: AlertStore
  readonly table: SharedAlerts
}

test('an alert that one instance receives is at the other one after 300 ms, as it was', async () => {
  const { clock, here, there, post, transferred } = setUp()
  post([here])
  await clock.advance(second)
  expect(there.alerts.get(fingerprint)).toEqual(here.alerts.get(fingerprint))
  post([here], { summary: 'changed' })
  await clock.advance(second)
  post([there], { endsIn: 0, summary: 'changed' })
  await clock.advance(second)
  expect(here.alerts.get(fingerprint)).toEqual(there.alerts.get(fingerprint))
  expect(transferred).toEqual([0.3, 1.3, 2.3])
})

test('nothing is transferred while a client sends everything to both', async () => {
  const { clock, here, there, post, announced, transferred } = setUp()
  for (let minutes = 0; minutes < 10; minutes++) {
    post([here])
    await clock.advance(0.1 * second)
    post([there])
    await clock.advance(minute - 0.1 * second)
  }
  for (const _ of ['resolved', 'resent']) {
    post([here, there], { endsIn: 0 })
    await clock.advance(minute)
  }
  expect(transferred).toEqual([])
  // Each of the two instances announces each post of the firing alert, and its end once.
  expect(announced).toHaveLength(2 * 11)
})

test('an end that moves by more than usual is announced before the previous end', async () => {
  const { clock, here, there, post } = setUp()
  post([here, there], { endsIn: minute })
  await clock.advance(30 * second)
  const endsAt = clock.now() + hour
  post([here], { endsIn: hour })
  await clock.advance(second)
  expect([...there.alerts.all()].map((alert) => alert.endsAt.at)).toEqual([endsAt])
})

test('an alert that a client posts without a start has the earliest one everywhere', async () => {
  const { clock, here, there, post, transferred } = setUp()
  const startsAt = clock.now()
  post([here])
  await clock.advance(0.1 * second)
  post([there], { startsAt: clock.now(), endsIn: hour })
  await clock.advance(second)
  for (const { alerts } of [here, there])
    expect(alerts.get(fingerprint)).toMatchObject({ startsAt: { at: startsAt }, endsAt: { at: startsAt + 100 + hour } })
  expect(transferred).toHaveLength(2)
})

test('an offer of an older version of Tocsin, which has no start, is understood', () => {
  const { here, there, post } = setUp()
  post([here, there])
  const [endsAt, annotations] = here.table.find(fingerprint)?.version.split(' ') ?? []
  expect(there.table.needs(fingerprint, `${endsAt} ${annotations}`)).toBe(false)
  expect(there.table.needs(fingerprint, `${endsAt} changed`)).toBe(true)
})

test('an old alert has the same end everywhere while only one instance receives it, at uneven times', async () => {
  const { clock, here, there, post } = setUp()
  const startsAt = clock.now() - 72 * hour
  for (let count = 0; count < 100; count++) {
    post([here], { startsAt, endsIn: 4 * minute - ((count * count) % 41) })
    await clock.advance(75 * second)
    expect(there.alerts.get(fingerprint)?.endsAt).toEqual(here.alerts.get(fingerprint)?.endsAt)
  }
})

test('a copy that has timed out is not offered, and ends no alert', async () => {
  const { clock, here, there, post, unsubscribe } = setUp()
  for (const stop of unsubscribe) stop()
  post([there], { endsIn: hour })
  await clock.advance(3)
  post([here])
  const copy = here.table.find(fingerprint)!.bytes
  await clock.advance(10 * minute)
  expect(here.table.find(fingerprint)).toBeUndefined()
  expect(await there.table.merge(copy)).toEqual([])
})

test('the end of an unknown alert is stored, because its incident may be open', async () => {
  const { clock, here, there, post } = setUp()
  post([here], { endsIn: 0 })
  await clock.advance(second)
  expect(there.alerts.get(fingerprint)).toEqual(here.alerts.get(fingerprint))
})

test('a firing alert that arrives late does not replace the resolved one', async () => {
  const { clock, here, there, post } = setUp()
  post([here, there])
  const firing = here.table.find(fingerprint)?.bytes ?? Buffer.alloc(0)
  await clock.advance(second)
  post([there], { endsIn: 0 })
  expect(await there.table.merge(firing)).toEqual([])
  expect(there.alerts.get(fingerprint)?.endsAt.at).toBe(clock.now())
})

test('an alert from a clock that is ahead does not win over later updates', async () => {
  const { clock, here, there, post } = setUp()
  post([here])
  const row = here.table.find(fingerprint)
  const ahead = JSON.parse(`${row?.bytes}`) as object
  await there.table.merge(Buffer.from(JSON.stringify({ ...ahead, updatedAt: timestampOf(clock.now() + hour).text })))
  await clock.advance(second)
  post([there], { endsIn: 0 })
  expect(there.alerts.get(fingerprint)?.endsAt.at).toBe(clock.now())
})

test.each([
  'x',
  'null',
  '{}',
  '{"labels":{"a":1}}',
  '{"labels":{"a":"b"},"url":"","startsAt":"x","endsAt":"","updatedAt":""}',
])('%s is refused', async (line) => {
  const { here } = setUp()
  await expect(here.table.merge(Buffer.from(line))).rejects.toThrow(Error)
  expect(here.alerts.size).toBe(0)
})

test('a change is not announced after the listener was removed', async () => {
  const { clock, here, post, announced, unsubscribe } = setUp()
  post([here])
  for (const stop of unsubscribe) stop()
  post([here], { summary: 'changed' })
  await clock.advance(second)
  expect(announced).toEqual([])
})

test('an unconfirmed alert is needed only where it is unknown, and in Redis only until it is resent', async () => {
  const { clock, here, there, post, unsubscribe } = setUp()
  for (const stop of unsubscribe) stop()
  post([here])
  const posted = here.table.find(fingerprint)?.version as string
  here.alerts.replace([withEnd(here.alerts.get(fingerprint) as Alert, clock.now() + 15 * minute)])
  await clock.advance(5 * minute)
  const { version, bytes } = here.table.find(fingerprint) as SharedRow
  expect([there.table.needs(fingerprint, version), here.table.needs(fingerprint, version, posted)]).toEqual([
    true,
    true,
  ])

  await there.table.merge(bytes)
  expect(there.alerts.get(fingerprint)).toEqual(here.alerts.get(fingerprint))
  expect(there.table.needs(fingerprint, version)).toBe(false)

  post([here])
  const resent = here.table.find(fingerprint)?.version as string
  expect([here.table.needs(fingerprint, resent, version), here.table.needs(fingerprint, version, resent)]).toEqual([
    true,
    false,
  ])
})

test.each([
  ['is refused by an instance that was running at its last post', second, false],
  ['is accepted by an instance that has started since', -second, true],
])('an unconfirmed alert of an hour ago %s', async (_, sinceStart, isAccepted) => {
  const { clock, here, there, post, unsubscribe } = setUp()
  for (const stop of unsubscribe) stop()
  post([here])
  const posted = { ...(here.alerts.get(fingerprint) as Alert), updatedAt: timestampOf(clock.now() + sinceStart) }
  here.alerts.replace([withEnd(posted, clock.now() + 75 * minute)])
  await clock.advance(hour)
  await there.table.merge((here.table.find(fingerprint) as SharedRow).bytes)
  expect(there.alerts.get(fingerprint) !== undefined).toBe(isAccepted)
})

test.each([
  ['started after the known end is accepted', 2 * minute, 2 * minute, true],
  ['started before the known end is refused', 0, 2 * minute, false],
  ['has the future start of a post without startsAt is refused', 5 * minute, minute + 20, false],
])('an unconfirmed alert that %s', async (_, startsAfter, postedAfter, isAccepted) => {
  const { clock, here, there, post, unsubscribe } = setUp()
  for (const stop of unsubscribe) stop()
  const start = clock.now()
  await clock.advanceTo(start + minute)
  post([there], { endsIn: 0 })
  await clock.advanceTo(start + postedAfter)
  post([here], { startsAt: start + startsAfter })
  here.alerts.replace([withEnd(here.alerts.get(fingerprint) as Alert, start + 20 * minute)])
  await clock.advanceTo(start + 10 * minute)
  const { version, bytes } = here.table.find(fingerprint) as SharedRow
  expect(there.table.needs(fingerprint, version)).toBe(startsAfter > 0)
  await there.table.merge(bytes)
  expect(there.alerts.get(fingerprint)?.endsAt.at).toBe(start + (isAccepted ? 20 * minute : minute))
})
