import { expect, test } from 'vitest'
import type { EntryFields, HistoryEntry } from '../history-entry.ts'
import { decodeBatch } from './batch-format.ts'
import { PendingBatches } from './pending-batches.ts'

function filled(count: number, fields: EntryFields, payload?: string): PendingBatches {
  const pending = new PendingBatches()
  for (let at = 0; at < count; at++) pending.add(at, 'notification sent', fields, payload)
  return pending
}

/** Removes all batches, and returns the entries of each. */
function drain(pending: PendingBatches): readonly (readonly HistoryEntry[])[] {
  const batches: (readonly HistoryEntry[])[] = []
  for (let batch = pending.peek(); batch !== undefined; batch = pending.peek()) {
    batches.push(decodeBatch({ ...batch, firstId: 1, repetitions: [] }).entries)
    pending.drop()
  }
  return batches
}

test.each([
  { limit: 'entries', pending: () => filled(2001, {}), lengths: [1000, 1000, 1] },
  { limit: 'alerts', pending: () => filled(3, { alerts: Array(5000).fill({ fingerprint: 'f' }) }), lengths: [2, 1] },
  { limit: 'bytes', pending: () => filled(130, {}, 'x'.repeat(16_384)), lengths: [128, 2] },
])('a batch ends when it has enough $limit', ({ pending, lengths }) => {
  expect(drain(pending()).map(({ length }) => length)).toEqual(lengths)
})

test('an entry that arrives while a batch is being written begins the next one', () => {
  const pending = filled(1, {})
  pending.peek()
  pending.add(7, 'notification sent', {})
  pending.drop()
  expect(drain(pending)).toEqual([[{ id: 1, at: 7, kind: 'notification sent' }]])
})

test('payloads are left out before entries are refused', () => {
  const pending = filled(3000, {}, 'x'.repeat(16_384))
  expect(pending.isUrgent).toBe(true)
  const entries = drain(pending).flat()
  expect(entries).toHaveLength(3000)
  expect(entries.findIndex(({ payload }) => payload === undefined)).toBeCloseTo(1024, -1)
})

test('an entry is only refused if it is larger than the queue, and then does not hold up the others', () => {
  const pending = new PendingBatches()
  expect(pending.add(1, 'group opened', { groupKey: 'x'.repeat(40_000_000) })).toBe(false)
  expect(pending.add(2, 'group opened', { groupKey: 'x'.repeat(30_000_000) })).toBe(true)
  expect(
    drain(pending)
      .flat()
      .map(({ id, at }) => [id, at]),
  ).toEqual([[1, 2]])
})
