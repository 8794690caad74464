// A configuration with everything that is built from it, and that a reload therefore replaces: the receivers, the inhibitor, the pipeline and
// the dispatcher. It answers the questions whose answers depend on the configuration.

import type { Integration } from '../../integrations/integration.ts'
import type { RenderedRouteLabels } from '../../integrations/rendering/render-route-labels.ts'
import { hasTemplates } from '../../integrations/rendering/render-route-labels.ts'
import type { Alert } from '../../model/alert.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import type { MatcherIndex } from '../../model/matchers/matcher-index.ts'
import type { Notification } from '../../model/notification.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { SlowMatches } from '../../platform/event-loop/slow-matches.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { Config } from '../config/config.ts'
import { Dispatcher } from '../dispatch/dispatcher.ts'
import type { Group } from '../dispatch/group.ts'
import type { GroupTimers } from '../dispatch/group-timers.ts'
import { Inhibitor } from '../inhibition/inhibitor.ts'
import type { InhibitRuleConfig } from '../inhibition/rule-schema.ts'
import type { DeliveriesOptions } from '../pipeline/delivery/deliveries.ts'
import type { Fallbacks } from '../pipeline/delivery/fallbacks.ts'
import { Pipeline } from '../pipeline/pipeline.ts'
import type { ReviewedAlert } from '../pipeline/present-state.ts'
import { mutedByTimes } from '../pipeline/time-intervals.ts'
import type { Route } from '../routing/route.ts'
import type { EndedSilences } from '../silences/ended-silences.ts'
import type { SilenceStore } from '../silences/silence-store.ts'
import type { ReceiverOptions } from './build-receivers.ts'
import { buildReceivers } from './build-receivers.ts'
import type { AlertExplanation } from './explain-alert.ts'
import { explainAlert, hypotheticalAlert } from './explain-alert.ts'
import { matcherListsOf } from './matcher-lists.ts'
import { nextNotification } from './next-notification.ts'
import { alertsInGroupOf, reviewAlerts } from './review-alerts.ts'
import type { RenderRouteLabels } from './route-label-renderer.ts'
import { routeLabelRenderer } from './route-label-renderer.ts'

export interface GenerationOptions extends ReceiverOptions, Pick<DeliveriesOptions, 'turns' | 'traceStage'> {
  readonly bus: EventBus
  /** Calls `notify`, and traces the flush until the promise resolves. */
  readonly traceFlush?: (notification: Notification, notify: () => Promise<boolean>) => Promise<boolean>
  readonly alerts: AlertStore
  readonly silences: SilenceStore
  readonly groupTimers: GroupTimers
  /** Matches regular expressions in a worker thread if they take too long for the main thread. */
  readonly slowMatches: SlowMatches
  /** The retention of the notification log. A longer repeat_interval causes a warning. */
  readonly retention: Duration
}

/** What all generations of a server share. */
interface LastingParts {
  readonly deliveries: Fallbacks
  readonly endedSilences: EndedSilences
  /** No group is flushed before this time. */
  readonly startAt: () => Instant
}

export class Generation {
  readonly config: Config
  readonly receivers: ReadonlyMap<string, readonly Integration[]>
  readonly inhibitor: Inhibitor
  readonly dispatcher: Dispatcher
  readonly #options: GenerationOptions & LastingParts
  /** The lists of matchers with which routes and inhibition rules match alerts. */
  readonly #matcherLists: MatcherIndex<readonly Matcher[]>
  readonly #pipeline: Pipeline
  readonly #renderRouteLabels: RenderRouteLabels

