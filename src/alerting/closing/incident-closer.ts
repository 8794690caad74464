// Sends the resolutions that a group's own notification does not carry: at a flush, those for retired paths, and after
// the group has closed, those that a suppression has withheld. docs/architecture/delivery.md explains both.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { IntegrationRef } from '../../model/integration-name.ts'
import { withMarks } from '../../model/marks.ts'
import { firingIn, type Notification, namedReceiver, routeReceiverOf } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { GroupHandle } from '../delivery/delivery-layer.ts'
import { DestinationHandles } from '../delivery/destination-handles.ts'
import { withFallbackMarks } from '../delivery/fallbacks/fallback-notification.ts'
import { isResolutionPending } from '../delivery/pending-resolutions.ts'
import type { Target } from '../delivery/retries/delivery-loops.ts'
import type { Closing } from '../delivery/retries/final-resolution.ts'
import type { Group } from '../dispatch/group.ts'
import { stepsOf } from '../escalation/steps.ts'
import { closingTime } from '../pipeline/resolved-when-muted.ts'
import { mutedByTimes, type TimedRoute } from '../pipeline/time-intervals.ts'
import type { Route } from '../routing/route.ts'
import { type Incident, isPendingAt, type LeftOpen, OpenIncidents } from './open-incidents.ts'
import { WithheldAlerts, type WithheldSources } from './withheld-alerts.ts'
import { markAtStart, markUnsent, markWithheld } from './withheld-resolutions.ts'

export class IncidentCloser {
  readonly incidents: OpenIncidents
  readonly withheld: WithheldAlerts
  readonly #sources: WithheldSources
  readonly #handles: DestinationHandles

  constructor(sources: WithheldSources) {
    this.#sources = sources
    this.#handles = new DestinationHandles(sources.deliveries.loops, sources.bus)
    this.incidents = new OpenIncidents(sources)
    this.withheld = new WithheldAlerts(sources, {
      incidents: this.incidents,
      close: (...closing) => this.#afterGroup(...closing),
      release: (group) => this.#handles.release(group),
    })
  }

