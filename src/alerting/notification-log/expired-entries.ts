// Keeps the entries of the notification log that have expired while their incident is open. `DiskFull` is paged on
// Friday and silenced, so no repeat renews its entry. If it resolves on Sunday, only that entry says who was paged.
//
// The entries are kept outside the log, where no other decision can see them. If `DiskFull` still fires on Monday, it
// is therefore a first notification, as in Alertmanager, and Slack gets a new message instead of an edit of Friday's.

import type { IntegrationRef } from '../../model/integration-name.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import type { RecordCollection } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { LastNotification } from './last-notification.ts'
import { entryFormat, entryKey, type LogEntry } from './log-entry.ts'
import type { NotificationLog } from './notification-log.ts'

/** The garbage collection of the log follows `update`, which can take seconds. */
const expiryMargin: Duration = minute

export interface ExpiredEntriesOptions {
  readonly notificationLog: Pick<NotificationLog, 'entries' | 'get' | 'restore'>
  readonly records: RecordStore
  readonly retention: Duration
}

export class ExpiredEntries {
  readonly #log: ExpiredEntriesOptions['notificationLog']
  /** By the key of the entry. The instances of a cluster share records, so a restart of each in turn loses none. */
  readonly #entries: RecordCollection<LogEntry>

  constructor({ notificationLog, records, retention }: ExpiredEntriesOptions) {
    const { encode, decode } = entryFormat
    this.#log = notificationLog
    this.#entries = records.collection({ name: 'expired log entries', tombstoneAge: retention, encode, decode })
  }

  /**
   * Await this just before the garbage collection of the log.
   * @param isNeeded whether the entry's integration still has to get a resolution
   */
  async update(isNeeded: (entry: LogEntry) => boolean, now: Instant, budget: TimeBudget): Promise<void> {
    for (const [key, entry] of this.#entries.entries()) {
      const isReplaced = (this.#log.get(key)?.at ?? 0) > entry.at
      if (isReplaced || !isNeeded(entry)) void this.#entries.delete(key)
      if (budget.countItem()) await budget.yield()
    }
    for (const entry of this.#log.entries()) {
      if (entry.expiresAt > now + expiryMargin || this.#entries.get(entry.key) !== undefined) continue
      if (new LastNotification(entry).hasOpenIncident && isNeeded(entry)) void this.#entries.set(entry.key, entry)
      if (budget.countItem()) await budget.yield()
    }
  }

  /** Like `NotificationLog.last`, for an entry that the log no longer has. All its alerts count as resolved since. */
  last(groupKey: string, integration: IntegrationRef): LastNotification | undefined {
    const entry = this.#find(groupKey, integration)
    return entry && new LastNotification(entry)
  }

  /** Puts the entry that `last` describes back into the log, so that its resolution can be sent like any other. */
  restore(groupKey: string, integration: IntegrationRef): void {
    const entry = this.#find(groupKey, integration)
    if (entry !== undefined) this.#log.restore(entry)
  }

  #find(groupKey: string, integration: IntegrationRef): LogEntry | undefined {
    const entry = this.#entries.isEmpty ? undefined : this.#entries.get(entryKey(groupKey, integration))
    if (entry === undefined || this.#log.get(entry.key) !== undefined) return undefined
    const data = new LastNotification(entry).dataIfOnlyFiring([])
    return data === undefined ? entry : { ...entry, data }
  }
}
