// Extends alerts whose resends could not arrive, so that they cause no false "resolved". A machine reboots from 03:00
// to 03:02. `DiskFull` would time out at 03:04, but has `for: 5m`, so Prometheus sends it again only at 03:08. Its end
// is extended to 03:17. From 03:04 to 03:08 it is *unconfirmed*: it keeps its incident, but causes no notification.

import { LruMap } from 'toad-cache'
import { type Alert, hasExpired, isFromRule, isResolvedAt } from '../../model/alert.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { afterClockSetBack, inhibitsAllUntil, isUnconfirmed, resendPause, withEnd } from '../../model/extension.ts'
import { maxResendWait, maxUnconfirmedTime, minLongFreeze } from '../../model/longest-waits.ts'
import type { Notification } from '../../model/notification.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { Group } from '../dispatch/group.ts'
import type { Generation } from '../generation/generation.ts'
import { LastNotification, type LoggedFields } from '../notification-log/last-notification.ts'
import { RejectedPosts } from './rejected-posts.ts'
import { type GracePeriodOptions, StartupGracePeriod } from './startup-grace-period.ts'

/** How much further restarts may extend a script's alert in total. A script may post once, and rely on the timeout. */
const maxScriptDelay: Duration = 3 * minute

/** A restart counts as a downtime if a flush is late by more than this share of the time between two resends. */
const toleratedLateness = 0.1

/** A rejected post extends an alert only if that adds this share of its remaining time. It costs a disk write. */
const minGain = 0.2

/** How many alerts a rejection checks before other work gets its turn. */
const sliceSize = 500

const never = Number.POSITIVE_INFINITY

export interface UnconfirmedAlertsOptions extends Omit<GracePeriodOptions, 'config'> {
  readonly bus: EventBus
  readonly scheduler: FairScheduler
  readonly alerts: AlertStore
  /** The end of `--dispatch.start-delay`. If the flag is set, alerts are extended until then instead. */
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
  /** When unconfirmed alerts were resent, or new ones began while posts were rejected. The limit fits a storm. */
  readonly #confirmedAt = new LruMap<Instant>(100_000)
  /** Whether a group had no confirmed firing alert at its last flush. */
  readonly #isDormant = new WeakMap<Group, boolean>()
  /** Undefined before the start, and with a start delay. */
  #gracePeriod: StartupGracePeriod | undefined
  #extendedUntil: Instant = 0
  /** Until when an extended alert most likely still fires, because its resends are being rejected. */
  #rejectedUntil: Instant = 0

