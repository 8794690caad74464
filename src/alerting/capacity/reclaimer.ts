// Frees what Tocsin keeps only as a precaution, when memory is short: resolved alerts that no receiver is waiting for,
// and the log entries and records of alerts that are gone. It also answers the capacity's questions about them.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { directPath, isOutboxKey, keyOf, pathOfKey } from '../../model/delivery-path.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { type Duration, type Instant, minute, second } from '../../model/time/instant.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { Timer } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { RecordRow } from '../../platform/records/record-row.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { groupKeyFor } from '../dispatch/group.ts'
import type { FlushContext } from '../flush/flush-context.ts'
import { LastNotification } from '../notification-log/last-notification.ts'
import { entryKey, type LogEntry } from '../notification-log/log-entry.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'
import { groupLabelsFor, matchRoutes } from '../routing/route.ts'
import { isSmall, levels } from './admission.ts'
import type { Capacity, CapacityClient } from './capacity.ts'
import { concernsKnown, endedAlertOf, isDerived } from './derived-records.ts'

/** Between two sweeps while memory is short. */
const sweepInterval: Duration = 10 * second

/** Resolved alerts that have left a group bring the sweep forward, because their next resend would put them back. */
const minPause: Duration = second

/** A younger log entry or deletion may not have reached the other replicas yet. */
const minRowAge: Duration = minute

interface ReclaimerOptions {
  readonly capacity: Capacity
  readonly notificationLog: NotificationLog
  readonly records: RecordStore
  readonly scheduler: FairScheduler
  readonly context: () => FlushContext
}

/** Has no timer unless memory is short. Must be created when the first configuration is in force. */
export class Reclaimer implements CapacityClient {
  readonly #options: ReclaimerOptions
  /** Reading an entry takes as long as its list of alerts. */
  readonly #read = new WeakMap<LogEntry, LastNotification>()
  #timer: Timer | undefined
  #state: 'idle' | 'waiting' | 'sweeping' | 'stopped' = 'idle'
  /** Whether resolved alerts have left a group since the last sweep began. */
  #hasWork = false
  #sweptAt: Instant = 0
  #rowsSweptAt: Instant = 0

