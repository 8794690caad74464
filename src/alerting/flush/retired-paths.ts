// Closes the incidents of receivers that a group no longer uses. `day-shift` is paged for `DiskFull` at 17:50, and goes
// off call at 18:00. Its path is now *retired*, as after a reload that changes a rota, a step or a fallback. When
// `DiskFull` resolves at 19:00, `day-shift` gets one resolved notification under its old key. It gets nothing while one
// of its alerts fires, because the message would list that alert, and page someone who is off call.

import type { Integration } from '../../integrations/integration.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { type Destination, idOf, isIndirect } from '../../model/delivery-path.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { addressedTo, firingIn, type Notification, namedReceiver, routeReceiverOf } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { DeliveryChain } from '../delivery/delivery-chain.ts'
import type { GroupHandle } from '../delivery/delivery-layer.ts'
import { isResolutionPending } from '../delivery/pending-resolutions.ts'
import type { Recipient } from '../delivery/retries/delivery-loops.ts'
import { snapshotOf } from '../dispatch/group.ts'
import { stepsOf } from '../escalation/steps.ts'
import type { Generation } from '../generation/generation.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'
import { mutedByTimes } from '../pipeline/time-intervals.ts'
import { matchRoutes, type Route } from '../routing/route.ts'
import { markedForPath } from './marked-for-path.ts'

interface RetiredPathsOptions {
  readonly bus: EventBus
  readonly notificationLog: Pick<NotificationLog, 'indirectDestinationsOf' | 'find'>
  readonly deliveries: Pick<DeliveryChain, 'rotaDelivery' | 'loops' | 'statuses'>
  readonly current: () => Generation
}

/** A group's notification for one destination, which may be retired, and the integrations there. */
interface Incident {
  readonly notification: Notification
  readonly recipients: readonly Recipient[]
}

type Next = (rest: Notification) => Promise<boolean>

export class RetiredPaths {
  readonly #options: RetiredPathsOptions
  /** For each group, a `GroupHandle` for each retired destination, by `idOf`. */
  readonly #handles = new Map<GroupHandle, Map<string, { readonly groupKey: string }>>()

  constructor(options: RetiredPathsOptions) {
    this.#options = options
  }

