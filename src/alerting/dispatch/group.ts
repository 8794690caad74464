// An aggregation group: the alerts of one route with equal grouping labels, which are notified together.
//
//   first alert          flush 1                 flush 2                 flush 3
//   ├───── group_wait ─────┼──── group_interval ────┼──── group_interval ────┼─ ⋯
//                          ├─ notifying ─┤
//                                        └ delivered: alerts that had resolved by flush 1 leave the group
//
// At a flush, the group takes a snapshot of its alerts, and its owner notifies the receiver. The schedule does not wait
// for the delivery. If the receiver is still down at flush 2, the notification of flush 2 replaces that of flush 1.
// Once a notification is delivered, its resolved alerts leave the group. The group closes when it has no alerts left.
// The next alert opens a new group.

import { type Alert, compareAlerts, isResolvedAt } from '../../model/alert.ts'
import { directPath } from '../../model/delivery-path.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import { type Duration, type Instant, zeroTimestamp } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import type { Route } from '../routing/route.ts'
import { GroupAlerts } from './group-alerts.ts'
import type { GroupTimer } from './group-timers.ts'

/** The dispatcher that has opened or adopted the group. */
export interface GroupOwner {
  /** Returns a promise while this instance catches up with its cluster. Flushes wait, as alerts may be outdated. */
  readonly settling?: (() => Promise<void> | undefined) | undefined
  /** Returns the end of `--dispatch.start-delay`, which moves when the wall clock is set. */
  readonly delayedUntil: () => Instant
  /** Returns the end of `holdAfterFreeze`. */
  readonly heldUntil?: (() => Instant) | undefined
  /** Runs the phases of a flush (flush/flush-phases.ts). Resolves with true if nothing is left to deliver. */
  notify(notification: Notification, group: Group): Promise<boolean>
  /** Called when the `timer` of the group has changed. */
  onTimerChange?(group: Group): void
  /** Called when resolved alerts have left the group, because the receiver was notified or needed no notification. */
  onResolved?(alerts: readonly Alert[], group: Group): void
  /** Called when the group has stopped because its last alert has left. */
  onEmpty(group: Group): void
  /** Called when the group has stopped for any reason. */
  onStop(group: Group): void
}

/** See `Group.release`. */
const noOwner: GroupOwner = { delayedUntil: () => 0, notify: async () => false, onEmpty() {}, onStop() {} }

export interface GroupOptions {
  readonly route: Route
  readonly labels: LabelSet
  readonly name: string
  readonly key: string
  readonly clock: Clock
  readonly owner: GroupOwner
  /**
   * The time at which the first flush is due. If this time is in the past, the first flush happens at once. The
   * following flushes happen as if the first one had been on time.
   */
  readonly firstFlush: Instant
  /** When the group was opened. It does not have to notify of alerts that resolved before then. */
  readonly openedAt: Instant
  /** When a reload brought the route back, if that was before the group was opened. See `RestoredRoutes`. */
  readonly routeRestoredAt?: Instant | undefined
  /** How long the group keeps a resolved alert whose notification cannot be delivered. */
  readonly retention: Duration
  /** The timer that an earlier process saved for this group. */
  readonly timer?: GroupTimer
}

export class Group {
  readonly labels: LabelSet
  /**
   * Identifies the group to receivers. For example: `{}/{team="db"}:{alertname="X"}`. The key consists of the route's
   * key and the group's labels. The group keeps its key when a reload moves it to another route. Keys are not unique,
   * because two routes may have the same matchers.
   */
  readonly key: string
  /** See `GroupOptions`. */
  readonly routeRestoredAt: Instant | undefined
  readonly #clock: Clock
  readonly #retention: Duration
  readonly #alerts: GroupAlerts
  #route: Route
  #name: string
  #hasForeignKey: boolean
  #owner: GroupOwner
  #nextFlush: Instant = 0
  /** There is a single timer, which is set again at each flush. */
  #flushTimer: Timer | undefined
  /** The number of flushes, including those in earlier processes. */
  #flushes: number
  /** The receiver has been notified of all alerts that resolved up to this time. */
  #resolvedNotifiedThrough: Instant
  /** True if the last flush was delivered. */
  #isDelivered: boolean
  /** The number of flushes that are being delivered. There can be several while a receiver is slow or down. */
  #inFlight = 0
  #isStopped = false