  /**
   * Call this at each flush of a group. Resolves with true if no path needs the resolved alerts any more.
   * @param next notifies the group's own receiver
   */
  atFlush(flushed: Notification, group: GroupHandle, next: (rest: Notification) => Promise<boolean>): Promise<boolean> {
    // A resolution that waits for a retry is outdated if its alert fires again. Otherwise, this flush sends it anew.
    this.#handles.drop(group)
    const all = flushed.alerts.some((alert) => isResolvedAt(alert, flushed.now)) ? this.incidents.of(flushed) : []
    if (all.length === 0) return next(flushed)
    const retired = this.incidents.retired(flushed, all)
    const isDone = allTrue(retired.flatMap((incident) => this.#closeRetired(incident, all, group)))
    const mayHaveNewReceiver = retired.length > 0 || this.#sources.current().config.rotas.has(flushed.receiver)
    const rest = mayHaveNewReceiver ? this.incidents.forNewMember(flushed, group, flushed.now) : flushed
    return allTrue([next(rest), isDone])
  }

  /**
   * Notes in the log what a flush does not send. Returns false if an attempt under way has an alert as firing that no
   * longer is. That attempt will overwrite the log entry, so the next flush must note it again.
   * @param passed the notification without its suppressed alerts
   */
  afterStages(flushed: Notification, passed: Notification, group: GroupHandle): boolean {
    const { deliveries, notificationLog, retention } = this.#sources
    const { loops } = deliveries
    const passing = passed.alerts.length < flushed.alerts.length && new Set(passed.alerts)
    const withheld = passing
      ? flushed.alerts.filter((each) => isResolvedAt(each, flushed.now) && !passing.has(each))
      : []
    if (withheld.length > 0) markWithheld(flushed, withheld, { notificationLog, loops })
    markUnsent(flushed, passed, { notificationLog, loops }, retention)
    const targets = passing ? loops.targetsOf(flushed, group) : []
    // No repeat renews the entries of a group whose alerts are all suppressed.
    if (passed.alerts.length === 0)
      for (const { integration } of targets) notificationLog.expired?.saveAhead(flushed, integration)
    const own = targets.flatMap(({ activity }) => activity?.attempt?.notification ?? [])
    const underWay = withheld.length > 0 ? [...own, ...loops.indirectAttemptsOf(flushed.path.group)] : []
    return underWay.every((attempt) => firingIn(attempt).isSubsetOf(firingIn(flushed)))
  }

  /** Call this at a start, with the alerts that are in groups. See `markAtStart`. */
  markMissed(inGroups: ReadonlySet<string> | undefined): void {
    const { alerts, deliveries, notificationLog } = this.#sources
    const labelsOf = (id: string) => (inGroups?.has(id) ? alerts.find(id)?.labels : undefined)
    markAtStart(labelsOf, { notificationLog, loops: deliveries.loops })
  }

  /** Call this when a group has closed, or a reload has stopped it. */
  groupStopped(group: Group): void {
    this.#handles.release(group)
    this.withheld.close(group.key)
  }

  /** If no alert of a notification's group fires any more, returns its resolved alerts, including the withheld ones. */
  endedAlertsOf(notification: Notification): readonly Alert[] {
    const group = this.#groupOf(notification)
    const alerts = group && closingTime(group.route) === 'after the group' ? [...group.alerts] : []
    if (alerts.length === 0 || !alerts.every((alert) => isResolvedAt(alert, notification.now))) return []
    const withheld = [...(this.withheld.get(notification.path.group)?.alerts ?? [])]
    return [...alerts, ...withheld.filter(({ labels }) => !group?.has(labels.fingerprint))]
  }

  /** For a forecast: returns the resolutions that an integration gets if a flush at `at` sends it nothing. */
  expectedAt(at: Instant, snapshot: Notification, target: Target): readonly Alert[] {
    const route = this.#groupOf(snapshot)?.route
    if (route === undefined || !this.#isWanted(route, [snapshot], target.integration, at)) return []
    return this.incidents.lackedBy(target, { ...snapshot, alerts: this.endedAlertsOf(snapshot) }).alerts
  }

  /**
   * A retired path gets nothing while one of its alerts fires, because the message would list that alert, and page
   * someone who is off call. The group may forget its resolved alerts if all results are true.
   */
  #closeRetired({ notification, recipients }: Incident, all: readonly Incident[], group: GroupHandle) {
    const { config, pipeline } = this.#sources.current()
    const { path, groupKey, alerts, now } = notification
    const route = this.#groupOf(notification)?.route ?? config.route
    // If a reload has replaced the incident's route, the new route's time intervals must not mute the resolution.
    const isOwn = route.receiver === routeReceiverOf(notification)
    const times = isOwn ? {} : { muteTimeIntervals: [], activeTimeIntervals: [] }
    // The page for `DiskFull` is still being sent when it resolves. The next flush must close that incident.
    const attempts = this.#sources.deliveries.loops.indirectAttemptsOf(path.group)
    const isOpening = attempts.some((each) => each.groupKey === groupKey && firingIn(each).size > 0)
    // Before version 0.5, the members of a rota had one key, and so may share an incident.
    const sharing = all.filter((other) => other.notification.groupKey === groupKey)
    const hasFiring = alerts.some((alert) => !isResolvedAt(alert, now) && isPendingAt(sharing, alert, now))
    const sent = recipients.map((recipient) => {
      const pending = alerts.filter((alert) => isResolvedAt(alert, now) && isResolutionPending(recipient, alert, now))
      if (pending.length === 0) return true
      // The group keeps the resolved alerts until the last one resolves, unless the integration never gets them.
      if (hasFiring) return !recipient.sendResolved
      const named = { ...notification, ...times, receiver: namedReceiver(notification), alerts: pending }
      const closing = { ...recipient, notification: { ...notification, alerts: pipeline.unsuppressed(named) } }
      return closing.notification.alerts.length === 0 || this.#send(closing, route, group)
    })
    return [!isOpening, ...sent]
  }

  /** Closes the incidents that no open group is responsible for. Resolves with true if none has to be tried again. */
  #afterGroup(incidents: readonly LeftOpen[], group: Group, flush: Notification): Promise<boolean> {
    const { current } = this.#sources
    this.#handles.drop(group)
    const results = incidents.map(async ({ notification, integration, last, routes }) => {
      const { alerts, routeId, now } = notification
      const receivers = new Set(routes.map(({ receiver }) => receiver))
      const isReopened = () => this.#groupsOf(notification).some(({ route }) => receivers.has(route.receiver))
      // The time intervals of a route apply only to its own receiver, not to one that a reload has replaced.
      const own = routes.filter(({ receiver }) => receiver === routeReceiverOf(notification))
      const isWanted = routes.some((route) => this.#isWanted(route, own, integration, now))
      if (!isWanted || isReopened() || last?.mayStillFire(alerts)) return true
      const route = routes.find(({ id }) => id === routeId) as Route
      const { labels: routeLabels } = await current().renderRouteLabels({ ...notification, receiver: route.receiver })
      const closing = { integration, notification: { ...notification, routeLabels }, isReopened }
      return group.isCurrent(flush) && this.#send(closing, route, group)
    })
    return allTrue(results)
  }

  /** @param timed the routes to the integration. It is in a mute time if all of them are */
  #isWanted(route: Route, timed: readonly TimedRoute[], integration: IntegrationRef, at: Instant): boolean {
    const { timeIntervals } = this.#sources.current().config
    const isMuted = timed.length > 0 && timed.every((each) => mutedByTimes(each, timeIntervals, at).length > 0)
    return closingTime(route, isMuted ? integration : undefined) === 'after the group'
  }

  #groupOf(notification: Notification): Group | undefined {
    return this.#groupsOf(notification).find(({ route }) => route.id === notification.routeId)
  }

  #groupsOf({ path }: Notification): readonly Group[] {
    return this.#sources.current().dispatcher.groupsWithKey(path.group)
  }

  /** The message passes neither its step nor its fallback, but must say how it got to the receiver, as the page did. */
  #send(closing: Omit<Closing, 'groups'>, route: Route, group: GroupHandle): Promise<boolean> {
    const { current, deliveries } = this.#sources
    const { path, alerts } = closing.notification
    const { step } = path
    const after = step && stepsOf(route, current()).find(({ id }) => id === step.id)?.after
    const marked = step && {
      alerts: alerts.map((alert) => withMarks(alert, { escalation: { from: step.from, after } })),
      notDue: alerts.map(({ labels }) => labels.fingerprint),
    }
    const notification = withFallbackMarks({ ...closing.notification, ...marked })
    const groups = () => this.#groupsOf(notification)
    return deliveries.loops.closeIncident({ ...closing, notification, groups }, this.#handles.open(group, notification))
  }
}

async function allTrue(results: readonly (boolean | Promise<boolean>)[]): Promise<boolean> {
  return (await Promise.all(results)).every(Boolean)
}