  constructor(options: UnconfirmedAlertsOptions) {
    const { clock, bus, alerts } = options
    this.#options = options
    clock.onSuspension((length) => this.#resumed(alerts.all(), length, { isShortFreeze: length < minLongFreeze }))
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
        // An alert from a script is extended only if the process was down long enough to miss a flush.
        const mayWait = isFromRule(alert) || alert.extension || lateness > toleratedLateness * resendPause(alert)
        if (mayWait && alert.endsAt.at > lastFlush) open.add(alert)
      }
    }
    if (startAt > startedAt) return void this.#extend(open, () => startAt)
    this.#resumed(open, never)
    this.#gracePeriod = new StartupGracePeriod({ ...this.#options, config: () => current()?.config })
  }

  /** Call this for each entry of the notification log that arrives from a peer. */
  peerNotified(entry: LoggedFields): void {
    const last = new LastNotification(entry)
    const groups = (): readonly Group[] => this.#options.current()?.dispatcher.groupsWithKey(last.path.group) ?? []
    this.#gracePeriod?.peerNotified(() => last.hasFiringBesides(groups().flatMap(({ alerts }) => [...alerts])))
  }

  /** Call this when a post of alerts was rejected. */
  async rejected(): Promise<void> {
    const { alerts, clock, scheduler } = this.#options
    if (!this.#rejections.rejected(clock.now())) return
    const all = [...alerts.all()]
    const budget = scheduler.startJob()
    for (let first = 0; first < all.length; first += sliceSize) {
      if (first > 0) await budget.yield()
      const now = clock.now()
      const extended = all.slice(first, first + sliceSize).flatMap((alert) => {
        const end = alert.endsAt.at
        const until = this.#rejections.extendUntil(alert)
        const isDue = now < end && end < until && until - end >= minGain * (until - now)
        if (isDue || (alert.extension && now < end)) this.#rejectedUntil = Math.max(this.#rejectedUntil, until)
        return isDue && alerts.get(alert.labels.fingerprint) === alert ? withEnd(alert, until) : []
      })
      this.#replace(extended)
    }
  }

  /**
   * Returns until when an alert causes no notification unless it is resent; a time before `at` if it does not wait.
   * While its resends are probably being rejected, it most likely still fires, and does not wait. See also
   * `StartupGracePeriod`.
   * @param at now, or for a forecast a later time
   */
  waitsUntil(copy: Alert, at: Instant): Instant {
    const { alerts, clock } = this.#options
    // The copy in a notification has no `endsAt`, so the stored alert is read. A forecast moves its wait along with
    // `at`.
    const alert = copy.extension && !isResolvedAt(copy, at) ? alerts.find(copy.labels.fingerprint) : undefined
    const now = alert ? clock.now() : at
    if (!alert?.extension?.resendDueAt || !isUnconfirmed(alert, now)) return this.#gracePeriod?.endFor(copy, at) ?? 0
    const { resendDueAt } = alert.extension
    const until = now < resendDueAt ? resendDueAt : this.#rejections.extendUntil(alert) > now ? 0 : alert.endsAt.at
    return until + (at - now)
  }

  /**
   * Returns until when a source that has long been unconfirmed inhibits an alert. After a reboot, `HostDown` is still
   * unconfirmed when `HighLatency` is resent at 03:08. It inhibits that until 03:10, so that its own resend can arrive.
   * It does not inhibit an alert that is new at 03:08, because the reboot may have fixed the host.
   */
  inhibitedUntil({ fingerprint }: Alert['labels']): Instant {
    const target = this.#options.alerts.get(fingerprint)
    if (target?.extension && isUnconfirmed(target, this.#options.clock.now())) return never
    return (this.#confirmedAt.get(fingerprint) ?? 0) + maxResendWait
  }

  /**
   * Call this at each flush. If an alert waits for a resend, or an unconfirmed alert inhibits it, flushes the group
   * again as soon as that wait ends, and not only after `group_interval`.
   */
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

  /**
   * The resend of an unconfirmed alert brings its group's flush forward. So does a new alert in a group with only
   * unconfirmed ones: it waits for `group_wait`, as it would in a new group.
   */
  #received(alert: Alert, previous: Alert | undefined, now: Instant): void {
    if (alert.extension) this.#extendedUntil = Math.max(this.#extendedUntil, alert.endsAt.at)
    if (now > this.#extendedUntil || isResolvedAt(alert, now) || isUnconfirmed(alert, now)) return
    const wasFiring = previous !== undefined && !isResolvedAt(previous, now)
    if (wasFiring && !isUnconfirmed(previous, now)) return
    const { fingerprint } = alert.labels
    const groups = this.#options.current()?.dispatcher.groupsOf(alert.labels) ?? []
    // After a long downtime, `previous` has lost its extension (see `asSeenBy`). The groups still have that version.
    const stored = groups[0]?.get(fingerprint) ?? previous
    if ((stored && !isResolvedAt(stored, now)) || now <= this.#rejectedUntil) this.#confirmedAt.set(fingerprint, now)
    const resendDueAt = wasFiring && previous.extension?.resendDueAt
    for (const group of groups) {
      if (resendDueAt) group.bringFlushForward(Math.max(now, resendDueAt))
      else if (this.#isDormant.get(group)) group.bringFlushForward(now + group.route.groupWait)
    }
  }

  #stepped(by: Duration): void {
    const { alerts, clock } = this.#options
    this.#rejections.clockStepped(by)
    this.receivingSince += by
    this.#rejectedUntil += by
    this.#confirmedAt.clear()
    // The alert store moves the ends of scripts' alerts.
    if (by > 0) this.#resumed(Iterator.from(alerts.all()).filter(isFromRule), by)
    else this.#replace([...alerts.all()].flatMap((alert) => afterClockSetBack(alert, -by, clock.now()) ?? []))
  }

  /** Call this when posts can arrive again after a downtime. A script's alert is extended by that downtime at most. */
  #resumed(alerts: Iterable<Alert>, downtime: Duration, { isShortFreeze = false } = {}): void {
    const now = this.#options.clock.now()
    if (!isShortFreeze) this.receivingSince = now
    if (downtime > maxResendWait) this.#gracePeriod?.frozen(downtime)
    this.#extend(alerts, (alert) => {
      if (alert.endsAt.at <= now - downtime) return 0
      if (isFromRule(alert))
        return Math.min(now + maxUnconfirmedTime, isShortFreeze ? alert.endsAt.at + downtime : never)
      const dueAt = (alert.endsAt.at > now && alert.extension?.resendDueAt) || never
      return Math.min(now + resendPause(alert), alert.endsAt.at + downtime, dueAt + maxScriptDelay)
    })
  }

  /** Extends the alerts that another instance has passed on. Prometheus may reach only that one, which may be down. */
  #extendCopies(candidates: Iterable<Alert>): void {
    const { alerts, clock } = this.#options
    const since = this.receivingSince
    const now = clock.now()
    const isOld = (alert: Alert): boolean => isFromRule(alert) && alert.updatedAt.at <= since && alert.endsAt.at > now
    const copies = Iterator.from(candidates).filter((alert) => isOld(alert) && alerts.isCopy(alert.labels.fingerprint))
    this.#extend(copies, () => since + maxUnconfirmedTime)
  }

  #extend(candidates: Iterable<Alert>, endOf: (alert: Alert) => Instant): void {
    const now = this.#options.clock.now()
    const extended = [...candidates].flatMap((alert) => {
      const end = endOf(alert)
      // A restart does not move this time. In a crash loop, the alert would otherwise inhibit others forever.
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
