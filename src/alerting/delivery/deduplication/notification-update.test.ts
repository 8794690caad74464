import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../../test/support/delivery.ts'
import { day, hour } from '../../../model/time/instant.ts'
import { LastNotification, type LoggedFields } from '../../notification-log/last-notification.ts'
import { importedIdentity } from '../../notification-log/notification-log-snapshot.ts'
import { findUpdate } from './notification-update.ts'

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
    'a repeat after that',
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
] as const)('%s', (_, alerts, logged, sendResolved, expected) => {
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
