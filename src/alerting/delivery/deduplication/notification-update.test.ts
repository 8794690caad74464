import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../../test/support/delivery.ts'
import { digestOf } from '../../../../test/support/delivery-bench.ts'
import {
  db1,
  db1Resolved,
  db2,
  db2Resolved,
  fallbackPath,
  fingerprintsOf,
  flushOf,
  type Logged,
  lastWith,
} from '../../../../test/support/delivery-examples.ts'
import { namesOf } from '../../../../test/support/named-alerts.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import type { Alert } from '../../../model/alert.ts'
import type { Notification } from '../../../model/notification.ts'
import { day, hour } from '../../../model/time/instant.ts'
import { LastNotification, type LoggedFields } from '../../notification-log/last-notification.ts'
import { importedIdentity } from '../../notification-log/notification-log-snapshot.ts'
import { alertsFor, findUpdate, isOutdatedBy, justResolved } from './notification-update.ts'

const one = deliveredAlert({ alertname: 'A', n: '1' })
const two = deliveredAlert({ alertname: 'A', n: '2' })
const twoResolved = deliveredAlert({ alertname: 'A', n: '2' }, { endsAt: resolvedAt })
const { now } = deliveryOf([one]).notification

/** An entry of the notification log in which both alerts fire. */
const last: LoggedFields = {
  groupKey: '{}:{}',
  at: now - hour / 2,
  firing: [one.labels.fingerprint, two.labels.fingerprint],
  resolved: [],
  data: { messageId: '7' },
}
const yearAhead = { ...last, at: now + 365 * day }
const imported = { ...last, firing: [one, two].map(({ labels }) => importedIdentity(labels)) }

test.each([
  ['nothing in the log', [one, two], undefined, true, { reason: 'first notification', alerts: [one, two] }],
  ['nothing new', [one, two], last, true, undefined],
  ['a clock that was a year ahead', [one, two], { ...yearAhead, receivedAt: now - hour / 2 }, true, undefined],
  [
    'a repeat that is due although the clock was a year ahead',
    [one, two],
    { ...yearAhead, receivedAt: now - 30 * day },
    true,
    { reason: 'repeat interval elapsed' },
  ],
  ['a resolve', [one, twoResolved], last, true, { reason: 'some alerts resolved', alerts: [one, twoResolved] }],
  ['a resolve without send_resolved', [one, twoResolved], last, false, undefined],
  ['only resolves without send_resolved', [twoResolved], last, false, { reason: 'all alerts resolved', alerts: [] }],
  ['nothing new since the import', [one, two], imported, true, undefined],
  ['a resolve since the import', [one, twoResolved], imported, true, { reason: 'some alerts resolved' }],
] as const)('the update for an integration: %s', (_, alerts, logged, sendResolved, expected) => {
  const update = findUpdate(deliveryOf(alerts).notification, {
    last: logged && new LastNotification(logged),
    sendResolved,
  })
  if (expected === undefined) expect(update).toBeUndefined()
  else expect(update).toMatchObject(expected)
})

test('the log learns of all alerts; what the integration stored is handed back, except with a first notification', () => {
  const { notification } = deliveryOf([one, twoResolved])
  expect(findUpdate(notification, { last: new LastNotification(last), sendResolved: true })).toMatchObject({
    firing: [one.labels.fingerprint],
    resolved: [two.labels.fingerprint],
    previous: { messageId: '7' },
  })
  const ended = { ...last, firing: [], resolved: last.firing }
  expect(findUpdate(notification, { last: new LastNotification(ended), sendResolved: true })).toMatchObject({
    reason: 'first notification',
    previous: undefined,
  })
})

test('the end of a silence repeats a notification, unless its alerts are acknowledged', () => {
  const { notification } = deliveryOf([one])
  const { alerts, now } = notification
  const last = new LastNotification({
    groupKey: '{}:{}',
    at: now - 2,
    firing: alerts.map(({ labels }) => labels.fingerprint),
    resolved: [],
  })
  const reasons = [false, true].map(
    (isAcknowledged) =>
      findUpdate(
        { ...notification, renotify: { at: now - 1, reason: 'silence ended' } },
        { last, sendResolved: false, isAcknowledged },
      )?.reason,
  )
  expect(reasons).toEqual(['silence ended', undefined])
})

