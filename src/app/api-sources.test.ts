import { expect, test } from 'vitest'
import { ManualClock } from '../../test/support/manual-clock.ts'
import { memoryStorage } from '../../test/support/storage/memory-storage.ts'
import { entryKey, type LogEntry } from '../alerting/notification-log/log-entry.ts'
import { NotificationLog } from '../alerting/notification-log/notification-log.ts'
import { LastResults } from '../api/read-model/last-results.ts'
import { EventBus } from '../model/events/event-bus.ts'
import { day, minute } from '../model/time/instant.ts'
import { trackDeliveriesOfOthers } from './api-sources.ts'

const start = Date.UTC(2026, 0, 5)
const sentAt = start + minute
const now = start + 2 * minute
const end = { firing: [], resolved: ['f'] }

test.each<[string, Partial<LogEntry>[], number | undefined, boolean?]>([
  ['a notification', [{}], sentAt],
  ['one from an Alertmanager, which has no name', [{ sender: undefined as never }], sentAt],
  ['a resolution', [end], sentAt],
  ['an end without send_resolved', [end], undefined, false],
  ['one from before the start', [{ at: start - 1 }], undefined],
  ['one that is held for a digest', [{ data: { tocsinDigestAt: now + day } }], undefined],
  ['a correction', [{}, { at: sentAt + 1, data: { tocsinStillFiring: '' } }], sentAt],
  ['an own one', [{ sender: 'self' }], undefined],
  ['one that arrives late', [{}, { groupKey: 'other', at: sentAt - 1000 }], sentAt],
  ['one from a clock that is fast', [{ at: now + 5000 }], now],
])('the last delivery of another instance after %s', async (_, changes, expected, sendsResolved = true) => {
  const basics = { clock: new ManualClock(start), bus: new EventBus() }
  await using notificationLog = new NotificationLog({ ...basics, storage: memoryStorage(), retention: day })
  using lastResults = new LastResults(basics)
  const coordinator = { deliveries: { loops: { sendsResolved: () => sendsResolved } } } as never
  const membership = { cluster: { name: 'self' } } as never
  trackDeliveriesOfOthers({ ...basics, notificationLog, lastResults, coordinator, membership })
  await basics.clock.advanceTo(now)
  const integration = { receiver: 'a', name: 'webhook', index: 0 }
  for (const { groupKey = '{}:{}', ...change } of changes) {
    const fields = { receiver: 'a', integration: 'webhook', index: 0, firing: ['f'], resolved: [], sender: 'other' }
    notificationLog.merge([
      { key: entryKey(groupKey, integration), groupKey, at: sentAt, expiresAt: now + day, ...fields, ...change },
    ])
  }
  expect(lastResults.recordOf(integration)).toEqual(
    expected ? { lastSentByOther: { at: expected, groupKey: '{}:{}' } } : {},
  )
})
