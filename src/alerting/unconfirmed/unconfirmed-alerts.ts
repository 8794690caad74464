// Extends alerts whose resends could not arrive, so that they cause no false "resolved". A machine reboots from 03:00
// to 03:02. `DiskFull` would time out at 03:04, but has `for: 5m`, so Prometheus sends it again only at 03:08. Its end
// is extended to 03:17. From 03:04 to 03:08 it is *unconfirmed*: it keeps its incident, but causes no notification.

import { LruMap } from 'toad-cache'
import { type Alert, hasExpired, isFromRule, isResolvedAt } from '../../model/alert.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { afterClockSetBack, inhibitsAllUntil, isUnconfirmed, resendPause, withEnd } from '../../model/extension.ts'
import { maxResendWait, maxUnconfirmedTime } from '../../model/longest-waits.ts'
import type { Notification } from '../../model/notification.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { Group } from '../dispatch/group.ts'
import type { Generation } from '../generation/generation.ts'
import { RejectedPosts } from './rejected-posts.ts'
import { type GracePeriodOptions, StartupGracePeriod } from './startup-grace-period.ts'

/** What further restarts may add to the wait for a script's alert. It may be meant to time out. */
const maxScriptDelay: Duration = 3 * minute

/** A flush that is late by less than this share of the time between two resends shows no downtime. */
const toleratedLateness = 0.1

/** A rejection extends an alert only if that adds this share of its wait, because each extension is written to disk. */
const minGain = 0.2

/** How many alerts a rejection checks before other work gets its turn. */
const sliceSize = 500

const never = Number.POSITIVE_INFINITY

export interface UnconfirmedAlertsOptions extends Omit<GracePeriodOptions, 'config'> {
  readonly bus: EventBus
  readonly scheduler: FairScheduler
  readonly alerts: AlertStore
  /** The end of `--dispatch.start-delay`. It replaces the wait of a start. */
  readonly startAt: Instant
  readonly current: () => Pick<Generation, 'config' | 'dispatcher' | 'inhibitor'> | undefined
  /** Passes alerts with new ends to the inhibitor and the groups. */
  readonly onChange: (alerts: readonly Alert[], now: Instant) => void
}

export class UnconfirmedAlerts {
  /** When this instance last started or resumed, or its cluster changed. */
  receivingSince: Instant = 0
  readonly #options: UnconfirmedAlertsOptions
  readonly #rejections = new RejectedPosts()
  /** When alerts began or were confirmed while others were extended. The limit is the size of a large storm. */
  readonly #confirmedAt = new LruMap<Instant>(100_000)
  /** Whether only unconfirmed alerts kept a group open at its last flush. */
  readonly #isDormant = new WeakMap<Group, boolean>()
  /** Undefined before the start, and with a start delay. */
  #gracePeriod: StartupGracePeriod | undefined
  #extendedUntil: Instant = 0