  constructor(options: ReclaimerOptions) {
    this.#options = options
    options.context().bus.on('resolved alerts removed', () => {
      if (this.#hasWork) return
      this.#hasWork = true
      if (this.#state === 'waiting') this.#schedule()
    })
  }

  onShortage(): void {
    if (this.#state === 'idle') this.#schedule()
  }

  stop(): void {
    this.#state = 'stopped'
    this.#timer?.cancel()
  }

  isListed(labels: LabelSet): boolean {
    const { notificationLog, context } = this.#options
    const { config, dispatcher, receivers } = context().generation
    return matchRoutes(config.route, labels).some((route) => {
      const key = dispatcher.findGroup(route, labels)?.key ?? groupKeyFor(route, groupLabelsFor(route, labels))
      const direct = { path: directPath(key), receiver: route.receiver }
      return [direct, ...notificationLog.indirectDestinationsOf(key)].some(({ path, receiver }) =>
        receivers.get(receiver)?.some(({ name, index }) => {
          const entry = notificationLog.get(entryKey(keyOf(path), { receiver, name, index }))
          if (entry === undefined) return false
          const last = this.#read.getOrInsertComputed(entry, () => new LastNotification(entry))
          return last.has('firing') && last.statusOf(labels) === 'firing'
        }),
      )
    })
  }

  needsEntry(entry: LogEntry): boolean {
    const { group } = pathOfKey(entry.groupKey)
    return isOutboxKey(group) ? this.#options.context().deliveries.needsEntry(entry) : this.#hasGroup(group)
  }

  needsRecord(row: RecordRow): boolean {
    const { alerts, escalator } = this.#options.context()
    const ended = endedAlertOf(row)
    if (ended !== undefined && !this.#options.capacity.hasRoomForEnd(alerts.find(ended))) return false
    return concernsKnown(row, (name) => !!alerts.find(name) || escalator.hasGroup(name) || this.#hasGroup(name))
  }

  #hasGroup(key: string): boolean {
    const { generation, closer } = this.#options.context()
    return generation.dispatcher.groupsWithKey(key).length > 0 || closer.withheld.get(key) !== undefined
  }

  #schedule(): void {
    const { clock } = this.#options.context()
    const pause = this.#hasWork ? minPause : sweepInterval
    this.#state = 'waiting'
    this.#timer?.cancel()
    this.#timer = clock.at(Math.min(this.#sweptAt, clock.now()) + pause, () => void this.#run())
  }

  async #run(): Promise<void> {
    const { capacity, context, scheduler } = this.#options
    const { bus, clock } = context()
    this.#state = 'sweeping'
    this.#hasWork = false
    try {
      if (capacity.share > levels.reclaim) await runWithinBudget(this.#sweep(clock.now()), scheduler.startJob())
    } finally {
      if (this.#state === 'sweeping') this.#state = 'idle'
    }
    if (this.#state !== 'idle') return
    this.#sweptAt = clock.now()
    bus.emit({ type: 'problems changed' })
    if (capacity.share > levels.reclaim || capacity.isRefusing) this.#schedule()
    else capacity.refusals.assumeComplete()
  }

  *#sweep(now: Instant): Generator<void, void, void> {
    const { capacity } = this.#options
    yield* this.#releaseAlerts(({ labels }) => {
      const kind = capacity.tally.kindOf(labels)
      return kind !== undefined && !isSmall(kind, capacity.capacity)
    })
    if (Math.abs(now - this.#rowsSweptAt) >= sweepInterval) {
      this.#rowsSweptAt = now
      yield* this.#forgetRows()
    }
    if (capacity.share > levels.crowded) yield* this.#releaseAlerts(() => true)
  }

  *#releaseAlerts(isWanted: (alert: Alert) => boolean): Generator<void, void, void> {
    const { capacity, context } = this.#options
    const { alerts, clock, deliveries, closer } = context()
    const isInGroup = ({ labels }: Alert): boolean =>
      context()
        .generation.dispatcher.groupsOf(labels)
        .some((group) => group.has(labels.fingerprint))
    const now = clock.now()
    const candidates: Alert[] = []
    let seen = 0
    for (const alert of alerts.includingPendingResolves()) {
      if (isResolvedAt(alert, now) && isWanted(alert) && !isInGroup(alert)) candidates.push(alert)
      if (++seen % 64 === 0) yield
    }
    if (candidates.length === 0) return
    // This is read only now, because an alert gets here when it leaves its group.
    const awaited = new Set([...closer.withheld.fingerprints(), ...deliveries.heldFingerprints()])
    for (const alert of candidates) {
      const { fingerprint } = alert.labels
      if (this.#state === 'stopped') return
      if (alerts.find(fingerprint) !== alert || awaited.has(fingerprint) || isInGroup(alert)) continue
      alerts.release(alert)
      capacity.released(alert, now)
      yield
    }
    context().generation.inhibitor.dropResolved(clock.now())
  }

  *#forgetRows(): Generator<void, void, void> {
    const { notificationLog, records, context } = this.#options
    const before = context().clock.now() - minRowAge
    for (const entry of notificationLog.entries()) {
      if (this.#state === 'stopped') return
      if (entry.at < before && !this.needsEntry(entry)) notificationLog.forget(entry)
      yield
    }
    for (const row of records.rows.values()) {
      if (this.#state === 'stopped') return
      const isRecentDeletion = row.json === '' && row.updatedAt >= before
      if (isDerived(row) && !isRecentDeletion && !this.needsRecord(row)) records.forget(row)
      yield
    }
    void records.catchUp()
  }
}
