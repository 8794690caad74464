// Remembers when a reload has brought back a route or its `group_by`, as a rollback does. The notification log may be
// outdated for such a route: see `RenotifyTriggers.routeRestoredAt`.

import type { Duration, Instant } from '../../model/time/instant.ts'
import type { RecordCollection } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { decoderOf, storedInstant } from '../../platform/records/stored-fields.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'
import { type Route, walkRoutes } from '../routing/route.ts'

interface RestoredRoutesOptions {
  readonly records: RecordStore
  readonly notificationLog: Pick<NotificationLog, 'entries'>
  /** How long the notification log keeps an entry at most. */
  readonly retention: Duration
}

export class RestoredRoutes {
  readonly #options: RestoredRoutesOptions
  /** By `nameOf`. */
  readonly #times: RecordCollection<Instant>

  constructor(options: RestoredRoutesOptions) {
    this.#options = options
    this.#times = options.records.collection({
      name: 'restored routes',
      decode: decoderOf(storedInstant),
    })
  }

  /** Call this at a reload, with the old and the new route tree. */
  reloaded(before: Route, after: Route, now: Instant): void {
    const { notificationLog, retention } = this.#options
    const known = new Set(Array.from(walkRoutes(before), nameOf))
    const added = [...walkRoutes(after)].filter((route) => !known.has(nameOf(route)))
    if (added.length === 0) return
    const notified = new Set(Array.from(notificationLog.entries(), ({ groupKey }) => routeKeyIn(groupKey)))
    for (const route of added)
      if (notified.has(routeKeyIn(`${route.key}:{`)))
        void this.#times.set(nameOf(route), now, { expiresAt: now + retention })
  }

  /** Returns when a reload has brought the route back, or undefined if none has. */
  timeOf(route: Route): Instant | undefined {
    return this.#times.isEmpty ? undefined : this.#times.get(nameOf(route))
  }
}

function nameOf({ key, receiver, groupBy, groupByAll }: Route): string {
  return `${key} -> ${receiver} by ${groupByAll ? '...' : groupBy.toSorted()}`
}

/** Returns the route's part of a group key, up to where the group's labels begin. A new route has no group key yet. */
function routeKeyIn(groupKey: string): string {
  return groupKey.slice(0, groupKey.indexOf('}:{'))
}
