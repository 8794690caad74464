import { describe, expect, test } from 'vitest'
import { digestOf } from '../../../../test/support/delivery-bench.ts'
import {
  db1,
  db1Resolved,
  db2,
  db2Resolved,
  entryWith,
  fingerprintsOf,
  flushOf,
  groupPath,
  hook,
  type Logged,
  now,
  setUpLoops,
  stepPath,
} from '../../../../test/support/delivery-examples.ts'
import { namesOf } from '../../../../test/support/named-alerts.ts'
import { plainDelivery } from '../../../../test/support/plain-delivery.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import type { Alert } from '../../../model/alert.ts'
import type { Notification } from '../../../model/notification.ts'
import { day, hour, minute, second } from '../../../model/time/instant.ts'
import type { DeliveryStatus } from '../delivery-status.ts'
import { Outgoing, type OutgoingSources } from './outgoing.ts'

/** @param logged the alerts of the last message, if there was one */
function setUp(notification: Notification, sources: Partial<OutgoingSources> = {}, logged?: Alert[], how?: Logged) {
  const scene = setUpLoops()
  const { groupKey } = notification
  if (logged) void scene.notificationLog.importEntries([entryWith(logged, { groupKey, ...how })])
  const statusesOf: OutgoingSources['statusesOf'] = (...target) => scene.statuses.of(...target)
  const outgoing = new Outgoing(notification, hook, { ...plainDelivery, ...scene, statusesOf, ...sources })
  return { ...scene, outgoing, compare: (sendResolved = true) => outgoing.compare({ sendResolved }) }
}

const escalating = { nextStep: { at: at('11:15'), after: 15 * minute } }

test.each([
  ["a group's retry sends the state of its flush", flushOf([db1]), 'db-1'],
  ['a digest sends the current state', digestOf([db1], '11:00'), 'db-2'],
])('%s', (_, notification, expected) => {
  const { outgoing } = setUp(notification, { refresh: () => flushOf([db2]) })
  outgoing.refresh()
  expect(namesOf(outgoing.notification.alerts)).toBe(expected)
})

test.each([
  ['a digest waits', digestOf([db1], '11:00'), false, true],
  ['a retry on a route that escalates waits', flushOf([db1], escalating), true, true],
  ['a first attempt on a route that escalates does not wait', flushOf([db1], escalating), false, false],
  ['a retry on a route without steps does not wait', flushOf([db1]), true, false],
])('%s until the current state can be read', (_, notification, isFailing, waits) => {
  const { outgoing } = setUp(notification, { prepare: async () => {} })
  expect(outgoing.prepare(isFailing) !== undefined).toBe(waits)
})

test.each([
  ['for a second is sent as it is', second, 'db-1 db-2'],
  ['for longer loses its silenced alerts', second + 1, 'db-2'],
])('a message that has queued %s', async (_, age, expected) => {
  const { outgoing } = setUp(flushOf([db1, db2], { now: now - age }), { withoutSuppressed: () => flushOf([db2]) })
  await outgoing.leaveQueue()
  expect(namesOf(outgoing.notification.alerts)).toBe(expected)
})

test.each([
  ['is needless on a route that escalates', flushOf([db1], escalating), true],
  ['is needed if another of its alerts fires', flushOf([db1, db2], escalating), false],
  ['is needed if it reports the resolution', flushOf([db1Resolved], escalating), false],
  ['is needed at a step', flushOf([db1], { ...escalating, path: stepPath }), false],
  ['is needed on a route that does not escalate', flushOf([db1]), false],
])('after db-1 has resolved, a retry %s', (_, notification, expected) => {
  expect(setUp(notification, { refresh: () => flushOf([db1Resolved, db2]) }).outgoing.isNeedless(true)).toBe(expected)
})

