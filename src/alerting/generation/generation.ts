// A configuration with everything that is built from it, and that a reload therefore replaces: the receivers, the
// inhibitor, the pipeline and the dispatcher. What outlives a reload is in `SharedServices`.

import type { MessageComposer } from '../../integrations/composing/message-composer.ts'
import type { Integration } from '../../integrations/integration.ts'
import {
  hasTemplates,
  type RenderedRouteLabels,
  renderRouteLabels,
  type UnrenderedNotification,
} from '../../integrations/rendering/render-route-labels.ts'
import { budgetFor } from '../../integrations/rendering/renderers.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import type { MatcherIndex } from '../../model/matchers/matcher-index.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { SlowMatches } from '../../platform/event-loop/slow-matches.ts'
import type { Config } from '../config/config.ts'
import { Dispatcher, type DispatcherOptions } from '../dispatch/dispatcher.ts'
import type { Group } from '../dispatch/group.ts'
import { Inhibitor } from '../inhibition/inhibitor.ts'
import type { InhibitRuleConfig } from '../inhibition/rule-schema.ts'
import { Pipeline, type PipelineOptions } from '../pipeline/pipeline.ts'
import { mutedByTimes } from '../pipeline/time-intervals.ts'
import type { Route } from '../routing/route.ts'
import { matcherListsOf } from './matcher-lists.ts'

interface GenerationOptions {
  /** The integrations of each receiver that is in use. */
  readonly receivers: ReadonlyMap<string, readonly Integration[]>
  /** If undefined, the labels of routes are rendered in the main thread, however long that takes. */
  readonly composer: MessageComposer | undefined
  readonly externalURL: () => string
  readonly slowMatches: SlowMatches
  /** See `UnconfirmedAlerts.inhibitedUntil`. */
  readonly inhibitedUntil: (target: LabelSet) => Instant
  readonly pipeline: Pick<PipelineOptions, 'bus' | 'silences' | 'expectedSilences' | 'traceStage'>
  readonly dispatcher: Omit<DispatcherOptions, 'route'>
}

export class Generation {
  readonly config: Config
  readonly receivers: GenerationOptions['receivers']
  /** The labels of each receiver, which a silence can match. */
  readonly receiverLabels: ReadonlyMap<string, LabelSet>
  readonly inhibitor: Inhibitor
  readonly pipeline: Pipeline
  readonly dispatcher: Dispatcher
  readonly #options: GenerationOptions
  readonly #matcherLists: MatcherIndex<readonly Matcher[]>

  /** Starts nothing, so a generation that is never used needs no clean-up. */
  constructor(config: Config, options: GenerationOptions) {
    this.config = config
    this.receivers = options.receivers
    this.receiverLabels = new Map(config.receivers.map(({ name, labels }) => [name, labels]))
    this.inhibitor = new Inhibitor(config.inhibitRules, options.inhibitedUntil)
    const { inhibitor, receiverLabels } = this
    const { timeIntervals, route } = config
    this.pipeline = new Pipeline({ ...options.pipeline, inhibitor, receiverLabels, timeIntervals })
    this.dispatcher = new Dispatcher({ ...options.dispatcher, route })
    this.#options = options
    this.#matcherLists = matcherListsOf(config)
  }

  /** Returns the rule by which an alert with these labels is inhibited at `now`, if there is one. */
  findInhibitRule(labels: LabelSet, now: Instant): InhibitRuleConfig | undefined {
    const inhibition = this.inhibitor.findInhibition(labels, now)
    return inhibition && this.config.inhibitRules[inhibition.rule]
  }

  /** Returns the names of the time intervals that mute a route at `now`. */
  mutedBy(route: Route, now: Instant): readonly string[] {
    return mutedByTimes(route, this.config.timeIntervals, now)
  }

  /**
   * Runs the configuration's slow regular expressions on these label sets in a worker thread, and caches the results.
   * Call this before alerts are stored, which routes them at once. Undefined if there is nothing to wait for.
   */
  computeSlowMatches(labelSets: readonly LabelSet[]): Promise<void> | undefined {
    return this.#options.slowMatches.compute((labels) => this.#matcherLists.findSlowMatcher(labels), labelSets)
  }

  /** Returns the `labels` of a group's route, rendered with the group's alerts. See `renderRouteLabels`. */
  routeLabels({ route, labels, alerts }: Group, now: Instant): LabelSet | Promise<LabelSet> {
    const { receiver, labels: routeLabels } = route
    if (!hasTemplates(routeLabels)) return routeLabels
    const rendered = this.renderRouteLabels({ receiver, groupLabels: labels, routeLabels, alerts: [...alerts], now })
    return rendered instanceof Promise ? rendered.then((result) => result.labels) : rendered.labels
  }

  /** Renders the templates in the `labels` of a route. Returns a promise only if a worker thread has to do that. */
  renderRouteLabels(notification: UnrenderedNotification): RenderedRouteLabels | Promise<RenderedRouteLabels> {
    const { composer } = this.#options
    const externalURL = this.#options.externalURL()
    if (composer !== undefined) return composer.renderRouteLabels(notification, externalURL)
    const budget = budgetFor(notification.alerts)
    return renderRouteLabels(notification, { templates: this.config.templateSet, externalURL, budget })
  }
}
