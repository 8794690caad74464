import { expect, test } from 'vitest'
import { digestAt, forStep, heldEntry } from '../../../../test/support/delivery-bench.ts'
import { resolvedAlert } from '../../../../test/support/named-alerts.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import { pathOfKey } from '../../../model/delivery-path.ts'
import { noticeEntry, noticeNotification, outboxFormat, partKey } from './outbox-entry.ts'

const notice = { id: '1', receiver: 'team', labels: { alertname: 'Reminder' }, annotations: {}, path: '/#/silences' }
const reminder = noticeEntry(notice, { now: at('10:00'), externalURL: 'http://tocsin.test' })
const held = heldEntry(forStep(resolvedAlert('A', '10:03')))
const stored = JSON.parse(JSON.stringify(outboxFormat.encode(held)))

test('a notice is due at once, and links to its page', () => {
  expect(reminder.envelope).toEqual({
    groupKey: 'notice:{id="1", receiver="team"}',
    receiver: 'team',
    dueAt: at('10:00'),
  })
  expect(reminder.alert.generatorURL).toBe('http://tocsin.test/#/silences')
})

test.each([
  ['notice', reminder],
  ['digest', held],
])('both the path and the key say that a notification is a %s', (kind, { envelope, alert }) => {
  const { path, groupKey } = noticeNotification(envelope, alert, { now: 0, flush: 1 })
  expect([path.kind, pathOfKey(groupKey).kind]).toEqual([kind, kind])
})

test('each window and each integration has a digest of its own', () => {
  const keys = [digestAt('10:10'), digestAt('10:10'), digestAt('10:20'), digestAt('10:10', 1)].map(
    (each) => each.groupKey,
  )
  expect(new Set(keys).size).toBe(3)
})

test("the first part of a large digest keeps the digest's key", () => {
  expect([partKey('key', 1), partKey('key', 2)]).toEqual(['key', 'key:2'])
})

test('an entry is read back with its envelope, its group, its times and its marks', () => {
  const { envelope, source, alert } = held
  const { startsAt, endsAt, marks } = alert
  expect(outboxFormat.decode(stored)).toMatchObject({ envelope, source, alert: { startsAt, endsAt, marks } })
})

test('an entry of an earlier version, which names no group, is read', () => {
  expect(outboxFormat.decode({ ...stored, origin: undefined })).toMatchObject({
    envelope: held.envelope,
    source: undefined,
  })
})

test.each([
  { startsAt: 'soon' },
  { endsAt: 'never' },
  { dueAt: '10:10' },
  { receiver: 1 },
  { labels: { alertname: 1 } },
])('a stored entry with %j is ignored', (damage) =>
  expect(outboxFormat.decode({ ...stored, ...damage })).toBeUndefined(),
)
