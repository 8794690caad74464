import { expect, test } from 'vitest'
import { entryFormat, entryKey, integrationIn, type LogEntry } from './log-entry.ts'

const groupKey = '{}:{alertname="A"}'
const entry: LogEntry = {
  key: entryKey(groupKey, { receiver: 'team', name: 'webhook', index: 0 }),
  groupKey,
  receiver: 'team',
  integration: 'webhook',
  index: 0,
  at: 10,
  expiresAt: 20,
  firing: ['a'],
  resolved: ['b'],
}
const onDisk = (written: LogEntry): object => JSON.parse(JSON.stringify(entryFormat.encode(written)))

test("a key has Alertmanager's format, and ends with the integration", () => {
  expect(entry.key).toBe('{}:{alertname="A"}:team/webhook/0')
  expect(integrationIn(entry.key)).toBe('team/webhook/0')
})

test("the integration's data and Alertmanager's unknown fields survive a restart", () => {
  const full = { ...entry, data: { thread: '17' }, unknown: Buffer.of(0, 255) }
  expect(entryFormat.decode(onDisk(full))).toEqual(full)
})

test('resolutions that may have arrived are stored as `maybeResolved`', () => {
  const marked = { ...entry, maybeResolved: ['a'] }
  expect(onDisk(marked)).toHaveProperty('maybeResolved', ['a'])
  expect(entryFormat.decode(onDisk(marked))).toEqual(marked)
})

test('what only the running process knows does not survive a restart', () => {
  const known = { flushedAt: 9, version: 11, receivedAt: 12, replacedFiring: ['c'], sender: 'other' }
  expect(entryFormat.decode(onDisk({ ...entry, ...known }))).toEqual(entry)
})

test.each([{ receiver: 7 }, { expiresAt: null }, { firing: 'a' }, { resolved: [7] }, { maybeResolved: 'a' }])(
  'a stored entry with %j is invalid',
  (damage) => {
    expect(entryFormat.decode({ ...onDisk(entry), ...damage })).toBeUndefined()
  },
)
