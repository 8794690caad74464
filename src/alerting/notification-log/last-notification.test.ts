import { expect, test } from 'vitest'
import { deliveredAlert } from '../../../test/support/delivery.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { type Hold, LastNotification, type LoggedFields, withHold } from './last-notification.ts'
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
  ["one with Alertmanager's hashes", { resolved: [importedIdentity(labels)] }, 'resolved'],
  ['that of a digest', { groupKey: 'notice:{digest=""}', firing: [portableIdentity(labels)] }, 'firing'],
  ['one without it', { firing: ['other'] }, undefined],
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
  ['only digests have had it', { firing: listed, ...held({ hasIncident: false }) }, 11, false, false],
])('a resolution if %s', (_, fields, at, isOld, isNeeded) => {
  const last = lastWith(fields)
  expect([last.postdates(resolvedAt(at)), last.needsResolution(resolvedAt(at), 20)]).toEqual([isOld, isNeeded])
})

test.each([
  ['has sent it as it was held', { firing: listed, ...held() }, true, 'firing', undefined],
  ['has sent it as resolved', { firing: listed, ...held() }, true, 'resolved', { firing: [], resolved: listed }],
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
