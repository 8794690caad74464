// Keeps the resolved alerts that have left their group although an integration still has them as firing. They wait in a
// `Group` of their own, which the dispatcher does not know. So they cannot cause a message about an alert that fires,
// and the next alert opens a new group with its own timer. The alert store keeps them on disk.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { slowAfter } from '../../model/longest-waits.ts'
import type { Notification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import { withTimeout } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { RecordCollection } from '../../platform/records/record-collection.ts'
import { alertSegments } from '../alerts/alert-segments.ts'
import type { DeliverySources } from '../delivery/delivery-sources.ts'
import { Group, type GroupOwner, groupKeyFor } from '../dispatch/group.ts'
import { LastNotification } from '../notification-log/last-notification.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import { closingTime } from '../pipeline/resolved-when-muted.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import type { IncidentSources, LeftOpen, OpenIncidents } from './open-incidents.ts'

/** How many of a group's alerts are shared. One is enough to close an incident. */
const maxShared = 500

export interface WithheldSources extends IncidentSources, Omit<DeliverySources, 'currentState' | 'externalURL'> {
  readonly scheduler: FairScheduler
}

interface Closer {
  readonly incidents: OpenIncidents
  close(incidents: readonly LeftOpen[], group: Group, flush: Notification): Promise<boolean>
  release(group: Group): void
}

type GroupIdentity = Pick<Group, 'route' | 'key' | 'labels'>

/** The copy of a group that the other replicas get, so that one with an empty disk can still close its incidents. */
type SharedGroup = Pick<Group, 'labels'> & { readonly alerts: readonly Alert[] }

export class WithheldAlerts {
  readonly #sources: WithheldSources
  readonly #closer: Closer
  readonly #owner: GroupOwner
  /** All by the key of the group. */
  readonly #groups = new Map<string, Group>()
  /** Until when the resolutions are tried. They are not while the group that they have left is open. */
  readonly #closingUntil = new Map<string, Instant>()
  /** Those that have come from the disk or from another replica. */
  readonly #resumed = new WeakSet<Group>()
  readonly #shared: RecordCollection<SharedGroup>
  #isStopped = false

  constructor(sources: WithheldSources, closer: Closer) {
    const { records, retention, startAt } = sources
    const segments = alertSegments()
    this.#sources = sources
    this.#closer = closer
    this.#shared = records.collection<SharedGroup>({
      name: 'withheld alerts',
      tombstoneAge: retention,
      encode: ({ labels, alerts: rows }) => [labels, segments.encode({ rows, patches: [], deleted: [] })],
      decode: (json) => {
        const [labels, alerts] = json as [Record<string, string>, unknown] // If it is not, this function throws.
        return { labels: LabelSet.fromRecord(labels), alerts: segments.decode(alerts)?.rows ?? [] }
      },
    })
    sources.notificationLog.keepOwed({ ...sources, isOwed: (entry) => this.#isOwed(entry) })
    this.#owner = {
      delayedUntil: startAt,
      notify: (flush, group) => this.#flush(flush, group),
      onStop: closer.release,
      onEmpty: ({ key }) => {
        this.#groups.delete(key)
        this.#closingUntil.delete(key)
        void this.#shared.delete(key)
      },
    }
  }

  /** Call this when resolved alerts leave a group. Keeps those whose resolution an integration lacks. */
  keep(alerts: readonly Alert[], { route, key, labels }: GroupIdentity): void {
    const incidents = this.#closer.incidents.leftOpen({ key, labels, alerts }, this.#sources.clock.now(), [route])
    this.#add(lackedIn(incidents), { route, key, labels })
  }

  /** Begins to send the resolutions of the alerts that have left the groups with this key. */
  close(key: string): void {
    const { clock, retention } = this.#sources
    if (this.#groups.has(key)) this.#closingUntil.set(key, clock.now() + retention)
    this.#groups.get(key)?.bringFlushForward(clock.now())
  }

  /** Call this at a start, once the groups are open. Continues with the alerts that the last process has kept. */
  start(): void {
    this.#resumeFromDisk()
    for (const [key, shared] of this.#shared.entries()) this.#resume(key, shared)
    this.#shared.subscribe(({ key, value, isReplicated }) => isReplicated && value && this.#resume(key, value))
  }

  /** Do not inline this: the listener in `start` would then keep `dispatcher` in memory after a reload. */
  #resumeFromDisk(): void {
    const { alerts, clock, current, notificationLog } = this.#sources
    const { config, dispatcher } = current()
    const resolved = Iterator.from(alerts.includingPendingResolves()).filter((each) => isResolvedAt(each, clock.now()))
    const outside = resolved.flatMap((alert) =>
      matchRoutes(config.route, alert.labels).flatMap((route) => {
        const labels = groupLabelsFor(route, alert.labels)
        const group = dispatcher.findGroup(route, labels)
        return group?.has(alert.labels.fingerprint)
          ? []
          : { alert, labels, key: group?.key ?? groupKeyFor(route, labels) }
      }),
    )
    // A group keeps its key when a reload edits its route's matchers. Once it has closed, only its labels still match.
    const byLabels = Map.groupBy(outside, ({ key }) => labelsIn(key))
    for (const entry of [...notificationLog.entries(), ...(notificationLog.expired?.saved.values() ?? [])]) {
      const last = new LastNotification(entry)
      const { group: key } = last.path
      const similar = (last.hasOpenIncident && byLabels.get(labelsIn(key))) || []
      const found = dispatcher.groupsWithKey(key).length > 0 ? similar.filter((each) => each.key === key) : similar
      if (found[0]) this.#resume(key, { ...found[0], alerts: last.stillOpenAmong(found.map(({ alert }) => alert)) })
    }
  }

  /** Returns the group of the alerts that have left the groups with this key. */
  get(key: string): Pick<Group, 'alerts'> | undefined {
    return this.#groups.get(key)
  }

  /** The alerts that must stay on disk. */
  fingerprints(): Iterable<string> {
    return this.#groups.values().flatMap(({ alerts }) => fingerprintsOf([...alerts]))
  }

  /** Stops retrying. */
  stop(): void {
    this.#isStopped = true
    for (const group of this.#groups.values()) group.stop()
  }

  #add(alerts: readonly Alert[], { route, key, labels }: GroupIdentity, { isResumed = false } = {}): void {
    if (alerts.length === 0 || this.#isStopped) return
    const { clock } = this.#sources
    const now = clock.now()
    const times = { firstFlush: now, openedAt: now, retention: Number.POSITIVE_INFINITY }
    const group =
      this.#groups.get(key) ?? new Group({ route, key, labels, name: key, clock, owner: this.#owner, ...times })
    if (isResumed && !this.#groups.has(key)) this.#resumed.add(group)
    this.#groups.set(key, group)
    for (const alert of alerts) group.insert(alert)
    group.bringFlushForward(now)
  }

  #resume(key: string, { labels, alerts: all }: SharedGroup): void {
    const { alerts, current } = this.#sources
    const unknown = all.filter((alert) => !this.#groups.get(key)?.has(alert.labels.fingerprint))
    if (unknown.length === 0) return
    alerts.replace(unknown.filter((alert) => !alerts.find(alert.labels.fingerprint)))
    this.#add(unknown, { route: current().config.route, key, labels }, { isResumed: true })
    this.close(key)
  }

  /** Resolves with true if the alerts are no longer needed. */
  async #flush(flush: Notification, group: Group): Promise<boolean> {
    const { alerts, clock, current, deliveries } = this.#sources
    const { key, labels } = group
    await deliveries.currentState.prepare(flush.alerts)
    if (!group.isCurrent(flush)) return false
    const now = clock.now()
    const stored = Array.from(group.alerts, (alert) => alerts.find(alert.labels.fingerprint) ?? alert)
    const resolved = stored.filter((alert) => isResolvedAt(alert, now))
    const incidents = this.#closer.incidents.leftOpen({ key, labels, alerts: resolved }, now)
    const lacked = lackedIn(incidents)
    group.retain(fingerprintsOf(lacked))
    group.moveTo(incidents[0]?.routes[0] ?? group.route, { name: key, owner: this.#owner, now })
    // A replica that has started after an edit of the matchers has the group's other alerts under another key.
    const isOther = (route: Route) => (current().dispatcher.findGroup(route, labels)?.key ?? key) !== key
    const isMoved = this.#resumed.has(group) && incidents.some(({ routes }) => routes.some(isOther))
    if (isMoved) this.#closingUntil.set(key, now + this.#sources.retention)
    const isClosing = !isMoved && now <= (this.#closingUntil.get(key) ?? 0)
    const closed = this.#closer.close(isClosing ? incidents : [], group, flush)
    const isDone = closed.then((isClosed) => {
      if (isMoved || !isClosed || !group.isCurrent(flush) || group.nextFlush <= clock.now()) return false
      this.#closingUntil.delete(key)
      this.#closer.release(group)
      return current().dispatcher.groupsWithKey(key).length === 0
    })
    // Most incidents are closed at once, and need no record.
    const isOver = await Promise.race([isDone, withTimeout(slowAfter, isDone, clock)])
    const shared = isOver || !group.isCurrent(flush) ? [] : lacked.slice(0, maxShared)
    if (!fingerprintsOf(shared).isSubsetOf(fingerprintsOf(this.#shared.get(key)?.alerts ?? [])))
      void this.#shared.set(key, { labels, alerts: shared })
    return isDone
  }

  /** Entries on other paths need not be kept while their group is open, because the log renews them then. */
  #isOwed({ groupKey, receiver, integration: name, index }: LogEntry): boolean | undefined {
    const { current, deliveries, turns } = this.#sources
    if (turns.settling?.() !== undefined) return undefined
    if (!deliveries.loops.sendsResolved({ receiver, name, index })) return false
    const closes = ({ route }: Group) => route.receiver === receiver && closingTime(route) === 'after the group'
    return this.#closingUntil.has(groupKey) || current().dispatcher.groupsWithKey(groupKey).some(closes)
  }
}

function fingerprintsOf(alerts: readonly Alert[]): ReadonlySet<string> {
  return new Set(alerts.map(({ labels }) => labels.fingerprint))
}

function lackedIn(incidents: readonly LeftOpen[]): readonly Alert[] {
  return [...new Set(incidents.flatMap(({ notification }) => notification.alerts))]
}

/** Returns the end of a group's key, which has its labels. */
function labelsIn(key: string): string {
  return key.slice(key.lastIndexOf('}:{'), key.lastIndexOf('}'))
}
