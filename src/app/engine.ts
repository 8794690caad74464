// Runs everything that a reload of the configuration replaces: the route tree, the inhibition rules, the receivers, the
// pipeline and the dispatcher. Alerts, silences and the notification log do not depend on the configuration, so the
// engine receives them as options.

import type { AlertStore } from '../alerts/alert-store.ts'
import type { AlertExplanation } from '../api/api-deps.ts'
import type { Config } from '../config/config.ts'
import type { LoadScope } from '../config/load-config.ts'
import { newlyRefused, statusOf } from '../config/parts/part-snapshots.ts'
import { Dispatcher } from '../dispatch/dispatcher.ts'
import type { Group } from '../dispatch/group.ts'
import type { GroupTimers } from '../dispatch/group-timers.ts'
import { every, type Timer } from '../event-loop/clock.ts'
import { shareNextRun } from '../event-loop/share-next-run.ts'
import type { SlowMatches } from '../event-loop/slow-matches.ts'
import type { EventBus } from '../events/event-bus.ts'
import { Inhibitor } from '../inhibition/inhibitor.ts'
import type { InhibitRuleConfig } from '../inhibition/rule-schema.ts'
import type { Integration } from '../integrations/integration.ts'
import { hasTemplates, type RenderedRouteLabels } from '../integrations/rendering/render-route-labels.ts'
import type { Alert } from '../model/alert.ts'
import type { DeliveryState } from '../model/delivery-policy.ts'
import type { Fingerprint } from '../model/labels/fingerprint.ts'
import type { LabelSet } from '../model/labels/label-set.ts'
import type { Matcher } from '../model/matchers/matcher.ts'
import type { MatcherIndex } from '../model/matchers/matcher-index.ts'
import type { Notice } from '../model/notice.ts'
import type { Notification } from '../model/notification.ts'
import { type Duration, type Instant, minute } from '../model/time/instant.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'
import { Deliveries, type DeliveriesOptions } from '../pipeline/delivery/deliveries.ts'
import { Fallbacks } from '../pipeline/delivery/fallbacks.ts'
import { RateLimits } from '../pipeline/delivery/rate-limits.ts'
import type { Redelivery } from '../pipeline/delivery/redeliver.ts'
import { Outbox } from '../pipeline/outbox/outbox.ts'
import { Pipeline } from '../pipeline/pipeline.ts'
import { mutedByTimes } from '../pipeline/time-intervals.ts'
import type { RecordStore } from '../records/record-store.ts'
import type { Route } from '../routing/route.ts'
import { summarizeProblem } from '../schema/config-error.ts'
import type { SilenceStore } from '../silences/silence-store.ts'
import { EndedSilences } from '../silences/upkeep/ended-silences.ts'
import { explainAlert, hypotheticalAlert } from './explain-alert.ts'
import { buildReceivers, type ReceiverOptions } from './generation/build-receivers.ts'
import { matcherListsOf } from './generation/matcher-lists.ts'
import { type RenderRouteLabels, routeLabelRenderer } from './generation/route-label-renderer.ts'

/** Interval between removals of resolved alerts from the inhibitor. */
const inhibitorGcInterval: Duration = 15 * minute

export interface EngineOptions
  extends Pick<DeliveriesOptions, 'turns' | 'traceStage' | 'isAcknowledged'>,
    ReceiverOptions {
  readonly bus: EventBus
  readonly random: () => number
  /** Begins the span in which this number of alerts is routed. Returns undefined if nothing is traced. */
  readonly traceDispatch?: (alerts: number) => { end(): void } | undefined
  /** Calls `notify`, and traces the flush until the promise resolves. */
  readonly traceFlush: (notification: Notification, notify: () => Promise<boolean>) => Promise<boolean>
  readonly alerts: AlertStore
  readonly silences: SilenceStore
  readonly notificationLog: NotificationLog
  readonly records: RecordStore
  readonly groupTimers: GroupTimers
  /** Matches regular expressions in a worker thread if they take too long for the main thread. */
  readonly slowMatches: SlowMatches
  /** The retention of the notification log. A longer repeat_interval causes a warning. */
  readonly retention: Duration
  /** No group is flushed before this time. */
  readonly startAt: Instant
  /** The path of the configuration file, for messages. */
  readonly configFile: string
  /** Loads the configuration file. Throws an Error with all problems of the file. */
  readonly loadConfig: (scope: LoadScope) => Promise<Config>
}

