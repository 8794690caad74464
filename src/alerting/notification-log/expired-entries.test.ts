import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { labelsOf } from '../../../test/support/named-alerts.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { noon } from '../../../test/support/times-of-day.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { day, hour } from '../../model/time/instant.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { RecordStore } from '../../platform/records/record-store.ts'
import type { ExpiredEntries } from './expired-entries.ts'
import { entryKey } from './log-entry.ts'
import { NotificationLog } from './notification-log.ts'

const groupKey = '{}:{}'
const integration = { receiver: 'a', name: 'slack', index: 0 }
const { fingerprint } = labelsOf('A')

/** A was sent at noon, and its entry has just expired. */
async function setUp() {
  const clock = new ManualClock(noon)
  const shared = { clock, bus: new EventBus(), storage: memoryStorage(), retention: 5 * day }
  const notificationLog = new NotificationLog(shared)
  const records = new RecordStore(shared)
  let isOwed: boolean | undefined = true
  notificationLog.keepOwed({ ...shared, records, scheduler: new FairScheduler(clock), isOwed: () => isOwed })
  const expired = notificationLog.expired as ExpiredEntries
  const send = (firing: readonly string[]) =>
    notificationLog.record({ groupKey, integration, at: clock.now(), firing, resolved: [], repeatInterval: hour })
  const maintainAfter = async (hours: number, isNeeded: boolean | null = true) => {
    await clock.advanceTo(noon + hours * hour)
    isOwed = isNeeded ?? undefined
    await notificationLog.gc()
  }
  await send([fingerprint])
  await maintainAfter(3)
  return { notificationLog, expired, send, maintainAfter }
}

test('an expired entry is not in the log, until it is restored with its alerts as resolved since', async () => {
  const { notificationLog, expired } = await setUp()
  expect(notificationLog.last(groupKey, integration)).toBeUndefined()
  expect(expired.last(groupKey, integration)?.statusOf(labelsOf('A'))).toBe('firing')
  expired.restore(entryKey(groupKey, integration))
  expect(notificationLog.last(groupKey, integration)?.allResolvedWhileSuppressed).toBe(true)
})

test('it does not come back when the entry that has replaced it expires', async () => {
  const { expired, send, maintainAfter } = await setUp()
  await send([])
  expect(expired.last(groupKey, integration)).toBeUndefined()
  await maintainAfter(6)
  expect(expired.last(groupKey, integration)).toBeUndefined()
})

test('it is deleted when no resolution is owed any more', async () => {
  const { expired, maintainAfter } = await setUp()
  await maintainAfter(4, false)
  expect(expired.last(groupKey, integration)).toBeUndefined()
})

test('it stays while it is not known whether a resolution is owed', async () => {
  const { expired, maintainAfter } = await setUp()
  await maintainAfter(4, null)
  expect(expired.last(groupKey, integration)?.has('firing')).toBe(true)
})
