// The view of all alerts for one response. The receivers, the suppression and the end of every alert are evaluated as
// of the same instant.

import type { Alert } from '../../model/alert.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import type { GroupView } from '../api-deps.ts'
import type { BodyPart } from '../response/chunk-buffer.ts'
import { AlertChunk, type RenderContext } from './alert-chunk.ts'
import type { AlertClassifier, Classify } from './alert-classifier.ts'
import type { AlertEvaluator } from './alert-evaluator.ts'
import type { AlertLists } from './alert-lists.ts'
import { type AlertSerializer, receiversJson, statusJson, stringsJson } from './alert-serializer.ts'
import { type CachedAlert, hasEndedBefore, type InputVersions, type Suppression } from './cached-alert.ts'
import type { ListedGroup } from './chunks-by-group.ts'

/** The caches that all responses share. */
export interface ReadModelCaches {
  readonly lists: AlertLists
  readonly classifier: AlertClassifier
  readonly evaluator: AlertEvaluator
  readonly serializer: AlertSerializer
}

type ReceiverOrder = 'by route' | 'by name'

/** The settings that all chunks of one list share. */
export interface SerializeContext extends RenderContext {
  readonly order: ReceiverOrder
  readonly budget: TimeBudget
}

export class AlertReader {
  readonly now: Instant
  readonly #caches: ReadModelCaches
  readonly #versions: InputVersions

  constructor(caches: ReadModelCaches, now: Instant) {
    this.now = now
    this.#caches = caches
    this.#versions = caches.evaluator.versionsAt(now)
  }

  /**
   * False if memory is too short to cache the alerts. A response should then be sent as text, because its buffers would
   * pile up during a full garbage collection (docs/HAZARDS.md).
   */
  get isCached(): boolean {
    return this.#caches.lists.isCached
  }

  /** Returns chunks in the order of GET /alerts. They contain all matching alerts, and possibly others. */
  chunksWith(matchers: readonly Matcher[], budget: TimeBudget): Promise<Iterable<AlertChunk>> {
    return this.#caches.lists.chunksWith(matchers, budget)
  }

  /** The groups in the order of GET /alerts/groups. */
  sortGroups(groups: readonly GroupView[], budget: TimeBudget): Promise<readonly ListedGroup[]> {
    return this.#caches.lists.sortGroups(groups, budget)
  }

  /**
   * Returns the cached alert for an alert of a group; undefined when the alert has ended and is no longer listed. Each
   * call may return a new object, so compare the results by their fingerprints.
   */
  find(alert: Alert): CachedAlert | undefined {
    return hasEndedBefore(alert, this.now) ? undefined : this.#caches.lists.find(alert)
  }

  /** Returns a function that classifies the alerts of a group, without bringing them into the cache. */
  classifier(budget: TimeBudget): Classify {
    return this.#caches.classifier.at(this.#versions, this.now, budget)
  }

  suppression(cached: CachedAlert): Suppression {
    return this.#caches.evaluator.suppression(cached, this.#versions, this.now)
  }

  /**
   * Returns the JSON of the alerts of a chunk that have not ended, with a comma before each alert. This may take long
   * if silences have thousands of matchers, or alerts have megabytes of text.
   * @param matches selects the alerts. Default: all.
   */
  async serialize(
    chunk: AlertChunk,
    context: SerializeContext,
    matches?: (cached: CachedAlert) => boolean,
  ): Promise<BodyPart> {
    if (!this.isCached) return this.#toText(chunk, context, matches)
    const { budget } = context
    const matching = new Set<CachedAlert>()
    for (const cached of matches === undefined ? [] : chunk.alerts) {
      if (matches?.(cached)) matching.add(cached)
      if (budget.countItem()) await budget.yield()
    }
    const isCurrent = chunk.isCurrent(context)
    // A request for the few suppressed alerts must not pay for serializing all the others.
    const source =
      matches && !isCurrent && matching.size < chunk.alerts.length / 4 ? new AlertChunk([...matching]) : chunk
    for (const cached of isCurrent ? [] : source.alerts) {
      if (!hasEndedBefore(cached.alert, this.now)) context.render(cached)
      if (budget.countItem()) await budget.yield()
    }
    return matches ? source.toFilteredJson((cached) => matching.has(cached), context) : source.toJson(context)
  }

  /** The names of the receivers that the alert is routed to, in the order of the routes. */
  receivers(cached: CachedAlert): readonly string[] {
    return this.#caches.evaluator.receivers(cached, this.#versions).names
  }

  /**
   * Serializes one alert.
   * @param mutedBy the time intervals that mute the alert's group
   */
  toJson(cached: CachedAlert, receivers: readonly string[], mutedBy: readonly string[] = []): string {
    const status = this.#status(cached, stringsJson(mutedBy))
    return this.#caches.serializer.toJson(cached.alert, receiversJson(receivers), status)
  }

  /**
   * Returns what `serialize` needs besides a chunk.
   * @param order the order of each alert's receivers
   * @param mutedBy the time intervals that mute all alerts of the chunks
   */
  serializeContext(order: ReceiverOrder, budget: TimeBudget, mutedBy: readonly string[] = []): SerializeContext {
    const { serializer } = this.#caches
    const mutedByJson = stringsJson(mutedBy)
    return {
      versions: this.#versions,
      now: this.now,
      mutedBy: mutedByJson,
      render: (cached) => cached.render(serializer, this.#receivers(cached, order), this.#status(cached, mutedByJson)),
      order,
      budget,
    }
  }

  async #toText(
    { alerts }: AlertChunk,
    { order, mutedBy, budget }: SerializeContext,
    matches?: (cached: CachedAlert) => boolean,
  ): Promise<string> {
    const { serializer } = this.#caches
    let text = ''
    for (const cached of alerts) {
      if (!hasEndedBefore(cached.alert, this.now) && (matches === undefined || matches(cached))) {
        text += `,${serializer.toJson(cached.alert, this.#receivers(cached, order), this.#status(cached, mutedBy))}`
      }
      if (budget.countItem()) await budget.yield()
    }
    return text
  }

  #receivers(cached: CachedAlert, order: ReceiverOrder): string {
    const { json, sortedJson } = this.#caches.evaluator.receivers(cached, this.#versions)
    return order === 'by route' ? json : sortedJson
  }

  #status(cached: CachedAlert, mutedBy: string): string {
    const suppression = this.suppression(cached)
    return mutedBy === '[]' ? suppression.status : statusJson(suppression, mutedBy)
  }
}