/** A configuration with everything that was built from it. */
interface Generation {
  readonly config: Config
  readonly receivers: ReadonlyMap<string, readonly Integration[]>
  readonly inhibitor: Inhibitor
  readonly dispatcher: Dispatcher
  /** The lists of matchers with which routes and inhibition rules match alerts. */
  readonly matcherLists: MatcherIndex<readonly Matcher[]>
  readonly pipeline: Pipeline
  readonly renderRouteLabels: RenderRouteLabels
}

/** Runs the configuration in force, and replaces it on a reload without losing an alert. */
export class Engine {
  readonly #options: EngineOptions
  readonly #unsubscribe: () => void
  readonly #gcTimer: Timer
  readonly #endedSilences: EndedSilences
  readonly #deliveries: Deliveries
  readonly #fallbacks: Fallbacks
  readonly #outbox: Outbox
  readonly #rateLimits: RateLimits
  /** No group is flushed before this time. */
  #startAt: Instant
  #current: Generation | undefined
  /** The widest scope that the callers who share the next load have asked for. */
  #nextScope: LoadScope = 'all'
  readonly #shareNextLoad = shareNextRun(() => this.#load())

  constructor(options: EngineOptions) {
    this.#options = options
    this.#endedSilences = new EndedSilences(options)
    this.#startAt = options.startAt
    this.#deliveries = new Deliveries({ ...options, hold: (...update) => this.#rateLimits.hold(...update) })
    this.#fallbacks = new Fallbacks({ ...options, deliveries: this.#deliveries })
    this.#outbox = new Outbox({ ...options, deliveries: this.#fallbacks })
    this.#rateLimits = new RateLimits({ ...options, outbox: this.#outbox })
    this.#unsubscribe = options.alerts.subscribe((alerts, now) => this.#alertsChanged(alerts, now))
    options.alerts.setReferenceSource(() => this.#alertsInGroups())
    this.#gcTimer = every(options.clock, inhibitorGcInterval, () =>
      this.#current?.inhibitor.dropResolved(options.clock.now()),
    )
  }

  /**
   * Loads the configuration file. If that fails, throws the error of `loadConfig`, and the previous configuration stays
   * in force. Calls during a load share the next one.
   */
  load(scope: LoadScope = 'all'): Promise<void> {
    if (scope === 'all') this.#nextScope = scope
    return this.#shareNextLoad()
  }

  /** The configuration in force. Throws an Error before the first load. */
  get config(): Config {
    return this.#generation.config
  }

  /** All open groups. */
  groups(): Iterable<Group> {
    return this.#generation.dispatcher.groups()
  }

  /** How many notifications are waiting or being sent. */
  get pendingNotifications(): number {
    return this.#deliveries.pending
  }

  /** See `SendNotice`. */
  sendNotice(notice: Notice): Promise<void> {
    return this.#outbox.send(notice)
  }

