// Records what each integration was last notified of for each group, in memory and on disk. The delivery compares each
// notification with its entry (notification-reason.ts), so nothing is repeated early, even after a restart.

import { type Destination, isIndirect, keyOf, pathOfKey } from '../../model/delivery-path.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { IntegrationRef } from '../../model/integration-name.ts'
import type { DeliveryData } from '../../model/notification.ts'
import { type Duration, hour, type Instant, millisecond, minute, second } from '../../model/time/instant.ts'
import { type Clock, withTimeout } from '../../platform/event-loop/clock.ts'
import { rowSegments } from '../../platform/storage/row-segments.ts'
import type { RowMeter, Storage } from '../../platform/storage/storage.ts'
import { StorageError } from '../../platform/storage/storage-error.ts'
import { type Reloadable, WriteBehindTable } from '../../platform/storage/write-behind-table.ts'
import { expiryOf } from './entry-expiry.ts'
import { ExpiredEntries, type ExpiredEntriesOptions } from './expired-entries.ts'
import { LastNotification } from './last-notification.ts'
import { entryFormat, entryKey, entryVersion, type LogEntry } from './log-entry.ts'

export type { LogEntry } from './log-entry.ts'

/**
 * How long changes by `merge` and `clockStepped` may wait before they are written. All other methods write their
 * changes at once.
 */
const writeDelay: Duration = 100 * millisecond

/** The next notification of a group waits for the entry of the previous one, but not for longer than this. */
const maxWriteTime: Duration = second

/**
 * How long before its expiry a needed entry is retained. The other instances of a cluster do not take over an entry
 * that has expired.
 */
const renewalMargin: Duration = hour

/** A notification that was delivered. */
export interface Delivered {
  readonly groupKey: string
  readonly integration: IntegrationRef
  /** See `LogEntry`. */
  readonly at: Instant
  readonly flushedAt?: Instant
  /** The fingerprints of the alerts that were firing. `resolved` has those of the alerts that were resolved. */
  readonly firing: readonly string[]
  readonly resolved: readonly string[]
  /** Undefined if the entry outlasts repeats: see entry-expiry.ts. */
  readonly repeatInterval: Duration | undefined
  /** Data that the integration needs for its next notification of the group, such as the id of a message. */
  readonly data?: DeliveryData | undefined
}

type MergeListener = (entry: LogEntry, known: LogEntry | undefined) => void

export interface NotificationLogOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly storage: Storage
  /** The maximum time for which an entry is retained. */
  readonly retention: Duration
  /** The name of this instance in its cluster. The other instances receive it with each entry. */
  readonly member?: string | undefined
  readonly meter?: LogMeter | undefined
}

export interface LogMeter extends RowMeter<LogEntry> {
  /** Whether there is room for an entry of another instance that this one does not have. */
  admits(entry: LogEntry): boolean
}

export class NotificationLog implements AsyncDisposable {
  /** See `keepOwed`. */
  expired: ExpiredEntries | undefined
  readonly #clock: Clock
  readonly #bus: EventBus
  readonly #retention: Duration
  readonly #member: string | undefined
  readonly #meter: LogMeter | undefined
  readonly #entries: WriteBehindTable<LogEntry>
  /** The destinations of the entries on indirect paths: by the key of the group, and by that of the entry. */
  readonly #indirect = new Map<string, Map<string, Destination>>()
  readonly #mergeListeners: MergeListener[] = []
  #listener: (key: string) => void = () => undefined
  #isNeeded: (entry: LogEntry) => boolean = () => false

