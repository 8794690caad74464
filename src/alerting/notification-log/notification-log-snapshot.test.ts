import { expect, test } from 'vitest'
import { packedField } from '../../formats/protobuf-writer.ts'
import { entryFormat, type LogEntry } from './log-entry.ts'
import { encodeLogEntry, readLogSnapshot } from './notification-log-snapshot.ts'

// `repeated uint64 muted_alerts = 9` in nflog.proto of 0.35.
test('an entry keeps muted_alerts in gossip, in snapshots and on disk', () => {
  const entry: LogEntry = {
    key: '{}:{}:team/webhook/0',
    groupKey: '{}:{}',
    receiver: 'team',
    integration: 'webhook',
    index: 0,
    at: 1000,
    expiresAt: 2000,
    firing: ['xxh64:ab'],
    resolved: [],
    unknown: packedField(9, [0xabn, 2n ** 63n]),
  }
  expect(readLogSnapshot(encodeLogEntry(entry, () => undefined)).entries).toEqual([entry])
  expect(entryFormat.decode(JSON.parse(JSON.stringify(entryFormat.encode(entry))))).toEqual(entry)
})
