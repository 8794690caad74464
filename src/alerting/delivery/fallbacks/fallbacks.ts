// Passes notifications on to the delivery loops. If a notification is not delivered in time, also sends it to the
// receiver's fallback. It does not matter whether an integration fails, refuses or hangs, or which instance of the
// cluster has made the attempts. The receiver itself is retried as usual, so it takes over again as soon as it works.

import * as v from 'valibot'
import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import { type Destination, fallbackFor, idOf, isFromOutbox, keyOf, toFallbackOf } from '../../../model/delivery-path.ts'
import type { Fallback } from '../../../model/delivery-policy.ts'
import { addressedTo, firingIn, type Notification } from '../../../model/notification.ts'
import { type Duration, hour, type Instant, second } from '../../../model/time/instant.ts'
import type { Timer } from '../../../platform/event-loop/clock.ts'
import type { RecordCollection } from '../../../platform/records/record-collection.ts'
import { decoderOf } from '../../../platform/records/stored-fields.ts'
import type { DeliveryLayer, GroupHandle } from '../delivery-layer.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import type { DeliveryStatuses } from '../delivery-status.ts'
import type { QueuedNotices } from '../outbox/queued-notices.ts'
import { sendResolutions } from '../pending-resolutions.ts'
import { prepareWithGroup, recheckNotification } from '../recheck-notification.ts'
import type { DeliveryLoops, Recipient } from '../retries/delivery-loops.ts'
import { isNeedlessDigest, withoutKnownAlerts } from './fallback-digest.ts'
import { withFallbackMarks } from './fallback-notification.ts'
import { type EpisodeStart, episodeStarts, episodeStartsAfterFallback } from './new-episodes.ts'

/**
 * How long a receiver gets to accept a notification even while its fallback stands in, because the receiver may have
 * recovered.
 */
const gracePeriod: Duration = 10 * second

/** If alerts resolve before a receiver has accepted them, it counts as failing for this long, or until a success. */
const failureMemory: Duration = hour

export interface FallbacksOptions extends DeliverySources {
  readonly loops: DeliveryLoops
  readonly statuses: DeliveryStatuses
  readonly queue: Pick<QueuedNotices, 'get' | 'digestsOf'>
}

/** A notification as it goes to its receiver or to a fallback, and the state of the integrations there. */
export interface DestinationStatus {
  readonly notification: Notification
  /** For a fallback that is about to be notified: when that happens at the latest, unless the receiver recovers. */
  readonly dueAt: Instant | undefined
  readonly targets: readonly Recipient[]
  /** True for a fallback that was notified of the group, and that a reload or a handover has replaced since. */
  readonly isRetired: boolean
}

/** The fallback of a receiver. In place of a rota, it names the member that is on call. */
export interface CurrentFallback extends Fallback {
  readonly isMember: boolean
}

/** The latest notification of a group, kept until the receiver has accepted it. */
interface Undelivered {
  notification: Notification
  /**
   * The time from which `fallback_after` counts: normally the flush of the first undelivered notification, or earlier
   * if the receiver was already failing.
   */
  since: Instant
  /** Whether any undelivered notification before `notification` had firing alerts. */
  wasFiring: boolean
  timer: Timer | undefined
  /**
   * The time at which the timer fires. If `#notifyFallback` found nothing to send, this is the expected time of the
   * check after the next flush.
   */
  checkAt: Instant
}

/** The time during which a fallback stands in for at least one group. */
interface Outage {
  readonly since: Instant
  readonly fallback: string
  readonly groups: Set<GroupHandle>
}

export class Fallbacks implements DeliveryLayer {
  readonly #options: FallbacksOptions
  readonly #undelivered = new Map<GroupHandle, Undelivered>()
  /** `Undelivered.since` by `outageKey`, saved at the first check, so that restarts do not postpone a fallback. */
  readonly #saved: RecordCollection<Instant>
  /**
   * Since when each receiver has been failing. With `fallback_after: 5m`, `DiskFull` fires undelivered from 10:00 to
   * 10:03, and again from 10:04. This time is kept in between, so the fallback is notified at 10:05, and not never.
   */
  readonly #failingSince: RecordCollection<Instant>
  /**
   * For each group, the handle under which it is delivered to the fallback. If the fallback has a fallback too, that
   * handle is also a key of this map.
   */
  readonly #redirected = new Map<GroupHandle, { readonly groupKey: string }>()
  readonly #outages = new Map<string, Outage>()
  /** By receiver. */
  #fallbacks: ReadonlyMap<string, CurrentFallback> = new Map()

