// Keeps the entries of the notification log that expire while their incident is open. `DiskFull` is paged on Friday and
// silenced, so no repeat renews its entry. If it resolves on Sunday, only that entry says who was paged.
//
// They are shared records, which no other decision can see. If `DiskFull` still fires on Monday, it is therefore a
// first notification, as in Alertmanager, and Slack gets a new message instead of an edit of Friday's.

import type { IntegrationRef } from '../../model/integration-name.ts'
import type { Notification } from '../../model/notification.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { RecordCollection } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import type { WriteBehindTable } from '../../platform/storage/write-behind-table.ts'
import { LastNotification } from './last-notification.ts'
import { entryFormat, entryKey, type LogEntry } from './log-entry.ts'

export interface ExpiredEntriesOptions {
  readonly records: RecordStore
  readonly retention: Duration
  readonly scheduler: FairScheduler
  /** Whether the entry's integration still has to get a resolution. Undefined while that is not known. */
  readonly isOwed: (entry: LogEntry) => boolean | undefined
}

export class ExpiredEntries {
  readonly saved: RecordCollection<LogEntry>
  readonly #log: WriteBehindTable<LogEntry>
  readonly #options: ExpiredEntriesOptions

  constructor(log: WriteBehindTable<LogEntry>, options: ExpiredEntriesOptions) {
    this.#log = log
    this.#options = options
    const { records, retention: tombstoneAge } = options
    this.saved = records.collection({ ...entryFormat, name: 'expired log entries', tombstoneAge })
  }

  /** Saves an entry shortly before it expires. Replicas pass on no expired entry, so restarts in turn would lose it. */
  saveAhead({ groupKey, now, untilNextFlush }: Notification, integration: IntegrationRef): void {
    const entry = this.#log.get(entryKey(groupKey, integration))
    if (entry !== undefined && entry.expiresAt <= now + untilNextFlush + 10 * minute) this.#save(entry)
  }

  /** Deletes what is no longer owed, and saves what the log is about to delete. This can take seconds. */
  async update(now: Instant): Promise<void> {
    const budget = this.#options.scheduler.startJob()
    for (const [key, entry] of this.saved.entries()) {
      if ((this.#log.get(key)?.at ?? 0) > entry.at || this.#options.isOwed(entry) === false) void this.saved.delete(key)
      if (budget.countItem()) await budget.yield()
    }
    for (const entry of this.#log.values())
      if (entry.expiresAt <= now + minute && this.#save(entry) && budget.countItem()) await budget.yield()
  }

  /** Like `NotificationLog.last`, for an entry that the log no longer has. All its alerts count as resolved since. */
  last(groupKey: string, integration: IntegrationRef): LastNotification | undefined {
    const entry = this.saved.isEmpty ? undefined : this.#find(entryKey(groupKey, integration))
    return entry && new LastNotification(entry)
  }

  /** Puts the entry that `last` describes back into the log, so that its resolution can be sent like any other. */
  restore(key: string): void {
    const entry = this.#find(key)
    if (entry !== undefined) this.#log.set(entry)
  }

  #save(entry: LogEntry): boolean {
    const isSaved = (this.saved.get(entry.key)?.at ?? 0) >= entry.at
    const isNeeded = !isSaved && new LastNotification(entry).hasOpenIncident && this.#options.isOwed(entry) === true
    if (isNeeded) void this.saved.set(entry.key, entry)
    return isNeeded
  }

  #find(key: string): LogEntry | undefined {
    const entry = this.#log.has(key) ? undefined : this.saved.get(key)
    const data = entry && new LastNotification(entry).dataIfOnlyFiring([])
    return entry && data ? { ...entry, data } : entry
  }
}
