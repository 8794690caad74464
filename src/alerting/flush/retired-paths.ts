// Closes what was opened. A group may stop using a way on which an integration still has an open incident: a member
// goes off call, or a reload changes a rota, a step or a fallback. That integration gets one resolved notification
// under the old key, once the incident's alerts have resolved. It gets nothing before, because a message about some of
// them would list the others as firing, and so page someone who has nothing to do.

import type { Integration } from '../../integrations/integration.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { type Destination, idOf, isIndirect } from '../../model/delivery-path.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { withMarks } from '../../model/marks.ts'
import { addressedTo, firingIn, type Notification, namedReceiver } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { DeliveryChain } from '../delivery/delivery-chain.ts'
import type { GroupHandle } from '../delivery/delivery-layer.ts'
import { withFallbackMarks } from '../delivery/fallbacks/fallback-notification.ts'
import { isResolutionPending } from '../delivery/pending-resolutions.ts'
import type { Recipient } from '../delivery/retries/delivery-loops.ts'
import { snapshotOf } from '../dispatch/group.ts'
import { stepsOf } from '../escalation/steps.ts'
import type { Generation } from '../generation/generation.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'
import { mutedByTimes } from '../pipeline/time-intervals.ts'
import { matchRoutes, type Route } from '../routing/route.ts'

interface RetiredPathsOptions {
  readonly bus: EventBus
  readonly notificationLog: Pick<NotificationLog, 'indirectDestinationsOf' | 'find'>
  readonly deliveries: Pick<DeliveryChain, 'rotaDelivery' | 'loops' | 'statuses'>
  readonly current: () => Generation
}

/** A group's notification as it would go to one receiver, on a way that may or may not be in use. */
interface Incident {
  readonly notification: Notification
  readonly recipients: readonly Recipient[]
}

type Next = (rest: Notification) => Promise<boolean>

