import { describe, expect, test } from 'vitest'
import { digestOf } from '../../../test/support/delivery-bench.ts'
import {
  currentStateOf,
  db1,
  db1Resolved,
  db2,
  db2Resolved,
  fallbackPath,
  fingerprintsOf,
  flushOf,
  groupPath,
  now,
  stepPath,
} from '../../../test/support/delivery-examples.ts'
import { namesOf } from '../../../test/support/named-alerts.ts'
import type { Alert } from '../../model/alert.ts'
import { directPath } from '../../model/delivery-path.ts'
import { withMarks } from '../../model/marks.ts'
import type { Notification } from '../../model/notification.ts'
import type { CurrentState } from './current-state.ts'
import { listedIn } from './digests/held-alert.ts'
import { recheckNotification, scopeOf, withoutSuppressed } from './recheck-notification.ts'

const escalation = { from: 'first-line' }
const db1ForStep = withMarks(db1, { escalation })
const db1Silenced = currentStateOf([db1, db2], { 'db-1': 'suppressed' })
const db1Rerouted = currentStateOf([db1, db2], { 'db-1': 'rerouted' })

describe("a group's notification", () => {
  test.each<[string, Alert[], CurrentState, string]>([
    ['gains an alert that has joined the group', [db2], currentStateOf([db2, db1]), 'db-1 db-2'],
    ['reports an alert that has resolved', [db1, db2], currentStateOf([db1Resolved, db2]), '-db-1 db-2'],
    ['keeps a resolution that the group has forgotten', [db1Resolved], currentStateOf([]), '-db-1'],
    ['loses a firing alert that has moved to another group', [db1, db2], currentStateOf([db2]), 'db-2'],
    ['loses a silenced alert', [db1, db2], db1Silenced, 'db-2'],
    ['loses an alert that goes to another receiver', [db1, db2], db1Rerouted, 'db-2'],
  ])('%s', (_, alerts, state, expected) => {
    expect(namesOf(recheckNotification(flushOf(alerts), state, now).alerts)).toBe(expected)
  })

  test.each<[string, CurrentState, string, Alert[]]>([
    ['keeps an acknowledged alert, but not as due', db1Rerouted, 'db-1 db-2', [db1]],
    ['keeps a resolved alert, but not as due', currentStateOf([db1Resolved, db2]), '-db-1 db-2', [db1]],
    ['loses a silenced alert', db1Silenced, 'db-2', []],
  ])('to a step %s', (_, state, expected, expectedNotDue) => {
    const { alerts, notDue } = recheckNotification(flushOf([db1, db2], { path: stepPath }), state, now)
    expect([namesOf(alerts), notDue]).toEqual([expected, fingerprintsOf(...expectedNotDue)])
  })

  test.each([
    ['a step', flushOf([db1ForStep], { path: stepPath }), { escalation }],
    ['a fallback', flushOf([db1], { path: fallbackPath }), { fallbackFor: 'first-line' }],
  ])('to %s marks all alerts, also one that has joined', (_, waiting, marks) => {
    const { alerts } = recheckNotification(waiting, currentStateOf([db1, db2]), now)
    expect(alerts.map((alert) => alert.marks)).toEqual([marks, marks])
  })

  const renotify = { at: now, reason: 'silence ended' } as const

  test.each([
    ['keeps its renotification if a flush would still have it', renotify],
    ['loses its renotification if the cause is gone', undefined],
  ])('%s', (_, hint) => {
    const withDeliveryHints = (each: Notification) => (hint ? { ...each, renotify: hint } : each)
    const state = { ...currentStateOf([db1]), withDeliveryHints }
    expect(recheckNotification(flushOf([db1], { renotify }), state, now).renotify).toBe(hint)
  })
})

test.each<[string, Alert, CurrentState, string]>([
  ['keeps an alert that still fires', db1, currentStateOf([db1]), 'db-1 db-2'],
  ['reports an alert that has resolved', db1, currentStateOf([db1Resolved]), '-db-1 db-2'],
  ['drops a resolved alert that was held for a step', db1ForStep, currentStateOf([db1Resolved]), 'db-2'],
  ['drops a resolution if the alert fires again', db1Resolved, currentStateOf([db1]), 'db-2'],
  ['drops a silenced alert', db1, db1Silenced, 'db-2'],
  ['drops an alert that goes to another receiver', db1, db1Rerouted, 'db-2'],
])('a digest %s', (_, held, state, expected) => {
  expect(namesOf(listedIn(recheckNotification(digestOf([held, db2], '11:00'), state, now)))).toBe(expected)
})

test.each<[string, CurrentState, boolean]>([
  ['is sent if nothing has changed', currentStateOf([db1Resolved, db2]), true],
  ['is not sent if an alert fires again', currentStateOf([db1, db2]), false],
  ['is not sent if another has resolved', currentStateOf([db1Resolved, db2Resolved]), false],
  ['is not sent if an alert is silenced', currentStateOf([db1Resolved, db2], { 'db-2': 'suppressed' }), false],
])('the resolution of a digest %s', (_, state, isSent) => {
  const digest = digestOf([db1Resolved, db2], '11:00')
  const waiting = { ...digest, path: directPath(digest.groupKey, 'digest resolution') }
  expect(recheckNotification(waiting, state, now).alerts).toEqual(isSent ? waiting.alerts : [])
})

test.each([true, false])('a notice is dropped only if it is outdated: %s', (isOutdated) => {
  const notice = flushOf([db1], { path: directPath('notice:{id="1"}', 'notice') })
  const state = { ...currentStateOf([]), isOutdated: () => isOutdated }
  expect(recheckNotification(notice, state, now).alerts).toEqual(isOutdated ? [] : [db1])
})

test.each([
  ['loses an alert that was silenced meanwhile', [db1, db2], 'db-2'],
  ['is not sent if only resolutions would be left, which would close the incident', [db1, db2Resolved], ''],
  ['is sent if it had only resolutions from the start', [db1Resolved], '-db-1'],
])('a message that has queued %s', (_, alerts, expected) => {
  expect(namesOf(withoutSuppressed(flushOf(alerts), db1Silenced).alerts)).toBe(expected)
})

test.each([
  ["a step is checked by the routes to the group's own receiver", stepPath, { receiver: 'team', from: 'first-line' }],
  ['a fallback is checked as the receiver for which it stands in', fallbackPath, { receiver: 'first-line' }],
])('%s', (_, path, expected) => {
  expect(scopeOf(flushOf([db1], { path }))).toEqual({ ...expected, groupKey: groupPath.group })
})