  /** Starts nothing. Throws an Error if an integration cannot be built. */
  constructor(config: Config, options: GenerationOptions & LastingParts) {
    const { clock, bus, silences, deliveries, endedSilences, traceFlush = (_, notify) => notify() } = options
    const { receivers, composer } = buildReceivers(config, options)
    const labels = new Map(config.receivers.map((receiver) => [receiver.name, receiver.labels]))
    this.#options = options
    this.config = config
    this.receivers = receivers
    this.inhibitor = new Inhibitor(config.inhibitRules)
    this.#matcherLists = matcherListsOf(config)
    this.#renderRouteLabels = routeLabelRenderer({ config, composer, externalURL: options.externalURL })
    this.#pipeline = new Pipeline({
      bus,
      inhibitor: this.inhibitor,
      silences,
      receiverLabels: (receiver) => labels.get(receiver),
      lastSilenceEnd: (notification) => endedSilences.lastEnd(notification, labels.get(notification.receiver)),
      timeIntervals: config.timeIntervals,
      traceStage: options.traceStage,
      deliveries,
    })
    this.dispatcher = new Dispatcher({
      clock,
      bus,
      route: config.route,
      startAt: options.startAt,
      settling: () => options.turns.settling?.(),
      timers: options.groupTimers,
      retention: options.retention,
      notify: (notification, group) => {
        const own = traceFlush(notification, () => this.notify(notification, group))
        const others = options.groupExtension?.()?.flushed(notification, group)
        return others === undefined ? own : Promise.all([own, others]).then((results) => results.every(Boolean))
      },
      onGroupStop: (group) => {
        deliveries.release(group)
        options.groupExtension?.()?.stopped(group)
      },
    })
  }

  /** All open groups. */
  groups(): Iterable<Group> {
    return this.dispatcher.groups()
  }

  /** Returns the rule by which an alert with these labels is inhibited at `now`, if there is one. */
  findInhibitRule(labels: LabelSet, now: Instant): InhibitRuleConfig | undefined {
    const { inhibitor, config } = this
    const inhibition = inhibitor.findInhibition(labels, now)
    return inhibition && config.inhibitRules[inhibition.rule]
  }

  /**
   * Prepares routing and inhibition for alerts with these labels. Must be called before the alerts are stored, because the main thread
   * matches the alerts with routes and inhibition rules as soon as they are stored. Returns undefined if there is nothing to wait for.
   */
  computeSlowMatches(labelSets: readonly LabelSet[]): Promise<void> | undefined {
    const { slowMatches } = this.#options
    return slowMatches.compute((labels) => this.#matcherLists.findSlowMatcher(labels), labelSets)
  }

  /** The labels of a group's route, rendered with the current alerts of the group. Returns a promise only if that takes long. */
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
    const { alerts, silences, deliveries: fallbacks, clock } = this.#options
    const now = Math.min(at, clock.now())
    return explainAlert(alerts.get(labels.fingerprint) ?? hypotheticalAlert(labels, now), {
      ...{ rules, inhibitor, dispatcher, silences, fallbacks, now, at },
      startAt: this.#options.startAt(),
      pipeline: this.#pipeline,
    })
  }

  /** When the receiver of a group is notified next. See `nextNotification`. */
  nextNotification(group: Group, now: Instant): Instant | undefined {
    return nextNotification(group, this.#pipeline, now)
  }

  /** See `PresentState.review`. */
  review(copies: readonly Alert[], receiver: string): readonly ReviewedAlert[] {
    const { alerts, clock } = this.#options
    return reviewAlerts(copies, receiver, {
      root: this.config.route,
      alerts,
      pipeline: this.#pipeline,
      now: clock.now(),
    })
  }

  /** See `Pipeline.unsuppressed`. */
  unsuppressed(notification: Notification): readonly Alert[] {
    return this.#pipeline.unsuppressed(notification)
  }

  /** See `PresentState.groupOf`. */
  groupOf(notification: Notification): Iterable<Alert> {
    return alertsInGroupOf(notification, { root: this.config.route, dispatcher: this.dispatcher })
  }

  /** The names of the time intervals that mute a route at `now`. */
  mutedBy(route: Route, now: Instant): readonly string[] {
    return mutedByTimes(route, this.config.timeIntervals, now)
  }

  /**
   * Runs the pipeline after the labels of the route are rendered, and the slow regular expressions of silences are matched. Worker threads may
   * have to do this. If the group is flushed again in the meantime, the later notification replaces this one, and the promise resolves with
   * false.
   */
  notify(notification: Notification, group: Pick<Group, 'isCurrent'>): Promise<boolean> {
    const rendered = this.#renderRouteLabels(notification)
    const slow = this.#options.silences.computeSlowMatches(notification.alerts.map(({ labels }) => labels))
    const ended = this.#options.endedSilences.computeSlowMatches(notification)
    if (slow === undefined && ended === undefined && !(rendered instanceof Promise))
      return this.#pipeline.run(this.#withRouteLabels(notification, rendered), group)
    return Promise.all([rendered, slow, ended]).then(
      ([result]) =>
        group.isCurrent(notification) && this.#pipeline.run(this.#withRouteLabels(notification, result), group),
    )
  }

  #withRouteLabels(notification: Notification, { labels, failed }: RenderedRouteLabels): Notification {
    const { groupKey } = notification
    for (const { label, error } of failed) {
      this.#options.bus.emit({ type: 'route label failed', groupKey, label, error })
    }
    return labels === notification.routeLabels ? notification : { ...notification, routeLabels: labels }
  }
}
