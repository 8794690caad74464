import { expect, test } from 'vitest'
import { bytesField } from '../../formats/protobuf-writer.ts'
import type { LogEntry } from './log-entry.ts'
import { encodeLogEntry, readLogSnapshot } from './notification-log-snapshot.ts'

test('an entry keeps the fields of a newer Alertmanager', () => {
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
    unknown: bytesField(9, 'new'),
  }
  expect(readLogSnapshot(encodeLogEntry(entry, () => undefined)).entries).toEqual([entry])
})