  constructor(options: FallbacksOptions) {
    this.#options = options
    const decode = decoderOf(v.number())
    this.#saved = options.records.collection({ name: 'undelivered', decode })
    this.#failingSince = options.records.collection({ name: 'failing receivers', decode })
    options.clock.onStep((by) => {
      for (const undelivered of this.#undelivered.values()) undelivered.since += by
    })
  }

  /** Replaces the fallbacks, by receiver, after a reload or a handover. */
  configure(fallbacks: ReadonlyMap<string, CurrentFallback>): void {
    const previous = this.#fallbacks
    this.#fallbacks = fallbacks
    for (const [group, { notification, since }] of [...this.#undelivered]) {
      const fallback = this.#fallbackOf(notification)
      if (
        this.#fallbacks.get(notification.receiver)?.receiver === previous.get(notification.receiver)?.receiver ||
        !this.#undelivered.has(group)
      )
        continue
      this.#releaseFallback(group)
      if (fallback !== undefined) this.#watch(notification, group, fallback).since = since
    }
  }

  notify(notification: Notification, group: GroupHandle): Promise<boolean> {
    const fallback = this.#fallbackOf(notification)
    const accepted = this.#options.loops.notify(notification, group)
    const redirected = this.#redirected.get(group)
    // Outside an outage, only resolutions wait for the fallback. They are dropped, because an alert may fire again.
    // `#sendResolved` sends those anew that are still true.
    if (redirected && !this.#outages.get(notification.receiver)?.groups.has(group)) this.drop(redirected)
    if (fallback === undefined) return accepted
    this.#watch(notification, group, fallback)
    return accepted.then((isDelivered) => isDelivered && this.#delivered(notification, group))
  }

  /** Returns where a notification goes if all receivers fail: to its own, then to the fallback of that, and so on. */
  chainOf(destination: Destination): readonly Destination[] {
    const next = this.#toFallback(destination)
    return next === undefined ? [destination] : [destination, ...this.chainOf(next)]
  }

  /** Returns the integrations of the notification's receiver, without its fallbacks. See `destinationsOf`. */
  targetsOf(notification: Notification, group?: GroupHandle, failed?: DestinationStatus): readonly Recipient[] {
    const { loops, statuses } = this.#options
    const hop = notification.path.fallbacks.at(-1)
    const before = failed && hop && { ...hop, statuses: failed.targets.map(({ deliveryStatusOf }) => deliveryStatusOf) }
    return loops.targetsOf(notification, group).map((target) => {
      const own = statuses.of(notification.groupKey, target.integration)
      return { ...target, deliveryStatusOf: before ? statuses.atFallback(own, target.integration, before) : own }
    })
  }

  /**
   * Returns the notification's receiver, followed by its fallback, the fallback of that, and so on.
   * @param group if it is given, the result also says which attempts are under way, and when a fallback is due
   * @param failed only for the recursion: the receiver for which this receiver is a fallback
   */
  destinationsOf(
    notification: Notification,
    group?: GroupHandle,
    failed?: DestinationStatus,
  ): readonly DestinationStatus[] {
    const { receiver } = notification
    const own = {
      notification,
      targets: this.targetsOf(notification, group, failed),
      dueAt: undefined,
      isRetired: false,
    }
    const behind = (destination: Destination) =>
      this.destinationsOf(addressedTo(notification, destination), group && this.#redirected.get(group), own)
    const next = this.#toFallback(notification)
    const [fallback, ...further] = next ? behind(next) : []
    const retired = this.#retiredFallbacks(notification, next)
      .flatMap(behind)
      .map((each) => ({ ...each, isRetired: true }))
    if (fallback === undefined) return [own, ...retired]
    const undelivered =
      group && !this.#outages.get(receiver)?.groups.has(group) ? this.#undelivered.get(group) : undefined
    // After a restart, the fallback may have got everything already. It then has no `dueAt`.
    const after =
      undelivered && this.#isNeeded(fallback.notification) ? this.#fallbackOf(notification)?.after : undefined
    const dueAt =
      undelivered && after !== undefined ? Math.max(undelivered.since + after, undelivered.checkAt) : undefined
    return [own, { ...fallback, dueAt }, ...further, ...retired]
  }

  /** Finds the alerts that have fired again while the receiver or its fallback was down: see new-episodes.ts. */
  episodeStartsOf(notification: Notification): readonly EpisodeStart[] {
    const { path, receiver } = notification
    const failed = fallbackFor(path)
    if (failed === undefined) {
      // Each flush asks, and most groups have never been sent to a fallback.
      const [indirect] = this.#fallbacks.has(receiver)
        ? this.#options.notificationLog.indirectDestinationsOf(path.group)
        : []
      return indirect ? this.standInsFor(notification).map(episodeStartsAfterFallback) : []
    }
    const own = addressedTo(notification, { path: { ...path, fallbacks: [] }, receiver: failed })
    return this.#options.loops.targetsOf(own, undefined).map(({ last }) => episodeStarts(last))
  }

  /** Returns the integrations of all fallbacks of a notification's receiver. */
  standInsFor(notification: Notification): readonly Recipient[] {
    return this.destinationsOf(notification)
      .slice(1)
      .flatMap(({ targets }) => targets)
  }

  drop(group: GroupHandle): void {
    this.#options.loops.drop(group)
    this.#dropFallback(group)
  }

  release(group: GroupHandle): void {
    this.#options.loops.release(group)
    this.#releaseFallback(group)
  }

  /** Returns the time since which the receiver's fallback has been standing in. Undefined if no fallback stands in. */
  standsInSince(receiver: string): Instant | undefined {
    return this.#outages.get(receiver)?.since
  }

  /**
   * Call this at shutdown, before the groups are released. Releasing them would otherwise delete the saved times that
   * the next process needs to continue the outages.
   */
  stop(): void {
    for (const { timer } of this.#undelivered.values()) timer?.cancel()
    this.#undelivered.clear()
  }

  /** If `day-shift` has a rota as its fallback, and is on call there itself, that fallback is skipped. */
  #fallbackOf({ receiver, path }: Destination): CurrentFallback | undefined {
    const fallback = this.#fallbacks.get(receiver)
    const isCircle =
      fallback?.receiver === receiver || path.fallbacks.some(({ failed }) => failed === fallback?.receiver)
    return isCircle ? undefined : fallback
  }

  /** Before version 0.5, keys did not name a rota's member. An incident from then keeps its key. */
  #toFallback(destination: Destination): Destination | undefined {
    const { receiver, isMember } = this.#fallbackOf(destination) ?? {}
    if (receiver === undefined) return undefined
    const plain = { path: toFallbackOf(destination.path, destination.receiver), receiver }
    return !isMember || this.#options.notificationLog.isOpen(plain)
      ? plain
      : { path: toFallbackOf(destination.path, destination.receiver, receiver), receiver }
  }

  /** Returns the fallbacks that have got this group from this receiver, and have been replaced since. */
  #retiredFallbacks(
    { path, groupKey, receiver }: Notification,
    current: Destination | undefined,
  ): readonly Destination[] {
    const depth = path.fallbacks.length
    const retired = new Map<string, Destination>()
    for (const { path: known, receiver: last } of this.#options.notificationLog.indirectDestinationsOf(path.group)) {
      const { fallbacks } = known
      if (
        fallbacks[depth]?.failed !== receiver ||
        keyOf({ ...known, fallbacks: fallbacks.slice(0, depth) }) !== groupKey
      )
        continue
      const destination = {
        path: { ...path, fallbacks: fallbacks.slice(0, depth + 1) },
        receiver: fallbacks[depth + 1]?.failed ?? last,
      }
      retired.set(idOf(destination), destination)
    }
    if (current !== undefined) retired.delete(idOf(current))
    return [...retired.values()]
  }

  #watch(notification: Notification, group: GroupHandle, { after }: Fallback): Undelivered {
    const { clock } = this.#options
    const now = clock.now()
    const undelivered = this.#undelivered.getOrInsertComputed(group, () => ({
      notification,
      since: Math.min(
        now,
        this.#saved.get(outageKey(notification)) ?? now,
        this.#failingSince.get(notification.receiver) ?? now,
      ),
      wasFiring: false,
      timer: undefined,
      checkAt: now,
    }))
    if (undelivered.notification !== notification) {
      const before = firingIn(undelivered.notification)
      undelivered.wasFiring ||= before.size > 0
      if (!before.isSubsetOf(firingIn(notification))) this.#stopRetries(group)
    }
    undelivered.notification = notification
    if (undelivered.timer === undefined) this.#checkAt(now + Math.min(gracePeriod, after), undelivered, group)
    return undelivered
  }

  /** An alert no longer fires. Drops the retries to the fallbacks, which still have it as firing. */
  #stopRetries(group: GroupHandle): void {
    for (let handle = this.#redirected.get(group); handle; handle = this.#redirected.get(handle))
      this.#options.loops.drop(handle)
  }

  #checkAt(time: Instant, undelivered: Undelivered, group: GroupHandle): void {
    undelivered.checkAt = time
    const { receiver } = undelivered.notification
    undelivered.timer = this.#options.clock.at(time, () => this.#check(undelivered, group), receiver)
  }

  #check(undelivered: Undelivered, group: GroupHandle): void {
    const { clock } = this.#options
    const { notification, since } = undelivered
    const fallback = this.#fallbackOf(notification)
    undelivered.timer = undefined
    if (fallback === undefined) return
    // Another instance, or a person who has sent the dead letter again, may have delivered the notification.
    if (!this.#isNeeded(notification)) {
      this.#updateFailingSince(notification, undelivered)
      this.#dropFallback(group)
      // Sends the fallback its resolutions now, because the receiver's own loop may back off for another minute.
      void this.#sendResolved(notification, group)
      return
    }
    const now = clock.now()
    const key = outageKey(notification)
    if (this.#saved.get(key) === undefined) void this.#saved.set(key, since, { expiresAt: now + fallback.after + hour })
    const dueAt = since + fallback.after
    if (now >= dueAt || this.#outages.has(notification.receiver))
      void this.#notifyFallback(undelivered, group, fallback)
    else this.#checkAt(Math.min(dueAt, now + gracePeriod), undelivered, group)
  }

  #isNeeded(notification: Notification): boolean {
    const { loops } = this.#options
    return (
      !isNeedlessDigest(notification, this.#options) &&
      loops
        .targetsOf(notification, undefined)
        // A dead letter that a person has sent since the flush had a newer state, so that integration needs nothing.
        .filter(({ last }) => last === undefined || last.receivedAt !== undefined || last.flushedAt <= notification.now)
        .some((target) => loops.updateFor(notification, target)?.alerts.length)
    )
  }

  #dropFallback(group: GroupHandle): void {
    this.#unwatch(group)
    const redirected = this.#redirected.get(group)
    if (redirected !== undefined) this.drop(redirected)
  }

  async #notifyFallback(undelivered: Undelivered, group: GroupHandle, fallback: Fallback): Promise<void> {
    const { clock, bus, currentState } = this.#options
    const preparing = prepareWithGroup(undelivered.notification, currentState)
    if (preparing !== undefined) await preparing
    if (this.#undelivered.get(group) !== undelivered) return
    const notification = withoutEarlierResolutions(
      recheckNotification(undelivered.notification, currentState, clock.now()),
      undelivered.notification,
    )
    const destination = this.#toFallback(notification)
    if (destination === undefined || !this.#isNeeded(notification)) {
      undelivered.checkAt = undelivered.notification.now + notification.untilNextFlush + gracePeriod
      return
    }
    const { receiver } = notification
    const outage = this.#outages.getOrInsertComputed(receiver, () => ({
      since: clock.now(),
      fallback: fallback.receiver,
      groups: new Set(),
    }))
    bus.assert(outage.fallback === fallback.receiver, 'an outage ends when a reload names another fallback')
    if (outage.groups.size === 0) bus.emit({ type: 'fallback started', receiver, fallback: fallback.receiver })
    outage.groups.add(group)
    const sources = { ...this.#options, isUndelivered: (digest: GroupHandle) => this.#undelivered.has(digest) }
    const next = addressedTo(withoutKnownAlerts(notification, destination, sources), destination)
    // `renotify` is worked out again for the fallback, which may have been notified since.
    const amended = currentState.withDeliveryHints(withFallbackMarks({ ...next, renotify: undefined }))
    if (next.alerts.length > 0) void this.notify(amended, this.#handleFor(next, group))
  }

  /**
   * Called when the receiver needs nothing more of a notification. Sends the fallback its resolutions, and resolves
   * with true if none is left to send.
   */
  async #delivered(notification: Notification, group: GroupHandle): Promise<boolean> {
    const undelivered = this.#undelivered.get(group)
    if (undelivered !== undefined) this.#updateFailingSince(notification, undelivered)
    if (undelivered?.notification === notification) this.drop(group)
    // The receiver has accepted an earlier flush, so it is only slow. `fallback_after` counts from now again.
    else if (undelivered !== undefined) undelivered.since = this.#options.clock.now()
    return this.#sendResolved(notification, group)
  }

  /** Records whether the receiver is failing. It has recovered only if it has accepted a message. */
  #updateFailingSince(notification: Notification, { since, wasFiring }: Undelivered): void {
    const { receiver } = notification
    const known = this.#failingSince.get(receiver)
    const hasResolved = wasFiring && firingIn(notification).size === 0
    if (known === undefined && !hasResolved) return
    const first = known ?? since
    const hasAccepted = this.#options.loops
      .targetsOf(notification, undefined)
      .every(
        ({ last, sendResolved }) =>
          last !== undefined && last.at >= first && !last.hold && (sendResolved || last.has('firing')),
      )
    if (hasAccepted) void this.#failingSince.delete(receiver)
    else if (hasResolved)
      void this.#failingSince.set(receiver, first, { expiresAt: this.#options.clock.now() + failureMemory })
  }

  /**
   * Sends each fallback in the chain the resolutions of the alerts that it has as firing. True if none is left to send.
   */
  async #sendResolved(flushed: Notification, group: GroupHandle): Promise<boolean> {
    const { currentState, clock } = this.#options
    // `OpenDigests` sends the resolutions of a digest, because it knows which of its alerts a fallback has got.
    if (isFromOutbox(flushed.path) || !flushed.alerts.some((alert) => isResolvedAt(alert, flushed.now))) return true
    const destination = this.#toFallback(flushed)
    if (destination === undefined) return true
    await prepareWithGroup(flushed, currentState)
    const next = addressedTo(recheckNotification(flushed, currentState, clock.now()), destination)
    // db-1 has resolved while db-2 fires under a silence. Nothing is sent yet, so the group must keep db-1.
    if (flushed.notifyResolvedWhenMuted && next.alerts.length === 0) return false
    const handle = this.#handleFor(next, group)
    const results = [...sendResolutions(next, handle, this.#options), this.#sendResolved(next, handle)]
    return (await Promise.all(results)).every(Boolean)
  }

  #handleFor({ groupKey }: Notification, group: GroupHandle): GroupHandle {
    const known = this.#redirected.get(group)
    if (known?.groupKey === groupKey) return known
    // Another member of the fallback's rota has come on call.
    this.#releaseRedirected(group)
    const handle = { groupKey }
    this.#redirected.set(group, handle)
    return handle
  }

  #releaseFallback(group: GroupHandle): void {
    this.#unwatch(group)
    this.#releaseRedirected(group)
  }

  #releaseRedirected(group: GroupHandle): void {
    const redirected = this.#redirected.get(group)
    if (redirected === undefined) return
    this.#redirected.delete(group)
    this.release(redirected)
    this.#options.bus.emit({ type: 'deliveries ended', groupKey: redirected.groupKey })
  }

  #unwatch(group: GroupHandle): void {
    const undelivered = this.#undelivered.get(group)
    if (undelivered === undefined) return
    this.#undelivered.delete(group)
    undelivered.timer?.cancel()
    void this.#saved.delete(outageKey(undelivered.notification))
    const { receiver } = undelivered.notification
    const outage = this.#outages.get(receiver)
    if (!outage?.groups.delete(group) || outage.groups.size > 0) return
    this.#outages.delete(receiver)
    this.#options.bus.emit({ type: 'fallback ended', receiver, fallback: outage.fallback })
  }
}

/** Identifies a group at a receiver that does not accept it. */
function outageKey({ path, receiver }: Notification): string {
  return keyOf(toFallbackOf(path, receiver))
}

/** Leaves out resolved alerts that the flush has not passed on: the group may keep them for a retired path. */
function withoutEarlierResolutions(rechecked: Notification, flushed: Notification): Notification {
  const passed = new Set(flushed.alerts.map(({ labels }) => labels.fingerprint))
  const isEarlier = (alert: Alert): boolean =>
    isResolvedAt(alert, flushed.now) && alert.updatedAt.at < flushed.now && !passed.has(alert.labels.fingerprint)
  return { ...rechecked, alerts: rechecked.alerts.filter((alert) => !isEarlier(alert)) }
}