test.each([
  ["a step's message leaves it out", stepPath, 'db-2'],
  ["the message to the route's receiver keeps it", groupPath, 'db-1 db-2'],
])('if an alert was only held for a digest and is no longer due, %s', (_, path, expected) => {
  const held: DeliveryStatus = {
    state: 'held',
    alertStatus: 'firing',
    at: now,
    dueAt: now,
    digestKey: '',
    earlier: undefined,
  }
  const notification = flushOf([db1, db2], { path, notDue: fingerprintsOf(db1) })
  const { compare } = setUp(notification, { statusesOf: () => () => held }, [db1], { hold: {} })
  expect(namesOf(compare().update?.alerts ?? [])).toBe(expected)
})

test('without send_resolved, the end of an alert that was sent is reported as not sent, and only once', () => {
  const { compare, eventsOf } = setUp(flushOf([db1Resolved, db2Resolved]), {}, [db1])
  const events = eventsOf('end not sent')
  compare(false)
  compare(false)
  expect(events.map(({ alerts }) => namesOf(alerts))).toEqual(['-db-1'])
})

test.each([
  ['no alert as stopped if there is something to send', [db1], 0],
  ['all alerts as stopped if there is nothing to send', [db1, db2], 2],
])('the trace of a comparison counts %s', (_, logged, expected) => {
  const stopped: number[] = []
  setUp(flushOf([db1, db2]), { traceStage: () => (count) => void stopped.push(count) }, logged).compare()
  expect(stopped).toEqual([expected])
})

describe('a notification with nothing to send', () => {
  const acknowledged = { isAcknowledged: () => true }
  const fromOther = (time: string): Logged => ({ at: at(time), receivedAt: at(time) })

  test.each<[string, Parameters<typeof setUp>, boolean]>([
    ['counts as delivered if the integration has it', [flushOf([db1]), {}, [db1]], true],
    [
      'does not count as delivered if another instance has sent a newer state',
      [flushOf([db1Resolved]), {}, [db1], fromOther('11:00:10')],
      false,
    ],
    [
      'does not count as delivered if a resolution may be on its way here',
      [flushOf([db1]), {}, [db1Resolved], fromOther('10:59:59')],
      false,
    ],
    [
      'does not count as delivered if a step gets a resolution later',
      [flushOf([db1Resolved, db2], { path: stepPath }), acknowledged, [db1, db2]],
      false,
    ],
  ])('%s', (_, scene, isDelivered) => {
    const { outgoing, compare, eventsOf } = setUp(...scene)
    const stopped = eventsOf('notification stopped')
    const comparison = compare()
    expect([comparison.update, outgoing.finishUnsent(comparison)]).toEqual([undefined, isDelivered])
    expect(stopped).toMatchObject([{ reason: 'duplicate' }])
  })

  test('is not reported as a duplicate if none of its alerts is due', () => {
    const { outgoing, compare, eventsOf } = setUp(flushOf([db1], { notDue: fingerprintsOf(db1) }))
    const stopped = eventsOf('notification stopped')
    expect([outgoing.finishUnsent(compare()), stopped]).toEqual([true, []])
  })

  test.each([
    ['renews the log entry if it skips a repeat', 30 * minute, 5 * day],
    ['leaves the log entry alone if no repeat is due', 4 * hour, hour],
  ])('%s', (_, repeatInterval, lifetime) => {
    const { outgoing, compare, notificationLog } = setUp(flushOf([db1], { repeatInterval }), acknowledged, [db1])
    outgoing.finishUnsent(compare())
    expect(notificationLog.get(outgoing.key)?.expiresAt).toBe(now + lifetime)
  })
})

test.each([
  ['two repeat intervals', groupPath, false, 8 * hour],
  ['the retention at a step', stepPath, false, 5 * day],
  ['the retention if the message has a link to acknowledge', groupPath, true, 5 * day],
])('the log entry lasts for %s', async (_, path, hasLinks, lifetime) => {
  const { outgoing, compare, notificationLog } = setUp(flushOf([db1], { path }))
  const { update } = compare()
  if (update) await outgoing.record(update, { hasLinks }, undefined)
  expect(notificationLog.get(outgoing.key)?.expiresAt).toBe(now + lifetime)
})