test('a resolution that was sent does not close the incident later, when the other alert is silenced', () => {
  const last = lastWith([db1, db2Resolved], { at: at('10:35') })
  expect(findUpdate(flushOf([db2Resolved]), { last, sendResolved: true })).toBeUndefined()
})

test.each<[string, Alert[], Alert[] | undefined, boolean, string | undefined]>([
  ['reports an alert as resolved that never arrived', [db1Resolved], undefined, true, 'all alerts resolved'],
  ['sends no resolution without send_resolved', [db1Resolved], undefined, false, undefined],
  ['sends a firing alert although the log lists it', [db1], [db1], true, 'new alerts added'],
  [
    'sends a resolution although the log lists it',
    [db1Resolved, db2],
    [db1Resolved, db2],
    true,
    'some alerts resolved',
  ],
  ['sends nothing if only other alerts are left', [db2], [db2], true, undefined],
])('the dead letter of db-1 %s', (_, alerts, logged, sendResolved, expected) => {
  const last = logged && lastWith(logged, { at: at('10:35') })
  expect(findUpdate(flushOf(alerts), { last, sendResolved, unsent: fingerprintsOf(db1) })?.reason).toBe(expected)
})

test('a digest is sent even if all its alerts have resolved', () => {
  expect(findUpdate(digestOf([db1Resolved], '11:00'), { last: undefined, sendResolved: true })?.reason).toBe(
    'all alerts resolved',
  )
})

const repeated = fingerprintsOf(db1)

test.each<[string, Notification, LastNotification | undefined, Alert[]]>([
  ['the last message lacked', flushOf([db1, db2]), lastWith([db1]), [db2]],
  ['have resolved under a silence since', flushOf([db1, db2]), lastWith([db1, db2], { withheld: [db1] }), [db1]],
  ['a digest does not merely repeat', flushOf([db1, db2], { repeated }), undefined, [db2]],
  ['a digest repeats to a fallback', flushOf([db1, db2], { repeated, path: fallbackPath }), undefined, [db1, db2]],
])('alerts count as added if they are ones that %s', (_, notification, last, expected) => {
  expect(findUpdate(notification, { last, sendResolved: true })?.added).toEqual(new Set(fingerprintsOf(...expected)))
})

test.each<[string, LastNotification | undefined, string]>([
  ['stays in the messages to a step that was paged for it', lastWith([db1]), 'db-1 db-2'],
  ['is not sent to a later step', undefined, 'db-2'],
  ['is not sent to a step that was paged for an earlier episode', lastWith([db1], { withheld: [db1] }), 'db-2'],
])('an alert that is not due %s', (_, last, expected) => {
  expect(namesOf(alertsFor(last, flushOf([db1, db2], { notDue: fingerprintsOf(db1) })))).toBe(expected)
})

test.each<[string, Logged, string]>([
  ['is stale if another instance did so a second ago', { at: at('10:59:59'), receivedAt: at('10:59:59') }, 'db-1'],
  ['fires again if another instance did so three seconds ago', { at: at('10:59:57'), receivedAt: at('10:59:57') }, ''],
  ['fires again if this instance did so', { at: at('10:59:59') }, ''],
])('a firing alert that was reported as resolved %s', (_, logged, expected) => {
  expect(namesOf(justResolved(lastWith([db1Resolved, db2], logged), flushOf([db1, db2])))).toBe(expected)
})

test.each([
  ['is outdated if another instance has sent its alerts since', [db1Resolved, db2], '11:00:10', true],
  ['is not outdated if another instance has since sent only some of its alerts', [db1Resolved], '11:00:10', false],
  ['is not outdated by a message that it has seen', [db1Resolved, db2], '10:59:50', false],
])('a flush %s', (_, sent, time, expected) => {
  expect(isOutdatedBy(lastWith(sent, { receivedAt: at(time) }), flushOf([db1, db2]))).toBe(expected)
})