  /** The current effects of a receiver's fallback and rate limit. */
  deliveryState(receiver: string): DeliveryState {
    return { fallbackSince: this.#fallbacks.standsInSince(receiver), digest: this.#rateLimits.digestOf(receiver) }
  }

  /** Returns why groups are not being flushed, or undefined if they are. */
  dispatchProblem(): string | undefined {
    return this.#generation.dispatcher.findProblem()
  }

  inhibitedBy(...[labels, now]: Parameters<Inhibitor['inhibitedBy']>): ReturnType<Inhibitor['inhibitedBy']> {
    return this.#generation.inhibitor.inhibitedBy(labels, now)
  }

  /** Returns the result of `Inhibitor.versionAt` for the configuration in force. After a reload, the numbers start at 0 again. */
  inhibitionVersionAt(now: Instant): number {
    return this.#generation.inhibitor.versionAt(now)
  }

  /** Returns the rule by which an alert with these labels is inhibited at `now`, if there is one. */
  findInhibitRule(labels: LabelSet, now: Instant): InhibitRuleConfig | undefined {
    const { inhibitor, config } = this.#generation
    const inhibition = inhibitor.findInhibition(labels, now)
    return inhibition && config.inhibitRules[inhibition.rule]
  }

  /**
   * Prepares routing and inhibition for alerts with these labels. Must be called before the alerts are stored, because the main thread
   * matches the alerts with routes and inhibition rules as soon as they are stored. Returns undefined if there is nothing to wait for.
   */
  computeSlowMatches(labelSets: readonly LabelSet[]): Promise<void> | undefined {
    const { slowMatches } = this.#options
    return slowMatches.compute((labels) => this.#generation.matcherLists.findSlowMatcher(labels), labelSets)
  }

  /** The labels of a group's route, rendered with the current alerts of the group. Returns a promise only if that takes long. */
  routeLabels({ route, labels, alerts }: Group, now: Instant): LabelSet | Promise<LabelSet> {
    const { receiver, labels: routeLabels } = route
    if (!hasTemplates(routeLabels)) return routeLabels
    const group = { receiver, groupLabels: labels, routeLabels, alerts: [...alerts], now }
    const rendered = this.#generation.renderRouteLabels(group)
    return rendered instanceof Promise ? rendered.then((result) => result.labels) : rendered.labels
  }

  /** Explains what would happen to an alert if its groups were flushed at `now`. See `explainAlert`. */
  explain(labels: LabelSet, now: Instant): AlertExplanation {
    const { config: rules, ...sources } = this.#generation
    const alert = this.#options.alerts.get(labels.fingerprint)
    return explainAlert(alert ?? hypotheticalAlert(labels, now), { ...sources, fallbacks: this.#fallbacks, rules, now })
  }

  /** See `Deliveries.redeliver`. */
  redeliver(redelivery: Redelivery): Promise<string | undefined> {
    return this.#deliveries.redeliver(redelivery)
  }

  /** The names of the time intervals that mute a route at `now`. */
  mutedBy(route: Route, now: Instant): readonly string[] {
    return mutedByTimes(route, this.#generation.config.timeIntervals, now)
  }

  /**
   * Adjusts the groups after the wall clock was changed by `by` milliseconds. Must be called after
   * `AlertStore.clockStepped`.
   */
  clockStepped(by: Duration): void {
    const { alerts, clock } = this.#options
    const now = clock.now()
    this.#startAt += by
    if (this.#current === undefined) return
    for (const alert of alerts.all()) this.#current.inhibitor.alertChanged(alert, now)
    for (const group of this.groups()) group.clockStepped(by, (fingerprint) => alerts.find(fingerprint))
  }

  /** Stops flushing groups and retrying notifications. Current attempts continue until `close`. */
  stop(): void {
    this.#unsubscribe()
    this.#gcTimer.cancel()
    this.#endedSilences[Symbol.dispose]()
    this.#fallbacks.stop()
    this.#outbox.stop()
    this.#current?.dispatcher.stop()
  }

  /** Resolves when all current attempts are complete. */
  async drained(): Promise<void> {
    await this.#deliveries.drained()
  }

  /** Aborts the current attempts. */
  async close(): Promise<void> {
    this.stop()
    await this.#deliveries.close()
  }

  get #generation(): Generation {
    if (this.#current === undefined) throw new Error('no configuration is loaded yet')
    return this.#current
  }

  /**
   * Returns the fingerprints of all alerts in groups. Returns undefined during the start, when the alerts have been
   * loaded from disk but the groups have not been opened yet.
   */
  #alertsInGroups(): ReadonlySet<Fingerprint> | undefined {
    if (this.#current === undefined) return undefined
    const found = new Set<Fingerprint>()
    for (const group of this.groups()) {
      for (const { labels } of group.alerts) found.add(labels.fingerprint)
    }
    return found
  }

  #alertsChanged(alerts: readonly Alert[], now: Instant): void {
    if (this.#current === undefined) return
    const span = this.#options.traceDispatch?.(alerts.length)
    for (const alert of alerts) this.#current.inhibitor.alertChanged(alert, now)
    this.#current.dispatcher.dispatch(alerts, now)
    span?.end()
  }

  async #load(): Promise<void> {
    const { bus, clock, alerts, slowMatches } = this.#options
    const scope = this.#nextScope
    this.#nextScope = 'resources'
    const reported = scope === 'all' ? [] : this.config.parts
    const next = await this.#prepare(scope)
    const { config, matcherLists } = next
    const labelSets = Array.from(alerts.includingPendingResolves(), ({ labels }) => labels)
    await slowMatches.compute((labels) => matcherLists.findSlowMatcher(labels), labelSets)
    this.#swap(next)
    bus.emit({
      type: 'config loaded',
      file: config.file,
      hash: config.hash,
      receivers: [...next.receivers.keys()],
      integrations: [...next.receivers].flatMap(([receiver, integrations]) =>
        integrations.map(({ name, index }) => ({ receiver, name, index })),
      ),
      inhibitRules: config.inhibitRules.length,
      warnings: config.warnings.map(summarizeProblem),
      parts: config.parts.map(statusOf),
      isPartial: scope === 'resources',
      at: clock.now(),
    })
    for (const part of newlyRefused(config.parts, reported)) bus.emit({ type: 'config part refused', part })
  }

  /**
   * Loads a configuration, and builds everything that belongs to it. Everything that can fail happens here, before
   * anything is replaced.
   */
  async #prepare(scope: LoadScope): Promise<Generation> {
    const { bus, clock, configFile, loadConfig } = this.#options
    try {
      return this.#build(await loadConfig(scope))
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error)
      bus.emit({ type: 'config refused', file: configFile, error: message, at: clock.now() })
      throw error
    }
  }

  #build(config: Config): Generation {
    const { clock, bus, silences, groupTimers, retention, traceFlush } = this.#options
    const { receivers, composer } = buildReceivers(config, this.#options)
    const renderRouteLabels = routeLabelRenderer({ config, composer, externalURL: this.#options.externalURL })
    const inhibitor = new Inhibitor(config.inhibitRules)
    const { timeIntervals } = config
    const labels = new Map(config.receivers.map((receiver) => [receiver.name, receiver.labels]))
    const pipeline = new Pipeline({
      bus,
      inhibitor,
      silences,
      receiverLabels: (receiver) => labels.get(receiver),
      lastSilenceEnd: (notification) => this.#endedSilences.lastEnd(notification, labels.get(notification.receiver)),
      timeIntervals,
      traceStage: this.#options.traceStage,
      deliveries: this.#fallbacks,
    })
    const dispatcher = new Dispatcher({
      clock,
      bus,
      route: config.route,
      startAt: () => this.#startAt,
      settling: () => this.#options.turns.settling?.(),
      timers: groupTimers,
      retention,
      notify: (notification, group) =>
        traceFlush(notification, () => this.#notify({ pipeline, renderRouteLabels }, notification, group)),
      onGroupStop: (group) => this.#fallbacks.release(group),
    })
    return {
      config,
      receivers,
      inhibitor,
      dispatcher,
      matcherLists: matcherListsOf(config),
      pipeline,
      renderRouteLabels,
    }
  }

  /**
   * Runs the pipeline after the labels of the route are rendered, and the slow regular expressions of silences are matched. Worker threads may
   * have to do this. If the group is flushed again in the meantime, the later notification replaces this one, and the promise resolves with
   * false.
   */
  #notify(
    { pipeline, renderRouteLabels }: Pick<Generation, 'pipeline' | 'renderRouteLabels'>,
    notification: Notification,
    group: Group,
  ): Promise<boolean> {
    const rendered = renderRouteLabels(notification)
    const slow = this.#options.silences.computeSlowMatches(notification.alerts.map(({ labels }) => labels))
    const ended = this.#endedSilences.computeSlowMatches(notification)
    if (slow === undefined && ended === undefined && !(rendered instanceof Promise))
      return pipeline.run(this.#withRouteLabels(notification, rendered), group)
    return Promise.all([rendered, slow, ended]).then(
      ([result]) => group.isCurrent(notification) && pipeline.run(this.#withRouteLabels(notification, result), group),
    )
  }

  #withRouteLabels(notification: Notification, { labels, failed }: RenderedRouteLabels): Notification {
    const { groupKey } = notification
    for (const { label, error } of failed) {
      this.#options.bus.emit({ type: 'route label failed', groupKey, label, error })
    }
    return labels === notification.routeLabels ? notification : { ...notification, routeLabels: labels }
  }

  /**
   * Replaces the configuration in force. The function is synchronous, so no alert can arrive in the meantime. The
   * inhibitor receives all alerts before the first group can be flushed.
   */
  #swap(next: Generation): void {
    const { alerts, clock } = this.#options
    const now = clock.now()
    const replaced = this.#current
    for (const alert of alerts.all()) next.inhibitor.alertChanged(alert, now)
    this.#endedSilences.setDefault(next.config.silenceDefaults?.renotify ?? false)
    this.#current = next
    this.#deliveries.replaceIntegrations(next.receivers)
    this.#fallbacks.configure(next.config.receivers)
    this.#rateLimits.configure(next.config.receivers)
    this.#outbox.start(next.config.receiversInUse)
    next.dispatcher.adoptGroups(replaced?.dispatcher, alerts.includingPendingResolves(), now)
  }
}
