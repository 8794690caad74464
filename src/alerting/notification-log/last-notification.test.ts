import { describe, expect, test } from 'vitest'
import { deliveredAlert } from '../../../test/support/delivery.ts'
import { digestName } from '../../model/notice.ts'
import type { DeliveryData } from '../../model/notification.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import {
  type Hold,
  identitiesOf,
  LastNotification,
  type LoggedFields,
  withHold,
  withIncluded,
} from './last-notification.ts'
import { importedIdentity, portableIdentity } from './notification-log-snapshot.ts'

const alert = deliveredAlert({ alertname: 'A' }, { updatedAt: timestampOf(1) })
const { labels } = alert
const listed = [labels.fingerprint]
const resolvedAt = (at: number) => ({ ...alert, endsAt: timestampOf(at), updatedAt: timestampOf(at) })
const held = (more: Partial<Hold> = {}) => ({
  data: withHold(undefined, { dueAt: 60, hasIncident: true, sentAt: 5, ...more }),
})
const lastWith = (fields: Partial<LoggedFields>) =>
  new LastNotification({ groupKey: '{}:{}', at: 10, firing: [], resolved: [], ...fields })

test.each([
  ['its own entry', { firing: listed }, 'firing'],
  ["an entry with Alertmanager's hashes", { resolved: [importedIdentity(labels)] }, 'resolved'],
  ['the entry of a digest', { groupKey: 'notice:{digest=""}', firing: [portableIdentity(labels)] }, 'firing'],
  ['an entry that lacks it', { firing: ['other'] }, undefined],
])('the status of an alert in %s', (_, fields, expected) => {
  expect(lastWith(fields).statusOf(labels)).toBe(expected)
})

test.each([
  ['the message', {}, 10],
  ['the arrival of an entry from a fast clock', { receivedAt: 7 }, 7],
  ['a hold', held(), 10],
  ['the last message, if the digest has dropped the alerts', held({ isDropped: true }), 5],
])('repeats count from %s', (_, fields, expected) => {
  expect(lastWith(fields).repeatsFrom).toBe(expected)
})

// The last two columns: whether the resolution is old, and whether it is needed in any case.
test.each([
  ['it is listed as firing', { firing: listed }, 9, false, false],
  ['it is listed as resolved', { resolved: listed }, 9, true, false],
  ['it has resolved again since', { resolved: listed }, 11, false, false],
  ['it had left before the flush', {}, 9, true, false],
  ['it has resolved between the flush and the message', { flushedAt: 8 }, 9, false, false],
  ['another instance has never had it', { replacedFiring: listed }, 9, false, true],
  ['it closes an incident whose last notification was held', { firing: listed, ...held() }, 11, false, true],
  ['digests have reported all alerts of an open incident', held(), 11, false, true],
  ['only a digest has reported it, and the incident is open', { resolved: listed, ...held() }, 9, false, true],
  ['only digests have had it', { firing: listed, ...held({ hasIncident: false }) }, 11, false, false],
])('a resolution if %s', (_, fields, at, isOld, isNeeded) => {
  const last = lastWith(fields)
  expect([last.postdates(resolvedAt(at)), last.needsResolution(resolvedAt(at), 20)]).toEqual([isOld, isNeeded])
})

test.each([
  ['has sent an alert as it was held', { firing: listed, ...held() }, true, 'firing', undefined],
  ['has sent an alert as resolved', { firing: listed, ...held() }, true, 'resolved', { firing: [], resolved: listed }],
  ['has dropped a new alert', { firing: listed, ...held({ sentAt: undefined }) }, false, 'nothing', { firing: [] }],
  [
    'has dropped a repeat',
    { firing: listed, ...held() },
    false,
    undefined,
    { firing: listed, ...held({ isDropped: true }) },
  ],
  ['has sent what the entry lacks', {}, true, 'firing', { firing: listed, data: { tocsinDigestAt: 60 } }],
  ['has not sent what the entry lacks', {}, false, 'firing', undefined],
] as const)('the correction after a digest %s', (_, fields, isSent, status, expected) => {
  const changes = lastWith(fields).corrected([{ labels, isSent, status }], 60)
  if (expected === undefined) expect(changes).toBeUndefined()
  else expect(changes).toMatchObject(expected)
})

const other = deliveredAlert({ alertname: 'B' }).labels
const both = [labels.fingerprint, other.fingerprint]

test.each([
  ['this instance', { sender: 'a' }, { isSentByOther: false }],
  ['another instance', { sender: 'b', receivedAt: 11 }, { isSentByOther: true, sender: 'b' }],
  ['an Alertmanager', { receivedAt: 11 }, { isSentByOther: true }],
])('an entry tells that %s has sent the notification', (_, fields, expected) => {
  expect(lastWith(fields).sender).toEqual(expected)
})

test("Alertmanager's hashes are not mistaken for fingerprints", () => {
  expect(lastWith({ firing: listed }).ownFiring).toEqual(listed)
  expect(lastWith({ firing: [importedIdentity(labels)] }).ownFiring).toEqual([])
})

test('an entry tells which alerts its message has left out, and hides that from the integration', () => {
  const last = lastWith({ firing: both, data: withIncluded({ thread: '17' }, [alert]) })
  expect([last.isLeftOut(labels), last.isLeftOut(other)]).toEqual([false, true])
  expect(last.ownData).toEqual({ thread: '17' })
})

test('the summary of a digest is recognized although its labels change', () => {
  const groupKey = 'notice:{digest=""}'
  const summary = (severity: string) => deliveredAlert({ alertname: digestName, severity })
  const last = lastWith({ groupKey, ...identitiesOf(groupKey, [summary('warning')], []) })
  expect(last.statusOf(summary('critical').labels)).toBe('firing')
})

describe('an alert that has resolved while it was suppressed', () => {
  const notified = lastWith({ firing: both })
  const withData = (data: DeliveryData | undefined) => lastWith({ firing: both, data: data ?? {} })
  const marked = withData(notified.dataIfResolved([labels]))

  test('is marked, and no other alert is', () => {
    const unlisted = deliveredAlert({ alertname: 'C' }).labels
    expect(notified.resolvedWhileSuppressed(labels)).toBe(false)
    expect([labels, other, unlisted].map((each) => marked.resolvedWhileSuppressed(each))).toEqual([true, false, false])
  })

  test('can be marked by naming those that still fire', () => {
    expect(notified.dataIfOnlyFiring([other])).toEqual(notified.dataIfResolved([labels]))
  })

  test('is not marked twice', () => {
    expect([marked.dataIfResolved([labels]), marked.dataIfOnlyFiring([other])]).toEqual([undefined, undefined])
  })

  test('may be the last of its group', () => {
    expect(marked.allResolvedWhileSuppressed).toBe(false)
    expect(withData(marked.dataIfResolved([other])).allResolvedWhileSuppressed).toBe(true)
  })

  test('loses its mark when a digest sends it as firing, unlike the others', () => {
    const allMarked = withData(notified.dataIfOnlyFiring([]))
    const last = withData(allMarked.corrected([{ labels, isSent: true, status: 'firing' }], 60)?.data)
    expect([last.resolvedWhileSuppressed(labels), last.resolvedWhileSuppressed(other)]).toEqual([false, true])
  })
})