  constructor(options: UnconfirmedAlertsOptions) {
    const { clock, bus, alerts } = options
    this.#options = options
    clock.onSuspension((length) => this.#resumed(alerts.all(), length))
    // This listener must run before the alert store's.
    clock.onStep((by) => this.#stepped(by))
    alerts.subscribe((batch, now) => {
      if (batch[0] && !alerts.isCopy(batch[0].labels.fingerprint)) this.#rejections.accepted(batch[0], now)
      else this.#extendCopies(batch)
    })
    bus.on('alert changed', ({ alert, previous, now }) => this.#received(alert, previous, now))
    const clusterChanged = (): void => {
      this.receivingSince = clock.now()
      this.#extendCopies(alerts.all())
    }
    bus.on('cluster changed', ({ change }) => (change === 'joined' || change === 'left') && clusterChanged())
    bus.on('cluster engine changed', clusterChanged)
  }

  /** Call this once the stored groups are open, before any is flushed. */
  started(groups: readonly Group[]): void {
    const { clock, startAt, startedAt, current } = this.#options
    const lateness = clock.now() - groups.reduce((first, { nextFlush }) => Math.min(first, nextFlush), never)
    const open = new Set<Alert>()
    for (const { alerts, timer, route } of groups) {
      const lastFlush = timer.flushes > 0 ? timer.nextFlush - route.groupInterval : 0
      for (const alert of alerts) {
        // A script's alert waits only after a real downtime, in which a flush was missed.
        const mayWait = isFromRule(alert) || alert.extension || lateness > toleratedLateness * resendPause(alert)
        if (mayWait && alert.endsAt.at > lastFlush) open.add(alert)
      }
    }
    if (startAt > startedAt) return void this.#extend(open, () => startAt)
    this.#resumed(open, never)
    this.#gracePeriod = new StartupGracePeriod({ ...this.#options, config: () => current()?.config })
  }

  /** Call this when a post of alerts was rejected. */
  async rejected(): Promise<void> {
    const { alerts, clock, scheduler } = this.#options
    if (!this.#rejections.rejected(clock.now())) return
    const [all, budget] = [[...alerts.all()], scheduler.startJob()]
    for (let first = 0; first < all.length; first += sliceSize) {
      if (first > 0) await budget.yield()
      const now = clock.now()
      const extended = all.slice(first, first + sliceSize).flatMap((alert) => {
        const [end, until] = [alert.endsAt.at, this.#rejections.extendUntil(alert)]
        const isDue = now < end && end < until && until - end >= minGain * (until - now)
        return isDue && alerts.get(alert.labels.fingerprint) === alert ? withEnd(alert, until) : []
      })
      this.#replace(extended)
    }
  }

  /**
   * Returns until when an alert causes no notification unless it is resent, or 0. One whose resends are probably being
   * rejected does not wait, because it most likely still fires. See also `StartupGracePeriod`.
   * @param at now, or for a forecast a later time
   */
  waitsUntil(copy: Alert, at: Instant): Instant {
    const { alerts, clock } = this.#options
    // In a notification, a firing alert has no end.
    const alert = copy.extension && !isResolvedAt(copy, at) ? alerts.find(copy.labels.fingerprint) : undefined
    const now = alert ? clock.now() : at
    if (!alert?.extension?.resendDueAt || !isUnconfirmed(alert, now)) return this.#gracePeriod?.endFor(copy, at) ?? 0
    const { resendDueAt } = alert.extension
    const until = now < resendDueAt ? resendDueAt : this.#rejections.extendUntil(alert) > now ? 0 : alert.endsAt.at
    return until + (at - now)
  }

  /** Returns until when an alert with these labels is inhibited by a source that has long been unconfirmed. */
  inhibitedUntil({ fingerprint }: Alert['labels']): Instant {
    const target = this.#options.alerts.get(fingerprint)
    if (target?.extension && isUnconfirmed(target, this.#options.clock.now())) return never
    return (this.#confirmedAt.get(fingerprint) ?? 0) + maxResendWait
  }

  /** Call this at each flush. Brings the next one forward to the end of a wait for a resend or an unconfirmed cause. */
  scheduleEarlyFlush(group: Group, { alerts: flushed, now }: Notification): void {
    const { alerts, current } = this.#options
    let first = never
    for (const alert of flushed) {
      const [source] = (now < this.#extendedUntil && current()?.inhibitor.inhibitedBy(alert.labels, now)) || []
      const cause = source === undefined ? undefined : alerts.get(source)
      const until = cause ? Math.max(inhibitsAllUntil(cause), this.inhibitedUntil(alert.labels)) : never
      if (cause && isUnconfirmed(cause, now)) first = Math.min(first, cause.endsAt.at, until)
      const waitsUntil = this.waitsUntil(alert, now)
      if (waitsUntil > now) first = Math.min(first, waitsUntil)
    }
    group.bringFlushForward(first)
    const isDormant = first < never && flushed.every((alert) => isUnconfirmed(alert, now) || isResolvedAt(alert, now))
    this.#isDormant.set(group, isDormant)
  }

  /** A resend releases what was held back, and a new alert in a dormant group waits only as long as in a new group. */
  #received(alert: Alert, previous: Alert | undefined, now: Instant): void {
    if (alert.extension) this.#extendedUntil = Math.max(this.#extendedUntil, alert.endsAt.at)
    if (now > this.#extendedUntil || isResolvedAt(alert, now) || isUnconfirmed(alert, now)) return
    const wasFiring = previous !== undefined && !isResolvedAt(previous, now)
    if (wasFiring && !isUnconfirmed(previous, now)) return
    this.#confirmedAt.set(alert.labels.fingerprint, now)
    const resendDueAt = wasFiring && previous.extension?.resendDueAt
    for (const group of this.#options.current()?.dispatcher.groupsOf(alert.labels) ?? []) {
      if (resendDueAt) group.bringFlushForward(Math.max(now, resendDueAt))
      else if (this.#isDormant.get(group)) group.bringFlushForward(now + group.route.groupWait)
    }
  }

  #stepped(by: Duration): void {
    const { alerts, clock } = this.#options
    this.#rejections.clockStepped(by)
    this.receivingSince += by
    this.#confirmedAt.clear()
    // The alert store moves the ends of scripts' alerts.
    if (by > 0) this.#resumed(Iterator.from(alerts.all()).filter(isFromRule), by)
    else this.#replace([...alerts.all()].flatMap((alert) => afterClockSetBack(alert, -by, clock.now()) ?? []))
  }

  /** Call this when posts can arrive again after a time. A script's alert gets at most that time back. */
  #resumed(alerts: Iterable<Alert>, downtime: Duration): void {
    const now = this.#options.clock.now()
    this.receivingSince = now
    if (downtime > maxResendWait) this.#gracePeriod?.frozen(downtime)
    this.#extend(alerts, (alert) => {
      if (alert.endsAt.at <= now - downtime) return 0
      if (isFromRule(alert)) return now + maxUnconfirmedTime
      const dueAt = (alert.endsAt.at > now && alert.extension?.resendDueAt) || never
      return Math.min(now + resendPause(alert), alert.endsAt.at + downtime, dueAt + maxScriptDelay)
    })
  }

  /** Prometheus may reach only the instance that has passed these alerts on, and may have restarted with it. */
  #extendCopies(candidates: Iterable<Alert>): void {
    const { alerts, clock } = this.#options
    const [since, now] = [this.receivingSince, clock.now()]
    const isOld = (alert: Alert): boolean => isFromRule(alert) && alert.updatedAt.at <= since && alert.endsAt.at > now
    const copies = Iterator.from(candidates).filter((alert) => isOld(alert) && alerts.isCopy(alert.labels.fingerprint))
    this.#extend(copies, () => since + maxUnconfirmedTime)
  }

  #extend(candidates: Iterable<Alert>, endOf: (alert: Alert) => Instant): void {
    const now = this.#options.clock.now()
    const extended = [...candidates].flatMap((alert) => {
      const end = endOf(alert)
      // The first time stays. Otherwise, a process that keeps crashing would let the alert inhibit others forever.
      const resendDueAt = alert.extension?.resendDueAt || Math.min(end, now + maxResendWait)
      return hasExpired(alert) && end > Math.max(now, alert.endsAt.at) ? withEnd(alert, end, { resendDueAt }) : []
    })
    this.#replace(extended)
    const { length } = extended.filter((alert) => isUnconfirmed(alert, now))
    if (length > 0) this.#options.bus.emit({ type: 'resends awaited', alerts: length })
  }

  #replace(changed: readonly Alert[]): void {
    if (changed.length === 0) return
    this.#extendedUntil = changed.reduce((last, { endsAt }) => Math.max(last, endsAt.at), this.#extendedUntil)
    this.#options.alerts.replace(changed)
    this.#options.onChange(changed, this.#options.clock.now())
  }
}
