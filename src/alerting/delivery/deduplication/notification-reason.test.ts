import { expect, test } from 'vitest'
import { deliveredAlert, notificationWith } from '../../../../test/support/delivery.ts'
import {
  db1,
  db1Resolved,
  db2,
  flushOf,
  groupPath,
  type Logged,
  lastWith,
  stepPath,
} from '../../../../test/support/delivery-examples.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import { hour, minute } from '../../../model/time/instant.ts'
import { identitiesOf, LastNotification } from '../../notification-log/last-notification.ts'
import { notificationReason } from './notification-reason.ts'

const now = 1_000_000_000
const last = { at: now - minute, firing: ['a'], resolved: [] as string[] }

type Named = Record<'firing' | 'resolved', string[]> & { last: typeof last | undefined; sendResolved: boolean }

const alertsNamed = (names: readonly string[] = []) => names.map((alertname) => deliveredAlert({ alertname }))

const cases: readonly [string, Partial<Named>, ReturnType<typeof notificationReason>][] = [
  ['nothing was sent yet, something fires', { last: undefined, firing: ['a'] }, 'first notification'],
  ['nothing was sent yet, everything is resolved', { last: undefined, resolved: ['a'] }, undefined],
  ['unchanged', { firing: ['a'] }, undefined],
  ['a new alert', { firing: ['a', 'b'] }, 'new alerts added'],
  ['one of two alerts is missing (silenced, say)', { last: { ...last, firing: ['a', 'b'] }, firing: ['a'] }, undefined],
  [
    'fires again after all resolved',
    { last: { ...last, firing: [], resolved: ['a'] }, firing: ['a'] },
    'first notification',
  ],
  ['all resolved', { resolved: ['a'] }, 'all alerts resolved'],
  ['all resolved, without send_resolved: for the log', { resolved: ['a'], sendResolved: false }, 'all alerts resolved'],
  ['the resolve was sent', { last: { ...last, firing: [], resolved: ['a'] }, resolved: ['a'] }, undefined],
  ['another resolved between flushes', { last: { ...last, firing: [], resolved: ['a'] }, resolved: ['b'] }, undefined],
  ['some resolved', { last: { ...last, firing: ['a', 'b'] }, firing: ['a'], resolved: ['b'] }, 'some alerts resolved'],
  [
    'some resolved, without send_resolved',
    { last: { ...last, firing: ['a', 'b'] }, firing: ['a'], resolved: ['b'], sendResolved: false },
    undefined,
  ],
  ['the resolve of some was sent', { last: { ...last, resolved: ['b'] }, firing: ['a'], resolved: ['b'] }, undefined],
  ['repeat interval elapsed', { last: { ...last, at: now - hour - 1 }, firing: ['a'] }, 'repeat interval elapsed'],
  ['repeat interval just reached', { last: { ...last, at: now - hour }, firing: ['a'] }, undefined],
  ['a new alert comes before the repeat', { last: { ...last, at: now - 2 * hour }, firing: ['b'] }, 'new alerts added'],
]

test.each(cases)('the reason for a notification: %s', (_name, input, expected) => {
  const { last: logged, firing, resolved, sendResolved } = { last, sendResolved: true, ...input }
  const entry = logged && {
    groupKey: '{}:{}',
    at: logged.at,
    ...identitiesOf('{}:{}', alertsNamed(logged.firing), alertsNamed(logged.resolved)),
  }
  const alerts = { firing: alertsNamed(firing), resolved: alertsNamed(resolved) }
  const state = { last: entry && new LastNotification(entry), sendResolved }
  const notification = notificationWith({ alerts: alerts.firing, repeatInterval: hour, now })
  expect(notificationReason(notification, alerts, state)).toBe(expected)
})

test.each([
  ['as a first notification if nothing else has fired meanwhile', [db1], 'first notification'],
  ['as a new alert if another one has kept firing', [db1, db2], 'new alerts added'],
])('an alert that has resolved under a silence and fires again is sent %s', (_, firing, expected) => {
  const state = { last: lastWith(firing, { withheld: [db1] }), sendResolved: true }
  expect(notificationReason(flushOf(firing), { firing, resolved: [] }, state)).toBe(expected)
})

test.each<[string, Logged, string | undefined]>([
  ['sends what a rate limit has held', { hold: {} }, 'suppression ended'],
  ['does not repeat what was sent', {}, undefined],
])('a renotification in the millisecond of the last notification %s', (_, logged, expected) => {
  const notification = flushOf([db1], { renotify: { at: at('11:00'), reason: 'suppression ended' } })
  const state = { last: lastWith([db1], { at: at('11:00'), ...logged }), sendResolved: true }
  expect(notificationReason(notification, { firing: [db1], resolved: [] }, state)).toBe(expected)
})

test.each([
  ["the route's receiver is told at once", groupPath, 'some alerts resolved'],
  ['a step is not paged again', stepPath, undefined],
])('if one of two acknowledged alerts resolves, %s', (_, path, expected) => {
  const state = { last: lastWith([db1, db2]), sendResolved: true, isAcknowledged: true }
  const alerts = { firing: [db2], resolved: [db1Resolved] }
  expect(notificationReason(flushOf([db1Resolved, db2], { path }), alerts, state)).toBe(expected)
})
