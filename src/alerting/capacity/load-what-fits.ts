// Brings a server up whose stored alerts do not fit: it had more memory, or routes that cost less. The stores have read
// their rows before the configuration was known, and have stopped when they were full. Now they read them again.

import { isOutboxKey, pathOfKey } from '../../model/delivery-path.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import type { Storage } from '../../platform/storage/storage.ts'
import { ignoreStorageError } from '../../platform/storage/storage-error.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { Config } from '../config/config.ts'
import { groupKeyFor } from '../dispatch/group.ts'
import type { GroupTimers } from '../dispatch/group-timers.ts'
import { Placements } from '../dispatch/placements.ts'
import { recordId } from '../escalation/escalation-records.ts'
import { withOnlyFiring } from '../notification-log/last-notification.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'
import type { Capacity } from './capacity.ts'
import { concernsKnown } from './derived-records.ts'

/** The log entries of notices and digests may take this share of the capacity. */
const maxOutboxShare = 0.01

export interface StoredData {
  readonly clock: Clock
  readonly capacity: Capacity
  readonly storage: Storage
  readonly alerts: AlertStore
  readonly groupTimers: GroupTimers
  readonly notificationLog: NotificationLog
  readonly records: RecordStore
  /** Gives the memory of the rows that were left out back to the system. */
  readonly compactHeap?: (() => void) | undefined
}

/** Removes from memory all that `loadWhatFits` reads again. */
export function unload({
  alerts,
  groupTimers,
  notificationLog,
  records,
  compactHeap,
}: Omit<StoredData, 'clock'>): void {
  for (const table of [alerts.table, groupTimers.table, notificationLog.table, records]) table.unload()
  compactHeap?.()
}

/**
 * Loads the alerts that the capacity admits, with their timers, log entries and records. Keeps the old `alerts.db`, and
 * resolves when a new one is written. Call this before the first groups are opened.
 */
export async function loadWhatFits(config: Config, data: StoredData): Promise<void> {
  const { clock, capacity, storage, alerts, groupTimers, notificationLog, records } = data
  unload(data)
  capacity.restart(config, alerts.includingPendingResolves())

  const now = clock.now()
  alerts.table.reload((alert, previous) => capacity.admit(alert, previous, 'stored', now))
  const names = namesOfGroups(config, alerts)
  groupTimers.table.reload((timer) => {
    if (names.has(timer.name) && timer.groupKey !== undefined) names.add(timer.groupKey)
    return names.has(timer.name) ? timer : undefined
  })
  const limit = capacity.share + maxOutboxShare
  const isLoaded = (fingerprint: string): boolean => alerts.find(fingerprint) !== undefined
  notificationLog.table.reload((entry, previous) => {
    const { group } = pathOfKey(entry.groupKey)
    if (!names.has(group)) return previous || (isOutboxKey(group) && capacity.share < limit) ? entry : undefined
    return withOnlyFiring(entry, isLoaded)
  })
  const written = records.reload((row) => concernsKnown(row, (name) => isLoaded(name) || names.has(name)))

  const reason = `its alerts do not fit into memory, so only ${alerts.size} of them were loaded`
  storage.setAside?.('process crash', reason)
  const rewritten = [alerts, groupTimers, notificationLog].map(({ table }) => table.rewrite().catch(ignoreStorageError))
  await Promise.all([written, ...rewritten])
  data.compactHeap?.()
}

/** Returns the names, the keys and the ids of the groups that the alerts will form. */
function namesOfGroups(config: Config, alerts: AlertStore): Set<string> {
  const placements = new Placements(config.route)
  const names = new Set<string>()
  for (const alert of alerts.all()) {
    for (const { route, labels, name } of placements.of(alert.labels)) {
      if (names.has(name)) continue
      const key = groupKeyFor(route, labels)
      names.add(name).add(key).add(recordId({ route, key, name }))
    }
  }
  return names
}
