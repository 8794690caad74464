// Reads the notification log that a crash run has left on disk.

import { NotificationLog } from '../../../src/alerting/notification-log/notification-log.ts'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { day } from '../../../src/model/time/instant.ts'
import { openSqliteStorage } from '../../../src/platform/storage/sqlite/sqlite-storage.ts'
import { ManualClock } from '../manual-clock.ts'

/** Returns the fingerprints of the alerts that the log lists as firing. No server may be using the data directory. */
export async function loggedPages(directory: string): Promise<ReadonlySet<string>> {
  const shared = { clock: new ManualClock(Date.now()), bus: new EventBus() }
  await using storage = await openSqliteStorage({ ...shared, directory })
  await using log = new NotificationLog({ ...shared, storage, retention: day })
  return new Set([...log.entries()].flatMap(({ firing }) => firing))
}