  /**
   * Call this at each flush of a group. Resolves with true if no path needs the resolved alerts any more.
   * @param next notifies the group's own receiver
   */
  sendResolutions(flushed: Notification, group: GroupHandle, next: Next): Promise<boolean> {
    const { deliveries, current } = this.#options
    // A resolution that waits for a retry is outdated if its alert fires again. Otherwise, this flush sends it anew.
    for (const handle of this.#handles.get(group)?.values() ?? []) deliveries.loops.drop(handle)
    const all = flushed.alerts.some((alert) => isResolvedAt(alert, flushed.now)) ? this.incidentsOf(flushed) : []
    if (all.length === 0) return next(flushed)
    const retired = all.filter(this.#isRetiredIn(flushed))
    const results = retired.flatMap((incident) => this.#resolve(incident, { all, group }))
    const mayHaveNewReceiver = retired.length > 0 || current().config.rotas.has(flushed.receiver)
    const rest = mayHaveNewReceiver ? this.#withoutOthersResolutions(flushed, { all, group }) : flushed
    const isDone = Promise.all(results).then((each) => each.every(Boolean))
    return Promise.all([next(rest), isDone]).then((each) => each.every(Boolean))
  }

  /** For a forecast: returns a rota's notification as `sendResolutions` would pass it on at the time `at`. */
  asSentToMember(snapshot: Notification, group: GroupHandle, at: Instant): Notification {
    if (!snapshot.alerts.some((alert) => isResolvedAt(alert, snapshot.now))) return snapshot
    const flushed = { ...snapshot, now: at }
    return { ...this.#withoutOthersResolutions(flushed, { all: this.incidentsOf(flushed), group }), now: snapshot.now }
  }

  /** Returns the integrations on the retired paths of a group. */
  recipientsOf(snapshot: Notification): readonly Recipient[] {
    const all = this.incidentsOf(snapshot)
    return all.length === 0 ? [] : all.filter(this.#isRetiredIn(snapshot)).flatMap(({ recipients }) => recipients)
  }

  /** Whether an integration on a retired path still lacks the resolution of one of the group's alerts. */
  hasPendingResolution(snapshot: Notification): boolean {
    const recipients = this.recipientsOf(snapshot)
    return snapshot.alerts.some((alert) => isPendingAt(recipients, alert, snapshot))
  }

  /** Ends the deliveries of a group that has stopped. */
  release(group: GroupHandle): void {
    const { deliveries, bus } = this.#options
    for (const handle of this.#handles.get(group)?.values() ?? []) {
      deliveries.loops.release(handle)
      bus.emit({ type: 'deliveries ended', groupKey: handle.groupKey })
    }
    this.#handles.delete(group)
  }

  /**
   * Returns where the group may have incidents: on indirect paths and, if a reload has put a rota in place of a plain
   * receiver, at that receiver. As in Alertmanager, a receiver that another plain one has replaced gets nothing.
   */
  incidentsOf(snapshot: Notification): readonly Incident[] {
    const { notificationLog, deliveries, current } = this.#options
    const { loops, statuses } = deliveries
    const { path } = snapshot
    const { config, receivers } = current()
    const hasEntry = ([receiver, integrations]: readonly [string, readonly Integration[]]): boolean =>
      integrations.some(({ name, index }) => notificationLog.find(path.group, { receiver, name, index }))
    const earlier = config.rotas.has(snapshot.receiver) ? receivers.entries().filter(hasEntry) : []
    const destinations = [
      ...notificationLog.indirectDestinationsOf(path.group),
      ...loops.indirectAttemptsOf(path.group),
      ...Array.from(earlier, ([receiver]) => ({ path, receiver })),
    ]
    return [...new Map(destinations.map((destination) => [idOf(destination), destination])).values()].flatMap(
      (destination) => {
        const notification = addressedTo(snapshot, destination)
        const targets = loops.targetsOf(notification, undefined)
        const recipients = targets.map((each) => ({
          ...each,
          deliveryStatusOf: statuses.of(notification.groupKey, each.integration),
        }))
        return { notification, recipients }
      },
    )
  }

  /**
   * Returns a test for the incidents that are retired, and that this group has to close. Routes with the same matchers
   * have groups with the same key, and only one of these may close an incident: the group whose receiver the path
   * begins at. If a reload has removed that receiver, it is the group of the rota that has replaced it, or else the
   * first group.
   */
  #isRetiredIn(snapshot: Notification): (incident: Incident) => boolean {
    const { config, dispatcher } = this.#options.current()
    const [alert] = snapshot.alerts
    const groups = dispatcher.groupsWithKey(snapshot.path.group)
    const matching = alert === undefined ? [] : matchRoutes(config.route, alert.labels)
    const own = matching.find(({ id }) => id === snapshot.routeId)
    const routes = new Set([...groups.map(({ route }) => route), ...matching.filter(({ key }) => key === own?.key)])
    // The day shift's route has escalated `DiskFull` at 17:50, and is muted from 18:00. It cannot send the step's
    // resolution at 19:00, so the night shift's route with the same receiver does.
    const isMutedDuplicate = (route: Route): boolean =>
      route.id !== snapshot.routeId &&
      route.receiver === snapshot.receiver &&
      mutedByTimes(route, config.timeIntervals, snapshot.now).length > 0
    const inUse = new Set(
      [...routes]
        .filter((route) => !isMutedDuplicate(route))
        .flatMap((route) => this.#destinationsOf(route, snapshot))
        .map(idOf),
    )
    // A reload renames a rota, so its member has two incidents. If another group closed the old one at 10:10, and the
    // alert returned before the rota's flush at 10:13, the member's last message would say "resolved".
    const first = groups.find(({ route }) => config.rotas.has(route.receiver)) ?? groups[0]
    const isFirst = (first?.route.id ?? snapshot.routeId) === snapshot.routeId
    return ({ notification }) => {
      const from = routeReceiverOf(notification)
      const isOurs =
        from === snapshot.receiver ||
        !isIndirect(notification.path) ||
        (isFirst && !routes.values().some(({ receiver }) => receiver === from))
      return isOurs && !inUse.has(idOf(notification))
    }
  }

  /**
   * Returns where a route sends a group now: to its receiver and its steps, or whoever is on call for them, and to
   * their fallbacks.
   */
  #destinationsOf(route: Route, { path, groupLabels: labels, now }: Notification): readonly Destination[] {
    const { deliveries, current } = this.#options
    const own = snapshotOf({ route, key: path.group, labels, alerts: [] }, now)
    const steps = stepsOf(route, current()).map((step) =>
      addressedTo(own, { path: { ...path, step }, receiver: step.receiver }),
    )
    return [own, ...steps].flatMap((notification) => deliveries.rotaDelivery.inUse(notification))
  }

  /** The group may forget its resolved alerts if all results are true. */
  #resolve(
    { notification, recipients }: Incident,
    { all, group }: { readonly all: readonly Incident[]; readonly group: GroupHandle },
  ): readonly (boolean | Promise<boolean>)[] {
    const { loops } = this.#options.deliveries
    const { path, groupKey, alerts, now } = notification
    // The page for `DiskFull` is still being sent when it resolves. The next flush must close that incident.
    const isOpening = loops
      .indirectAttemptsOf(path.group)
      .some((each) => each.groupKey === groupKey && firingIn(each).size > 0)
    // Before version 0.5, the members of a rota had one key. They may share an incident, which stays open while any of
    // them has a firing alert.
    const sharing = all.flatMap((other) => (other.notification.groupKey === groupKey ? other.recipients : []))
    const hasFiring = alerts.some((alert) => !isResolvedAt(alert, now) && isPendingAt(sharing, alert, notification))
    const sent = recipients.map((recipient) => {
      const pending = alerts.filter((alert) => isResolvedAt(alert, now) && isResolutionPending(recipient, alert, now))
      if (pending.length === 0) return true
      // The group keeps the resolved alerts until the last one resolves, unless the integration never gets them.
      if (hasFiring) return !recipient.sendResolved
      const closing = this.#closingOf({ ...notification, alerts: pending })
      return (
        closing.alerts.length === 0 || loops.notifyOne(closing, this.#handleFor(closing, group), recipient.integration)
      )
    })
    return [!isOpening, ...sent]
  }

  /** Returns a message with the unsuppressed resolutions, marked as the earlier messages on its path were. */
  #closingOf(notification: Notification): Notification {
    const { config, pipeline, dispatcher } = this.#options.current()
    const { path, routeId } = notification
    const route = dispatcher.groupsWithKey(path.group).find((each) => each.route.id === routeId)?.route ?? config.route
    // If a reload has replaced the incident's route, the new route's time intervals must not mute the resolution.
    const times =
      route.receiver === routeReceiverOf(notification) ? {} : { muteTimeIntervals: [], activeTimeIntervals: [] }
    const passed = pipeline.unsuppressed({ ...notification, ...times, receiver: namedReceiver(notification) })
    return markedForPath({ ...notification, alerts: passed }, route, this.#options.current())
  }

  /**
   * `DiskFull` resolves at 17:59, and stays in its group because the day shift's service is down. The night shift,
   * which comes on call at 18:00, never got the alert, and must not get its resolution.
   */
  #withoutOthersResolutions(
    flushed: Notification,
    { all, group }: { readonly all: readonly Incident[]; readonly group: GroupHandle },
  ): Notification {
    const own = this.#options.deliveries.rotaDelivery.recipientsOf(flushed, group)
    // If a message to the new member is being sent, it may have these alerts as firing, so they stay.
    if (own.some(({ activity }) => activity?.attempt !== undefined)) return flushed
    const others = all.flatMap(({ recipients }) => recipients)
    const isForOthers = (alert: Alert): boolean =>
      isResolvedAt(alert, flushed.now) && isPendingAt(others, alert, flushed) && !isPendingAt(own, alert, flushed)
    return { ...flushed, alerts: flushed.alerts.filter((alert) => !isForOthers(alert)) }
  }

  #handleFor(notification: Notification, group: GroupHandle): GroupHandle {
    const handles = this.#handles.get(group) ?? new Map<string, { readonly groupKey: string }>()
    const handle = handles.get(idOf(notification)) ?? { groupKey: notification.groupKey }
    this.#handles.set(group, handles.set(idOf(notification), handle))
    return handle
  }
}

function isPendingAt(recipients: readonly Recipient[], alert: Alert, { now }: Notification): boolean {
  return recipients.some((recipient) => isResolutionPending(recipient, alert, now))
}