export class RetiredPaths {
  readonly #options: RetiredPathsOptions
  /** For each group, the handles under which it is delivered on former ways, by `idOf`. */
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
    const all = flushed.alerts.some((alert) => isResolvedAt(alert, flushed.now)) ? this.#incidentsOf(flushed) : []
    if (all.length === 0) return next(flushed)
    const retired = all.filter(this.#isRetiredIn(flushed))
    const results = retired.flatMap((incident) => this.#resolve(incident, { all, group }))
    const hasNewcomers = retired.length > 0 || current().config.rotas.has(flushed.receiver)
    const rest = hasNewcomers ? this.#withoutOthersResolutions(flushed, { all, group }) : flushed
    const isDone = Promise.all(results).then((each) => each.every(Boolean))
    return Promise.all([next(rest), isDone]).then((each) => each.every(Boolean))
  }

  /**
   * For a forecast: returns the alerts of a rota's group that `close` would leave to the member that is on call at
   * `at`.
   */
  leftToMember(snapshot: Notification, group: GroupHandle, at: Instant): Notification {
    if (!snapshot.alerts.some((alert) => isResolvedAt(alert, snapshot.now))) return snapshot
    const flushed = { ...snapshot, now: at }
    return { ...this.#withoutOthersResolutions(flushed, { all: this.#incidentsOf(flushed), group }), now: snapshot.now }
  }

  /** Returns the integrations on the former ways of a group. */
  recipientsOf(snapshot: Notification): readonly Recipient[] {
    const all = this.#incidentsOf(snapshot)
    return all.length === 0 ? [] : all.filter(this.#isRetiredIn(snapshot)).flatMap(({ recipients }) => recipients)
  }

  /** Whether an integration on a former way is owed the resolution of one of the group's alerts. */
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
   * Returns where the group may have opened incidents: on detours and, if its route names a rota, at the receivers that
   * the route has named before. As in Alertmanager, a plain receiver gets nothing after a reload has replaced it by
   * another.
   */
  #incidentsOf(snapshot: Notification): readonly Incident[] {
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
   * Returns a test for the incidents that this group has to close. Routes with the same matchers share a key, so a way
   * is in use if any of them uses it. A former way is left to the group of the receiver at which it begins, or of the
   * rota that has replaced it, or else to the first group with the key.
   */
  #isRetiredIn(snapshot: Notification): (incident: Incident) => boolean {
    const { config, dispatcher } = this.#options.current()
    const [alert] = snapshot.alerts
    const groups = dispatcher.groupsWithKey(snapshot.path.group)
    const matching = alert === undefined ? [] : matchRoutes(config.route, alert.labels)
    const own = matching.find(({ id }) => id === snapshot.routeId)
    const routes = new Set([...groups.map(({ route }) => route), ...matching.filter(({ key }) => key === own?.key)])
    // A muted route sends no resolutions, so it leaves them to a route with the same receiver, such as the next shift.
    const leavesToUs = (route: Route): boolean =>
      route.id !== snapshot.routeId &&
      route.receiver === snapshot.receiver &&
      mutedByTimes(route, config.timeIntervals, snapshot.now).length > 0
    const inUse = new Set(
      [...routes]
        .filter((route) => !leavesToUs(route))
        .flatMap((route) => this.#destinationsOf(route, snapshot))
        .map(idOf),
    )
    const isFirst = (groups[0]?.route.id ?? snapshot.routeId) === snapshot.routeId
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
    // An attempt under way may still open an incident, which the next flush closes.
    const isOpening = loops
      .indirectAttemptsOf(path.group)
      .some((each) => each.groupKey === groupKey && firingIn(each).size > 0)
    // Receivers with one key may have one incident between them, such as the members of a rota before version 0.5.
    const sharing = all.flatMap((other) => (other.notification.groupKey === groupKey ? other.recipients : []))
    const hasFiring = alerts.some((alert) => !isResolvedAt(alert, now) && isPendingAt(sharing, alert, notification))
    const sent = recipients.map((recipient) => {
      const pending = alerts.filter((alert) => isResolvedAt(alert, now) && isResolutionPending(recipient, alert, now))
      if (pending.length === 0) return true
      if (hasFiring) return !recipient.sendResolved
      const closing = this.#closingOf({ ...notification, alerts: pending })
      return (
        closing.alerts.length === 0 || loops.notifyOne(closing, this.#handleFor(closing, group), recipient.integration)
      )
    })
    return [!isOpening, ...sent]
  }

  /**
   * Returns the message with the resolutions that the stages let pass, marked as the earlier messages on its way were.
   */
  #closingOf(notification: Notification): Notification {
    const { config, pipeline, dispatcher } = this.#options.current()
    const { path, routeId } = notification
    const route = dispatcher.groupsWithKey(path.group).find((each) => each.route.id === routeId)?.route ?? config.route
    // The time intervals of the present route say nothing about a route that a reload has replaced.
    const times =
      route.receiver === routeReceiverOf(notification) ? {} : { muteTimeIntervals: [], activeTimeIntervals: [] }
    const passed = pipeline.unsuppressed({ ...notification, ...times, receiver: namedReceiver(notification) })
    const { step } = path
    if (step === undefined) return withFallbackMarks({ ...notification, alerts: passed })
    const after = stepsOf(route, this.#options.current()).find(({ id }) => id === step.id)?.after
    const alerts = passed.map((alert) => withMarks(alert, { escalation: { from: step.from, after } }))
    return withFallbackMarks({ ...notification, alerts, notDue: alerts.map(({ labels }) => labels.fingerprint) })
  }

  /**
   * A group keeps resolved alerts for as long as any way needs them. Whoever comes on call meanwhile has never got
   * them, and must not get their ends.
   */
  #withoutOthersResolutions(
    flushed: Notification,
    { all, group }: { readonly all: readonly Incident[]; readonly group: GroupHandle },
  ): Notification {
    const own = this.#options.deliveries.rotaDelivery.recipientsOf(flushed, group)
    // An attempt under way may have any of them as firing.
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

/** Returns the receiver of the route on which a way begins. */
function routeReceiverOf(destination: Destination): string {
  return destination.path.step?.from ?? namedReceiver(destination)
}

function isPendingAt(recipients: readonly Recipient[], alert: Alert, { now }: Notification): boolean {
  return recipients.some((recipient) => isResolutionPending(recipient, alert, now))
}
