// A configuration with everything that is built from it, and that a reload therefore replaces: the receivers, the
// inhibitor, the pipeline and the dispatcher. It answers the questions whose answers depend on the configuration.

import type { MessageComposer } from '../../integrations/composing/message-composer.ts'
import type { Integration } from '../../integrations/integration.ts'
import {
  hasTemplates,
  type RenderedRouteLabels,
  renderRouteLabels,
  type UnrenderedNotification,
} from '../../integrations/rendering/render-route-labels.ts'
import { budgetFor } from '../../integrations/rendering/renderers.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { isFromOutbox } from '../../model/delivery-path.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { isUnconfirmed } from '../../model/extension.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import type { MatcherIndex } from '../../model/matchers/matcher-index.ts'
import { type Notification, namedReceiver } from '../../model/notification.ts'
import { type Duration, hour, type Instant } from '../../model/time/instant.ts'
import type { TimeSpan } from '../../model/time/zoned-time.ts'
import type { SlowMatches } from '../../platform/event-loop/slow-matches.ts'
import type { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { Config } from '../config/config.ts'
import type { RecheckedAlert, RecheckScope } from '../delivery/current-state.ts'
import type { DeliveryChain } from '../delivery/delivery-chain.ts'
import { firingMessage } from '../delivery/delivery-status.ts'
import type { DeliveryOptions } from '../delivery/retries/delivery-loops.ts'
import { Dispatcher } from '../dispatch/dispatcher.ts'
import { type Group, groupKeyFor, snapshotOf } from '../dispatch/group.ts'
import type { GroupTimers } from '../dispatch/group-timers.ts'
import type { Escalator } from '../escalation/escalator.ts'
import { renotifyOfNew } from '../escalation/progress.ts'
import { type AlertExplanation, explainAlert, hypotheticalAlert } from '../explain/explain-alert.ts'
import { type Flushes, Forecaster, type ForecastSources } from '../explain/forecast.ts'
import type { Handovers } from '../flush/handovers.ts'
import { recheckAlerts } from '../flush/recheck-alerts.ts'
import { type RenotifyTriggers, withDeliveryHints } from '../flush/renotify-triggers.ts'
import type { RestoredRoutes } from '../flush/restored-routes.ts'
import type { RetiredPaths } from '../flush/retired-paths.ts'
import { Inhibitor } from '../inhibition/inhibitor.ts'
import type { InhibitRuleConfig } from '../inhibition/rule-schema.ts'
import { Pipeline } from '../pipeline/pipeline.ts'
import { isShift, startOfShift } from '../pipeline/shifts.ts'
import { mutedByTimes } from '../pipeline/time-intervals.ts'
import type { RotaStore } from '../rotas/rota-store.ts'
import type { Route } from '../routing/route.ts'
import type { EndedSilences } from '../silences/ended-silences.ts'
import type { SilenceStore } from '../silences/silence-store.ts'
import type { UnconfirmedAlerts } from '../unconfirmed/unconfirmed-alerts.ts'
import { buildReceivers, type ReceiverOptions } from './build-receivers.ts'
import { matcherListsOf } from './matcher-lists.ts'

export interface GenerationOptions extends ReceiverOptions, Pick<DeliveryOptions, 'turns' | 'traceStage'> {
  readonly bus: EventBus
  /** Calls `notify`, and traces the flush until the promise resolves. */
  readonly traceFlush?: ((notification: Notification, notify: () => Promise<boolean>) => Promise<boolean>) | undefined
  readonly alerts: AlertStore
  readonly silences: SilenceStore
  readonly groupTimers: GroupTimers
  /** Matches regular expressions in a worker thread if they take too long for the main thread. */
  readonly slowMatches: SlowMatches
  /** The retention of the notification log. */
  readonly retention: Duration
}

/** What all generations of a server share. */
interface SharedServices {
  readonly deliveries: DeliveryChain
  readonly acknowledgements: AcknowledgementStore
  readonly escalator: Escalator
  readonly retiredPaths: RetiredPaths
  readonly restoredRoutes: RestoredRoutes
  readonly rotas: RotaStore
  readonly handovers: Pick<Handovers, 'firstIn'>
  readonly endedSilences: EndedSilences
  /** No group is flushed before this time. */
  readonly startAt: () => Instant
  readonly unconfirmed: UnconfirmedAlerts
}

/** A forecast costs as much as a flush, does not yield to the event loop, and is asked for far more often. */
const maxForecastAlerts = 1000

export class Generation {
  readonly config: Config
  readonly receivers: ReadonlyMap<string, readonly Integration[]>
  readonly inhibitor: Inhibitor
  readonly pipeline: Pipeline
  readonly dispatcher: Dispatcher
  readonly #options: GenerationOptions & SharedServices
  /** The lists of matchers with which routes and inhibition rules match alerts. */
  readonly #matcherLists: MatcherIndex<readonly Matcher[]>
  readonly #receiverLabels: ReadonlyMap<string, LabelSet>
  readonly #forecastSources: ForecastSources &
    Pick<SharedServices, 'acknowledgements' | 'deliveries' | 'escalator' | 'rotas'>
  /** If undefined, all labels of routes are rendered in the main thread, however long that takes. */
  readonly #composer: MessageComposer | undefined

  /** Starts nothing. Throws an Error if an integration cannot be built. */
  constructor(config: Config, options: GenerationOptions & SharedServices) {
    const { clock, bus, silences, deliveries, escalator, retiredPaths, traceFlush = (_, notify) => notify() } = options
    const receiversWithIncidents = [
      ...escalator.receiversOfSteps(),
      ...deliveries.receiversWithIncidents({ hasRotas: config.rotas.size > 0 }),
    ]
    const { acknowledgements, buildIntegration, externalURL, runComposeJob, traceAttempt } = options
    const { receivers, composer } = buildReceivers(config, {
      acknowledgements,
      buildIntegration,
      clock,
      externalURL,
      receiversWithIncidents,
      runComposeJob,
      traceAttempt,
    })
    this.#receiverLabels = new Map(config.receivers.map((receiver) => [receiver.name, receiver.labels]))
    this.#options = options
    this.config = config
    this.receivers = receivers
    this.inhibitor = new Inhibitor(config.inhibitRules, (target) => options.unconfirmed.waitsForCauseUntil(target))
    this.#matcherLists = matcherListsOf(config)
    this.#composer = composer
    this.pipeline = new Pipeline({
      bus,
      inhibitor: this.inhibitor,
      silences,
      receiverLabels: (receiver) => this.#receiverLabels.get(receiver),
      withDeliveryHints: (notification) => this.withDeliveryHints(notification),
      timeIntervals: config.timeIntervals,
      traceStage: options.traceStage,
      delivery: deliveries.delivery,
      withhold: (flushed, withheld, group) => deliveries.withhold(flushed, withheld, group),
    })
    this.#forecastSources = {
      acknowledgements,
      deliveries,
      escalator,
      rotas: options.rotas,
      silences,
      pipeline: this.pipeline,
      timeIntervals: config.timeIntervals,
    }
    this.dispatcher = new Dispatcher({
      clock,
      bus,
      route: config.route,
      startAt: options.startAt,
      settling: () => options.turns.settling?.(),
      timers: options.groupTimers,
      hasNotified: (key, { route, labels, alert }) => {
        const snapshot = snapshotOf({ route, key, labels, alerts: [alert] }, clock.now())
        return deliveries.delivery.openAlerts(snapshot).size > 0 || retiredPaths.hasPendingResolution(snapshot)
      },
      restoredAt: (route) => options.restoredRoutes.timeOf(route),
      isPendingOnRetiredPath: ({ route, labels, alert }) =>
        retiredPaths.hasPendingResolution(
          snapshotOf({ route, key: groupKeyFor(route, labels), labels, alerts: [alert] }, clock.now()),
        ),
      retention: options.retention,
      notify: (notification, group) => {
        options.unconfirmed.flushed(group, notification)
        return escalator.flush(notification, group, () =>
          traceFlush(notification, () => this.notify(notification, group)),
        )
      },
      onGroupStop: (group) => {
        deliveries.delivery.release(group)
        retiredPaths.release(group)
        escalator.stopped(group)
      },
    })
  }

  /** Returns the rule by which an alert with these labels is inhibited at `now`, if there is one. */
  findInhibitRule(labels: LabelSet, now: Instant): InhibitRuleConfig | undefined {
    const { inhibitor, config } = this
    const inhibition = inhibitor.findInhibition(labels, now)
    return inhibition && config.inhibitRules[inhibition.rule]
  }

  /**
   * Prepares routing and inhibition for alerts with these labels. Must be called before the alerts are stored, because
   * the main thread matches the alerts with routes and inhibition rules as soon as they are stored. Returns undefined
   * if there is nothing to wait for.
   */
  computeSlowMatches(labelSets: readonly LabelSet[]): Promise<void> | undefined {
    const { slowMatches } = this.#options
    return slowMatches.compute((labels) => this.#matcherLists.findSlowMatcher(labels), labelSets)
  }

  /**
   * The labels of a group's route, rendered with the current alerts of the group. Returns a promise only if that takes
   * long.
   */
  routeLabels({ route, labels, alerts }: Group, now: Instant): LabelSet | Promise<LabelSet> {
    const { receiver, labels: routeLabels } = route
    if (!hasTemplates(routeLabels)) return routeLabels
    const group = { receiver, groupLabels: labels, routeLabels, alerts: [...alerts], now }
    const rendered = this.#renderRouteLabels(group)
    return rendered instanceof Promise ? rendered.then((result) => result.labels) : rendered.labels
  }

  /**
   * See `explainAlert`.
   * @param at now, or a later time
   */
  explain(labels: LabelSet, at: Instant): AlertExplanation {
    const { config: rules, inhibitor, dispatcher } = this
    const { alerts, clock } = this.#options
    const now = Math.min(at, clock.now())
    return explainAlert(alerts.get(labels.fingerprint) ?? hypotheticalAlert(labels, now), {
      ...this.#forecastSources,
      ...{ rules, inhibitor, dispatcher, now, at },
      flushesOf: (group) => this.flushesOf(group),
    })
  }

  /** When a group is flushed from now on. */
  flushesOf(group: Group): Flushes {
    const { clock, startAt, escalator, handovers } = this.#options
    const { nextFlush: phase, route } = group
    const from = Math.max(clock.now(), startAt())
    const { waits, steps = [], nextStepAt, flushBeforeStep = phase } = escalator.viewOf(group) ?? {}
    const handoverIn = (span: TimeSpan): Instant | undefined => handovers.firstIn(route, span)
    const handover = group.timer.flushes > 0 ? handoverIn({ first: clock.now() + 1, last: phase }) : undefined
    const first = Math.max(Math.min(handover ?? phase, flushBeforeStep), from)
    return {
      first,
      phase,
      interval: route.groupInterval,
      handoverIn,
      // A new group is first reviewed at its flush.
      escalation:
        waits && steps.length > 0 ? { waits, nextStepAt, from: escalator.of(group) ? from : first } : undefined,
    }
  }

  /**
   * When the receiver of a group gets its next message if no alert changes. Undefined if none is in sight, or the group
   * is too large.
   */
  nextNotification(group: Group, now: Instant): Instant | undefined {
    if (group.size > maxForecastAlerts) return undefined
    const snapshot = snapshotOf(group, now)
    const { deliveries, rotas, retiredPaths } = this.#options
    const firstMessageAt = (at: Instant): Instant | undefined => {
      const duty = rotas.dutyAt(snapshot.receiver, at)
      const played = duty ? retiredPaths.leftToMember(snapshot, group, at) : snapshot
      const forecaster = new Forecaster(played, { ...this.flushesOf(group), duty }, this.#forecastSources)
      const [own] = deliveries.delivery.destinationsOf({ ...snapshot, now: at }, group)
      const times = own?.targets.flatMap((target) => forecaster.next(target)?.at ?? []) ?? []
      return times.length === 0 ? undefined : Math.min(...times)
    }
    const handover = rotas.dutyAt(snapshot.receiver, now)?.endsAt
    return firstMessageAt(now) ?? (handover && Number.isFinite(handover) ? firstMessageAt(handover) : undefined)
  }

  /** Returns those of a group's alerts that no integration of its receiver has been sent as firing. */
  unsent({ route, key, labels }: Group, alerts: readonly Alert[], now: Instant): readonly Alert[] {
    const [own] = this.#options.deliveries.delivery.destinationsOf(snapshotOf({ route, key, labels, alerts: [] }, now))
    return alerts.filter(
      (alert) => !own?.targets.some(({ deliveryStatusOf }) => firingMessage(deliveryStatusOf(alert.labels))),
    )
  }

  /** See `CurrentState.recheck`. */
  recheck(copies: readonly Alert[], scopeOf: (alert: Alert) => RecheckScope): readonly RecheckedAlert[] {
    const { alerts, escalator, rotas, clock } = this.#options
    return recheckAlerts(copies, scopeOf, {
      root: this.config.route,
      alerts,
      escalator,
      rotas,
      pipeline: this.pipeline,
      dispatcher: this.dispatcher,
      now: clock.now(),
    })
  }

  /** See `CurrentState.withDeliveryHints`. */
  withDeliveryHints(notification: Notification): Notification {
    if (isFromOutbox(notification.path)) return notification
    const { alerts, now, notDue = [], path } = notification
    const background = this.#escalationStateOf(notification)
    const amended = withDeliveryHints(notification, background)
    // A person who asks for a step knows better than a missing resend.
    const isRequested = path.step !== undefined && background.escalation?.requested.includes(path.step.id)
    const waiting = isRequested ? [] : alerts.filter((alert) => !isResolvedAt(alert, now) && this.#waits(alert, now))
    if (waiting.length === 0 && !alerts.some(({ extension }) => extension)) return amended
    // A forecast assumes that the alerts which are confirmed now go on being resent.
    const present = Math.min(now, this.#options.clock.now())
    const areUnconfirmed = alerts.every((alert) => isResolvedAt(alert, now) || isUnconfirmed(alert, present))
    const fingerprints = waiting.map(({ labels }) => labels.fingerprint)
    return { ...amended, isUnconfirmed: areUnconfirmed, notDue: [...new Set([...notDue, ...fingerprints])] }
  }

  /** The names of the time intervals that mute a route at `now`. */
  mutedBy(route: Route, now: Instant): readonly string[] {
    return mutedByTimes(route, this.config.timeIntervals, now)
  }

  /**
   * Runs the pipeline after the labels of the route are rendered, and the slow regular expressions of silences are
   * matched. Worker threads may have to do this. If the group is flushed again in the meantime, the later notification
   * replaces this one, and the promise resolves with false.
   */
  notify(flushed: Notification, group: Pick<Group, 'isCurrent'>): Promise<boolean> {
    const notification = this.#leavesResolutionToDuplicate(flushed)
      ? { ...flushed, notifyResolvedWhenMuted: false }
      : flushed
    const rendered = this.#renderRouteLabels(notification)
    const slow = this.#options.silences.computeSlowMatches(notification.alerts.map(({ labels }) => labels))
    const ended = this.#options.endedSilences.computeSlowMatches(notification)
    if (slow === undefined && ended === undefined && !(rendered instanceof Promise))
      return this.#run(this.#withRouteLabels(notification, rendered), group)
    return Promise.all([rendered, slow, ended]).then(
      ([result]) => group.isCurrent(notification) && this.#run(this.#withRouteLabels(notification, result), group),
    )
  }

  /** The flush of a group also serves the former ways of its steps. */
  #run(notification: Notification, group: object): Promise<boolean> {
    if (this.#holdsResolutions(notification)) {
      this.#options.deliveries.delivery.drop(group)
      return Promise.resolve(false)
    }
    const closing = notification.path.step ? undefined : this.#options.retiredPaths.close(notification, group)
    if (closing === undefined) return this.pipeline.run(notification, group)
    return Promise.all([this.pipeline.run(closing.rest, group), closing.isDone]).then((results) =>
      results.every(Boolean),
    )
  }

  #waits(alert: Alert, now: Instant): boolean {
    return this.#options.unconfirmed.waitsUntil(alert, now) > now
  }

  /**
   * Alone, a resolution that waits would close the incident of alerts that have not been resent yet. Beside a firing
   * alert, it goes.
   */
  #holdsResolutions(notification: Notification): boolean {
    const { alerts, now } = notification
    return (
      alerts.some((alert) => isResolvedAt(alert, now) && this.#waits(alert, now)) &&
      this.pipeline.unsuppressed(notification).every((alert) => isResolvedAt(alert, now) || this.#waits(alert, now))
    )
  }

  /**
   * Two shifts with one receiver may have the same key, and so share an incident. Only one of them closes it: the one
   * on duty, or else the first.
   */
  #leavesResolutionToDuplicate({ notifyResolvedWhenMuted, path, routeId, alerts, now }: Notification): boolean {
    if (!notifyResolvedWhenMuted) return false
    const groups = this.dispatcher.groupsWithKey(path.group)
    const own = groups.find(({ route }) => route.id === routeId)
    const isOnDuty = ({ route }: Group): boolean => this.mutedBy(route, now).length === 0
    if (own === undefined || groups.length === 1 || isOnDuty(own)) return false
    const duplicates = groups.filter(
      (group) =>
        group.route.receiver === own.route.receiver && alerts.every(({ labels }) => group.has(labels.fingerprint)),
    )
    return (duplicates.find(isOnDuty) ?? duplicates.find(({ route }) => route.notifyResolvedWhenMuted) ?? own) !== own
  }

  #escalationStateOf(notification: Notification): RenotifyTriggers {
    const { escalator, deliveries, endedSilences, retention } = this.#options
    const { timeIntervals } = this.config
    const { path, now, repeatInterval, alerts } = notification
    const dutyStart = deliveries.delivery.dutyStartOf(notification)
    const escalation = escalator.escalationStateOf(notification)
    // The waits of a step stand for all that follows.
    if (path.step !== undefined || alerts.length === 0) return { dutyStart, escalation }
    // An earlier start is followed by a repeat anyway.
    const within = Math.min(Math.max(repeatInterval, hour), retention)
    return {
      silenceEnd: endedSilences.lastEnd(notification, this.#receiverLabels.get(namedReceiver(notification))),
      shiftStart: isShift(notification, timeIntervals)
        ? startOfShift(notification, timeIntervals, { now, within })
        : undefined,
      unnoticedStart: this.#newAlertOnRestoredRoute(notification),
      episodeStarts: deliveries.fallbacks.episodeStartsOf(deliveries.delivery.toOnCall(notification)),
      dutyStart,
      escalation,
    }
  }

  /**
   * Returns the time before which an entry of the notification log is outdated, because an alert has started again
   * while the route was gone.
   */
  #newAlertOnRestoredRoute({ path, routeId, alerts, now }: Notification): Instant | undefined {
    const restoredAt = this.dispatcher
      .groupsWithKey(path.group)
      .find(({ route }) => route.id === routeId)?.routeRestoredAt
    if (restoredAt === undefined) return undefined
    let lastStart = 0
    for (const alert of alerts)
      if (!isResolvedAt(alert, now)) lastStart = Math.max(lastStart, renotifyOfNew(alert, now).at)
    return Math.min(lastStart, restoredAt)
  }

  /** Returns a promise only if rendering the labels takes long. */
  #renderRouteLabels(notification: UnrenderedNotification): RenderedRouteLabels | Promise<RenderedRouteLabels> {
    const externalURL = this.#options.externalURL()
    if (this.#composer !== undefined) return this.#composer.renderRouteLabels(notification, externalURL)
    const budget = budgetFor(notification.alerts)
    return renderRouteLabels(notification, { templates: this.config.templateSet, externalURL, budget })
  }

  #withRouteLabels(notification: Notification, { labels, failed }: RenderedRouteLabels): Notification {
    const { groupKey } = notification
    for (const { label, error } of failed) {
      this.#options.bus.emit({ type: 'route label failed', groupKey, label, error })
    }
    return labels === notification.routeLabels ? notification : { ...notification, routeLabels: labels }
  }
}