  /** Reads the existing entries from the storage. */
  constructor({ clock, bus, storage, retention, member, meter }: NotificationLogOptions) {
    this.#clock = clock
    this.#bus = bus
    this.#retention = retention
    this.#member = member
    this.#meter = meter
    this.#entries = new WriteBehindTable({
      clock,
      storage,
      name: 'notification_log',
      format: rowSegments(entryFormat),
      delay: writeDelay,
      isNewer: (found, known) => known === undefined || known.at < found.at,
      meter: {
        mustStop: () => meter?.mustStop() === true,
        count: (entry, previous) => {
          if (entry && !previous) this.#index(entry)
          if (previous && !entry) this.#unindex(previous)
          meter?.count(entry, previous)
        },
      },
    })
  }

  /** For a start whose data does not fit into memory. */
  get table(): Reloadable<LogEntry> {
    return this.#entries
  }

  get size(): number {
    return this.#entries.size
  }

  /**
   * Returns the entry for a group and an integration. As in Alertmanager, an expired entry is returned until `gc`
   * deletes it. An entry expires after two repeat intervals. When the group interval is longer than that, the next
   * flush still needs the entry to notice that alerts have resolved.
   */
  find(groupKey: string, integration: IntegrationRef): LogEntry | undefined {
    this.#bus.emit({ type: 'state queried', of: 'notification log', took: 0 })
    return this.#entries.get(entryKey(groupKey, integration))
  }

  /**
   * Returns what the entry for a group and an integration means. Unlike `find`, it does not count as a query in the
   * metrics.
   */
  last(groupKey: string, integration: IntegrationRef): LastNotification | undefined {
    const entry = this.#entries.get(entryKey(groupKey, integration))
    return entry && new LastNotification(entry)
  }

  /** Returns the indirect destinations of a group, a digest or a notice, once for each integration. */
  indirectDestinationsOf(group: string): Iterable<Destination> {
    return this.#indirect.get(group)?.values() ?? []
  }

  /** Whether an integration at a destination has an open incident. Only for an indirect path. */
  isOpen({ path, receiver }: Destination): boolean {
    const groupKey = keyOf(path)
    const entries = Array.from(this.#indirect.get(path.group)?.keys() ?? [], (key) => this.#entries.get(key))
    return entries.some((entry) => entry?.groupKey === groupKey && entry.receiver === receiver && mayBeOpen(entry))
  }

  /** Returns the receivers that may have an open incident: on an indirect path, or on any path. */
  openReceivers(on: 'indirect' | 'all paths'): ReadonlySet<string> {
    const keys = this.#indirect.values().flatMap((destinations) => destinations.keys())
    const entries = on === 'indirect' ? keys.map((key) => this.#entries.get(key)) : Iterator.from(this.entries())
    return new Set(entries.flatMap((entry) => (entry && mayBeOpen(entry) ? [entry.receiver] : [])))
  }

  /**
   * Adds an entry for a delivered notification. Resolves when the entry is on disk. Also resolves when the write fails,
   * because the notification was already sent and the pipeline can continue. The failed write is retried. A disk that
   * stalls is not awaited for long.
   */
  async record(delivered: Delivered): Promise<void> {
    const entry = this.#entryFor(delivered)
    this.#entries.set(entry)
    this.#listener(entry.key)
    if (this.expired?.saved.isEmpty === false) void this.expired.saved.delete(entry.key)
    await withTimeout(maxWriteTime, this.#flush(), this.#clock)
  }

  /**
   * Keeps an entry from expiring although its notification is not repeated. Without it, the group would seem new.
   * Returns true if it was renewed.
   */
  retain(key: string): boolean {
    const entry = this.#entries.get(key)
    const now = this.#clock.now()
    if (entry === undefined || entry.expiresAt > now + this.#retention / 2) return false
    this.#entries.set({ ...entry, expiresAt: now + this.#retention })
    this.#listener(key)
    return true
  }

  /** From now on, an entry moves to `expired` instead of being deleted, if its resolution is still owed. */
  keepOwed(options: ExpiredEntriesOptions): void {
    this.expired = new ExpiredEntries(this.#entries, options)
  }

  /** Deletes an entry before it expires, to free its memory. */
  forget({ key }: LogEntry): void {
    this.#entries.delete(key)
  }

  /** Has `gc` retain the entries for which `isNeeded` returns true. It is asked only about those that expire soon. */
  retainWhile(isNeeded: (entry: LogEntry) => boolean): void {
    this.#isNeeded = isNeeded
  }

  /**
   * Changes an entry. Its time grows by a millisecond, so that the other instances take it over. Resolves like
   * `record`.
   */
  async correct(key: string, changes: Partial<LogEntry>): Promise<void> {
    const entry = this.#entries.get(key)
    if (entry === undefined) return
    this.#entries.set({ ...entry, ...changes, at: entry.at + 1, version: entryVersion(entry) + 1 })
    this.#listener(entry.key)
    await this.#flush()
  }

  /**
   * Adds alerts to the `maybeResolved` of an entry, or removes them. Starts the write, but does not wait for it,
   * because a stalled disk must not delay an attempt. The entry keeps its time, so the other instances see no change.
   */
  setMaybeResolved(key: string, fingerprints: ReadonlySet<string>, isListed: boolean): void {
    const entry = this.#entries.get(key)
    if (entry === undefined) return
    const others = entry.maybeResolved?.filter((each) => !fingerprints.has(each)) ?? []
    const all = isListed ? [...others, ...fingerprints] : others
    this.#entries.set({ ...entry, maybeResolved: all.length > 0 ? all : undefined })
    void this.#flush()
  }

  entries(): Iterable<LogEntry> {
    return this.#entries.values()
  }

  get(key: string): LogEntry | undefined {
    return this.#entries.get(key)
  }

  /** Calls `listener` with the key of each entry that this instance adds or changes. There is one listener. */
  subscribe(listener: (key: string) => void): () => void {
    this.#listener = listener
    return () => this.subscribe(() => undefined)
  }

  /** Calls `listener` with each entry that `merge` adds, and the entry that it replaces. */
  onMerge(listener: MergeListener): void {
    this.#mergeListeners.push(listener)
  }

  /**
   * Adds the entries that another instance of the cluster has sent, except those that are expired or not newer than the
   * known entry. Returns the added entries. They are written to disk a little later. This method follows Alertmanager's
   * nflog/nflog.go (merge).
   */
  merge(received: readonly LogEntry[]): readonly LogEntry[] {
    const now = this.#clock.now()
    for (const entry of received) {
      const known = this.#entries.get(entry.key)
      // The sender has renewed the same entry. This copy must last as long, and so must whatever replaces it.
      if (known && entryVersion(known) === entryVersion(entry) && known.expiresAt < entry.expiresAt)
        this.#entries.set({ ...known, expiresAt: entry.expiresAt })
    }
    const newer = received.filter((entry) => {
      const known = this.#entries.get(entry.key)
      if (entry.expiresAt <= now) return false
      return known === undefined ? this.#meter?.admits(entry) !== false : entryVersion(known) < entryVersion(entry)
    })
    for (const entry of newer) {
      // After a restart, a time far in the future would prevent repeated notifications until then.
      const times = entry.at > now + minute && { at: now, version: entryVersion(entry) }
      const known = this.#entries.get(entry.key)
      const replaced = known && (known.receivedAt ?? known.sender) !== undefined && { replacedFiring: known.firing }
      const received = { ...entry, ...times, ...replaced, receivedAt: now }
      this.#entries.set(received)
      for (const listener of this.#mergeListeners) listener(received, known)
    }
    return newer
  }

  /**
   * Adds entries from Alertmanager's notification log, except where an entry with the same key is as new. Resolves with
   * the number of added entries. Rejects with a StorageError when they cannot be written.
   */
  async importEntries(entries: readonly LogEntry[]): Promise<number> {
    const missing = entries.filter(({ key, at }) => at > (this.#entries.get(key)?.at ?? Number.NEGATIVE_INFINITY))
    for (const entry of missing) this.#entries.set(entry)
    await this.#entries.flush()
    return missing.length
  }

  /**
   * Shifts the times of all entries by `by`, a step of the wall clock, so that no notification is repeated early or
   * late.
   */
  clockStepped(by: Duration): void {
    for (const { flushedAt: _, ...entry } of this.#entries.values()) {
      this.#entries.set({ ...entry, at: entry.at + by, expiresAt: entry.expiresAt + by })
    }
  }

  /** Deletes expired entries, unless they are still needed. Resolves with their number. */
  async gc(): Promise<number> {
    await this.expired?.update(this.#clock.now())
    return this.forgetExpired()
  }

  /**
   * Like `gc`, for an instance that joins a running cluster. The others have saved what is owed. Any other entry that
   * has expired here may have been replaced there, and would cause its resolution to be sent again.
   */
  async forgetExpired(): Promise<number> {
    const now = this.#clock.now()
    let removed = 0
    for (const entry of this.#entries.values()) {
      if (entry.expiresAt > now + renewalMargin) continue
      if (this.#isNeeded(entry)) this.retain(entry.key)
      else if (entry.expiresAt <= now) {
        this.forget(entry)
        removed++
      }
    }
    const error = await this.#flush()
    const took = this.#clock.now() - now
    this.#bus.emit({ type: 'state maintained', of: 'notification log', took, removed, ...(error && { error }) })
    return removed
  }

  /** Writes the changes that are not on disk yet. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#entries[Symbol.asyncDispose]()
  }

  #index({ key, groupKey, receiver }: LogEntry): void {
    const path = pathOfKey(groupKey)
    if (!isIndirect(path)) return
    this.#indirect.getOrInsert(path.group, new Map()).set(key, { path, receiver })
  }

  #unindex({ key, groupKey }: LogEntry): void {
    const { group } = pathOfKey(groupKey)
    const destinations = this.#indirect.get(group)
    if (destinations?.delete(key) && destinations.size === 0) this.#indirect.delete(group)
  }

  /**
   * Writes the changes that are not on disk yet. Resolves with the error message when that fails, and with undefined
   * when it succeeds.
   */
  async #flush(): Promise<string | undefined> {
    try {
      await this.#entries.flush()
      return undefined
    } catch (error) {
      if (error instanceof StorageError) return error.message
      throw error
    }
  }

  #entryFor({ groupKey, integration, at, flushedAt, firing, resolved, repeatInterval, data }: Delivered): LogEntry {
    const { receiver, name, index } = integration
    const key = entryKey(groupKey, integration)
    const previous = this.#entries.get(key)
    const version = previous === undefined ? at : entryVersion(previous) + 1
    return {
      key,
      groupKey,
      receiver,
      integration: name,
      index,
      at,
      ...(flushedAt !== undefined && flushedAt < at && { flushedAt }),
      ...(version > at && { version }),
      expiresAt: expiryOf(
        { at, repeatInterval, isFiring: firing.length > 0, replacesUntil: previous?.expiresAt },
        this.#retention,
      ),
      firing,
      resolved,
      ...(data && { data }),
      ...(this.#member !== undefined && { sender: this.#member }),
    }
  }
}

function mayBeOpen(entry: LogEntry): boolean {
  return new LastNotification(entry).hasOpenIncident
}