  constructor(options: GroupOptions) {
    const { route, labels, name, key, clock, owner, firstFlush, openedAt, retention, timer } = options
    this.labels = labels
    this.key = key
    this.#clock = clock
    this.#retention = retention
    this.#route = route
    this.#name = name
    this.#hasForeignKey = key !== groupKeyFor(route, labels)
    this.#owner = owner
    this.#flushes = timer?.flushes ?? 0
    this.routeRestoredAt = options.routeRestoredAt
    this.#resolvedNotifiedThrough = timer?.resolvedNotifiedThrough ?? openedAt - 1
    this.#isDelivered = timer?.isDelivered ?? true
    this.#alerts = new GroupAlerts(this.#flushes > 0)
    this.#flushAt(firstFlush)
  }

  get route(): Route {
    return this.#route
  }

  /** A unique name for the group. It is the same in every configuration that contains the group's route. */
  get name(): string {
    return this.#name
  }

  get owner(): GroupOwner {
    return this.#owner
  }

  /** The state that is saved so that the group can continue after a restart. */
  get timer(): GroupTimer {
    return {
      nextFlush: this.nextFlush,
      flushes: this.#flushes,
      resolvedNotifiedThrough: this.#resolvedNotifiedThrough,
      isDelivered: this.#isDelivered,
      ...(this.#hasForeignKey && { groupKey: this.key }),
    }
  }

  /** True if the group came from another route and has kept the key of that route. */
  get hasForeignKey(): boolean {
    return this.#hasForeignKey
  }

  get nextFlush(): Instant {
    return this.#nextFlush
  }

  /** The alerts in no particular order, including resolved alerts of which the receiver has not been notified yet. */
  get alerts(): Iterable<Alert> {
    return this.#alerts
  }

  get size(): number {
    return this.#alerts.size
  }

  /** Grows whenever an alert is added or removed. Callers use it to invalidate their caches. */
  get version(): number {
    return this.#alerts.version
  }

  get(fingerprint: Fingerprint): Alert | undefined {
    return this.#alerts.get(fingerprint)
  }

  has(fingerprint: Fingerprint): boolean {
    return this.#alerts.get(fingerprint) !== undefined
  }

  /** True until a flush has included the alert. */
  isUnprocessed(fingerprint: Fingerprint): boolean {
    return this.#alerts.isUnprocessed(fingerprint)
  }

  /** True if the notification comes from the latest flush, and the group has not stopped since. */
  isCurrent(notification: Notification): boolean {
    return !this.#isStopped && notification.flush === this.#flushes
  }

  /** Adds an alert, or replaces its previous version. */
  insert(alert: Alert): void {
    this.#alerts.set(alert)
  }

  /**
   * Adds an alert from before a restart or reload. If the group has not been flushed yet, its first flush happens at
   * `latest` or earlier.
   */
  restore(alert: Alert, latest: Instant): void {
    const { fingerprint } = alert.labels
    if (this.#alerts.get(fingerprint) === alert) return
    this.insert(alert)
    if (this.#flushes === 0) this.bringFlushForward(latest)
    else this.#alerts.markProcessed(fingerprint)
  }

  /** Removes all alerts that are not in `fingerprints`. */
  retain(fingerprints: ReadonlySet<Fingerprint>): void {
    for (const { labels } of [...this.#alerts]) {
      if (!fingerprints.has(labels.fingerprint)) this.#alerts.delete(labels.fingerprint)
    }
  }

  /**
   * Moves the group to a route of another configuration. The next flush keeps its time, or happens earlier if the new
   * route has a shorter interval.
   */
  moveTo(
    route: Route,
    { name, owner, now }: { readonly name: string; readonly owner: GroupOwner; readonly now: Instant },
  ): void {
    this.#route = route
    this.#name = name
    this.#hasForeignKey = this.key !== groupKeyFor(route, this.labels)
    this.#owner = owner
    this.bringFlushForward(now + (this.#flushes === 0 ? route.groupWait : route.groupInterval))
  }

  /** Makes the next flush happen at `latest` or earlier. */
  bringFlushForward(latest: Instant): void {
    if (this.#isStopped || this.#nextFlush <= latest) return
    this.#flushTimer?.cancel()
    this.#flushAt(latest)
    this.#owner.onTimerChange?.(this)
  }

  /** If the last flush was not delivered, notifies the receiver again without waiting for the next flush. */
  resume(now: Instant): void {
    if (this.#isStopped || this.#isDelivered || this.#inFlight > 0) return
    if (this.#postpone((later) => this.resume(later))) return
    void this.#notify(this.#takeSnapshot(now))
  }

  /** Flushes the group at once. The times of the regular flushes do not change. */
  flushNow(): void {
    if (this.#isStopped || this.#postpone(() => this.flushNow())) return
    // The attempt may take a whole group_interval, although the next regular flush comes earlier.
    void this.#notify({ ...this.#takeSnapshot(this.#clock.now()), untilNextFlush: this.#route.groupInterval })
  }

  /** Like `flushNow`, but from a timer, so that calls for thousands of groups do not block the event loop. */
  flushSoon(): void {
    this.#runAt(this.#clock.now(), () => this.flushNow())
  }

  /**
   * Adjusts the group after the wall clock was changed by `by` milliseconds. The alert store has already adjusted the
   * alerts, and `find` returns their new versions.
   */
  clockStepped(by: Duration, find: (fingerprint: Fingerprint) => Alert | undefined): void {
    for (const alert of [...this.#alerts]) this.#alerts.set(find(alert.labels.fingerprint) ?? alert)
    // Timers run on the monotonic clock, so the flush is as far away as before. Only its wall-clock time changes.
    this.#nextFlush += by
    this.#resolvedNotifiedThrough += by
    this.#owner.onTimerChange?.(this)
  }

  /** Stops all flushes and retries. An attempt that is under way is allowed to finish. */
  stop(): void {
    if (this.#isStopped) return
    this.#isStopped = true
    this.#flushTimer?.cancel()
    this.#owner.onStop(this)
  }

  /**
   * Forgets the owner. Call this when a stopped group is no longer needed. A cache may keep an old dispatcher, whose
   * groups the next one has adopted. They would keep that one in memory, its groups the one after it, and so on.
   */
  release(): void {
    this.#owner = noOwner
  }

  #flushAt(at: Instant): void {
    this.#nextFlush = at
    this.#flushTimer = this.#runAt(at, (now) => this.#flush(now))
  }

  #runAt(at: Instant, task: (now: Instant) => void): Timer {
    return this.#clock.at(at, () => task(this.#clock.now()), this.#route.receiver)
  }

  /**
   * Flushes the group, even if the previous flush has not been delivered yet. Alertmanager waits for the previous flush
   * (dispatch/dispatch.go, aggrGroup.run). An integration that hangs therefore delays all others in Alertmanager.
   */
  #flush(now: Instant): void {
    if (this.#isStopped || this.#postpone((later) => this.#flush(later))) return
    const { groupInterval } = this.#route
    // If this flush is late, the following ones still happen on time.
    this.#flushAt(now + groupInterval - ((now - this.#nextFlush) % groupInterval))
    void this.#notify(this.#takeSnapshot(now))
  }

  /** Returns true if `task` has to wait for `#earliestFlush` or `GroupOwner.settling`, and runs it afterwards. */
  #postpone(task: (now: Instant) => void): boolean {
    const clock = this.#clock
    const earliest = this.#earliestFlush(clock.now())
    if (clock.now() < earliest) {
      this.#runAt(earliest, task)
      return true
    }
    const settling = this.#owner.settling?.()
    // Timers share a time budget, so thousands of postponed flushes do not block the event loop.
    void settling?.then(() => this.#runAt(clock.now(), task))
    return settling !== undefined
  }

  /**
   * Returns the end of the hold after a freeze, or else of the start delay. A new group or alert is not held, because
   * it might resolve before anyone is notified.
   */
  #earliestFlush(now: Instant): Instant {
    const heldUntil = this.#owner.heldUntil?.() ?? 0
    const isHeld = now < heldUntil && this.#flushes > 0 && !this.#hasNewAlert(now)
    return isHeld ? heldUntil : this.#owner.delayedUntil()
  }

  #hasNewAlert(now: Instant): boolean {
    return Iterator.from(this.#alerts).some(
      (alert) => this.isUnprocessed(alert.labels.fingerprint) && !isResolvedAt(alert, now),
    )
  }

  async #notify(notification: Notification): Promise<void> {
    this.#isDelivered = false
    this.#owner.onTimerChange?.(this)
    this.#inFlight++
    let isDelivered = false
    try {
      isDelivered = await this.#owner.notify(notification, this)
    } finally {
      this.#inFlight--
    }
    if (this.#isStopped) return
    if (isDelivered) this.#removeResolved(notification)
    else this.#removeUndeliverable(notification)
    if (this.#alerts.size === 0) {
      this.stop()
      this.#owner.onEmpty(this)
      return
    }
    const isLatest = notification.flush === this.#flushes
    if (isLatest) this.#isDelivered = isDelivered
    this.#owner.onTimerChange?.(this)
  }

  #takeSnapshot(now: Instant): Notification {
    this.#alerts.markAllProcessed()
    return snapshotOf(this, now, ++this.#flushes)
  }

  /** Removes the alerts that were resolved in a delivered notification, unless they have been updated since. */
  #removeResolved({ alerts, now }: Notification): void {
    // An alert may still resolve in the millisecond of the flush, so that millisecond does not count as notified. After
    // a restart, an alert may therefore be flushed twice, but the notification log prevents a second message.
    this.#resolvedNotifiedThrough = Math.max(this.#resolvedNotifiedThrough, now - 1)
    const resolved = alerts.filter((alert) => isResolvedAt(alert, now))
    if (resolved.length === 0) return
    for (const alert of resolved) this.#removeUnlessUpdated(alert)
    this.#owner.onResolved?.(resolved, this)
  }

  /**
   * Removes the alerts that resolved longer ago than the retention. Otherwise, the alerts of a receiver that never
   * recovers would fill the memory.
   */
  #removeUndeliverable({ alerts, now }: Notification): void {
    for (const alert of alerts) {
      const resolvedAt = Math.max(alert.endsAt.at, alert.updatedAt.at)
      if (isResolvedAt(alert, now) && resolvedAt < now - this.#retention) this.#removeUnlessUpdated(alert)
    }
  }

  #removeUnlessUpdated(alert: Alert): void {
    const { fingerprint } = alert.labels
    if (this.#alerts.get(fingerprint) === alert) this.#alerts.delete(fingerprint)
  }
}

/** The properties of a group that `snapshotOf` uses. Callers can also describe a group that is not open. */
export type GroupState = Pick<Group, 'route' | 'key' | 'labels' | 'alerts'> & { readonly nextFlush?: Instant }

/**
 * Returns the notification of a group at `now`.
 * @param flush the number of the flush, or 0 if the snapshot is not taken for a flush
 */
export function snapshotOf(group: GroupState, now: Instant, flush = 0): Notification {
  const { route, key: groupKey, labels: groupLabels, alerts, nextFlush = now } = group
  const snapshot: Alert[] = []
  for (const alert of alerts) {
    // An alert that is firing at `now` is sent as firing, even if it resolves before the notification is delivered.
    snapshot.push(isResolvedAt(alert, now) ? alert : { ...alert, endsAt: zeroTimestamp })
  }
  if (snapshot.length > 1) snapshot.sort(compareAlerts)
  return {
    groupKey,
    groupLabels,
    path: directPath(groupKey),
    now,
    untilNextFlush: nextFlush - now,
    flush,
    routeId: route.id,
    routeLabels: route.labels,
    receiver: route.receiver,
    repeatInterval: route.repeatInterval,
    notifyResolvedWhenMuted: route.notifyResolvedWhenMuted,
    muteTimeIntervals: route.muteTimeIntervals,
    activeTimeIntervals: route.activeTimeIntervals,
    alerts: snapshot,
  }
}

/** Returns the key of a group of this route. Follows Alertmanager's dispatch/dispatch.go (aggrGroup.GroupKey). */
export function groupKeyFor(route: Route, labels: LabelSet): string {
  return `${route.key}:${labels}`
}
