import { serialize } from 'node:v8'
import { expect, test } from 'vitest'
import { sampleAlert } from '../../../../test/support/delivery.ts'
import type { Alert } from '../../../model/alert.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import type { HistoryEntry } from '../history-entry.ts'
import { decodeBatch, EntryEncoder } from './batch-format.ts'
import { ByteQueue } from './byte-queue.ts'

function alertWith(labels: Record<string, string>, annotations: Record<string, string> = {}): Alert {
  const startsAt = { at: 0, text: 'start' }
  return sampleAlert({
    labels: LabelSet.fromRecord(labels),
    annotations: LabelSet.fromRecord(annotations),
    startsAt,
    endsAt: { at: 1, text: 'end' },
    updatedAt: startsAt,
  })
}

function firing(id: number, { labels, annotations }: Alert): HistoryEntry {
  return {
    id,
    at: 0.5,
    kind: 'alert firing',
    alerts: [{ fingerprint: labels.fingerprint, labels: { names: labels.names, values: labels.values } }],
    details: { startsAt: 'start' },
    annotations: { names: annotations.names, values: annotations.values },
  }
}

function setUp(capacity = 10_000) {
  const queue = new ByteQueue(capacity)
  const bytes = (): Buffer => Buffer.from(queue.peek(queue.size))
  return { encoder: new EntryEncoder(queue), bytes }
}

function decode(entryCount: number, bytes: Uint8Array): readonly HistoryEntry[] {
  return decodeBatch({ firstId: 1, entryCount, bytes, repetitions: [] }).entries
}

test('alerts are the same after encoding and decoding, and what they share with the previous one is stored once', () => {
  const { encoder, bytes } = setUp()
  const alerts = [
    alertWith({ alertname: 'Down', pod: 'a' }, { summary: '' }),
    alertWith({ alertname: 'Down', pod: '警\0报' }, { summary: '' }),
    alertWith({ alertname: 'Down' }, { summary: '🔥' }),
    alertWith({ alertname: 'Down' }),
    alertWith({ alertname: 'Down', pod: 'a' }),
  ]
  for (const alert of alerts) encoder.add(0.5, 'alert firing', alert, '')
  expect(decode(5, bytes())).toStrictEqual(alerts.map((alert, index) => firing(index + 1, alert)))
  expect(bytes().toString('latin1').match(/Down/g)).toHaveLength(1)
})

test('other entries keep their fields and payloads, also between alerts', () => {
  const { encoder, bytes } = setUp()
  const alert = alertWith({ alertname: 'Down' }, { summary: 'slow' })
  const fields = { groupKey: '{}:{a="b"}', alerts: [{ fingerprint: '1' }], details: { attempts: 2, took: 0.25 } }
  encoder.add(0.5, 'alert firing', alert, '')
  encoder.add(1, 'notification sent', fields, '{"é":1}')
  encoder.add(2, 'notification sent', {}, '')
  encoder.add(3, 'alert resolved', alert, '')
  expect(decode(4, bytes())).toStrictEqual([
    firing(1, alert),
    { id: 2, at: 1, kind: 'notification sent', ...fields, payload: '{"é":1}' },
    { id: 3, at: 2, kind: 'notification sent' },
    {
      id: 4,
      at: 3,
      kind: 'alert resolved',
      alerts: firing(4, alert).alerts,
      details: { startsAt: 'start', endsAt: 'end' },
    },
  ])
})

test('an entry does not refer to one that was refused', () => {
  const { encoder, bytes } = setUp(500)
  const alert = alertWith({ alertname: 'Down' })
  expect(encoder.add(0.5, 'alert firing', alertWith({ alertname: 'Down' }, { a: 'x'.repeat(500) }), '')).toBe(false)
  expect(encoder.add(0.5, 'alert firing', alert, '')).toBe(true)
  expect(decode(1, bytes())).toStrictEqual([firing(1, alert)])
})

test('bytes that end too early or have another format are refused', () => {
  const { encoder, bytes } = setUp()
  encoder.add(0.5, 'alert firing', alertWith({ alertname: 'Down' }, { summary: 'slow' }), '')
  encoder.add(1, 'notification sent', { receiver: 'pager' }, 'payload')
  for (let size = 0; size < bytes().length; size++) {
    expect(() => decode(2, bytes().subarray(0, size))).toThrow(RangeError)
  }
  expect(() => decode(1, serialize({ entries: [{ id: 1, at: 1, kind: 'group opened' }] }))).toThrow(RangeError)
})
