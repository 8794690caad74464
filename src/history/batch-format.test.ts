import { serialize } from 'node:v8'
import { expect, test } from 'vitest'
import { decodeBatch, encodeBatch } from './batch-format.ts'
import type { HistoryBatch, HistoryEntry } from './history-entry.ts'

const names = ['alertname', 'pod']

function firing(id: number, values: readonly string[], summary?: string): HistoryEntry {
  return {
    id,
    at: 0,
    kind: 'alert firing',
    alerts: [{ fingerprint: `${id}`, labels: { names: values.length === 2 ? names : ['alertname'], values } }],
    details: { startsAt: '2026-01-05T00:00:00Z' },
    annotations: summary === undefined ? { names: [], values: [] } : { names: ['summary'], values: [summary] },
  }
}

function sent(id: number, changes: Partial<HistoryEntry> = {}): HistoryEntry {
  return {
    id,
    at: 0,
    kind: 'notification sent',
    groupKey: '{}:{}',
    receiver: 'pager',
    integration: 'webhook[0]',
    alerts: [{ fingerprint: '1' }, { fingerprint: '2' }],
    details: { reason: 'first notification', attempts: 1, took: 0 },
    payloadSize: 0,
    ...changes,
  }
}

const payloads = Buffer.from('{"é":1}')

const batch: HistoryBatch = {
  entries: [
    firing(1, ['Down', 'a'], ''),
    firing(2, ['Down', 'b'], ''),
    { id: 3, at: 1, kind: 'notification sent', payloadSize: 8 },
    firing(4, ['Down'], 'b'),
    firing(5, ['Down']),
    firing(6, ['Down', 'b'], 'slow'),
  ],
  repetitions: [{ id: 3, until: 9, times: 2 }],
  payloads,
}

test('a batch is the same after encoding and decoding, and repeated values are stored once', () => {
  const bytes = encodeBatch(batch)
  expect(decodeBatch(Buffer.concat([bytes, payloads]))).toStrictEqual(batch)
  expect(Buffer.from(bytes).toString('latin1').match(/Down/g)).toHaveLength(1)
})

test('notifications keep their unusual details, and their repeated values are stored once', () => {
  const entries = [
    sent(1, { payloadSize: 8 }),
    sent(2, { alerts: [] }),
    sent(3),
    firing(4, ['Down']),
    sent(5, { receiver: 'chat', details: { reason: 'first notification', attempts: 2, took: 3, fallbackFor: 'mail' } }),
    sent(6, { receiver: 'chat', alerts: [{ fingerprint: '1', labels: { names, values: ['Digest', 'a'] } }] }),
    sent(7, { receiver: 'chat' }),
  ]
  const bytes = encodeBatch({ entries, repetitions: [] })
  expect(decodeBatch(Buffer.concat([bytes, payloads]))).toStrictEqual({ entries, repetitions: [], payloads })
  expect(Buffer.from(bytes).toString('latin1').match(/pager/g)).toHaveLength(1)
})

test('a batch with whole entries, as earlier versions wrote it, is read too', () => {
  expect(decodeBatch(Buffer.concat([serialize({ ...batch, payloads: undefined }), payloads]))).toStrictEqual(batch)
})
