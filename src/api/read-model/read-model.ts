// Provides serialized alerts for API responses. The alerts are cached between responses, so a response serializes only
// the alerts that have changed since the last one. docs/architecture/read-model.md explains the parts.

import { LabelSet } from '../../model/labels/label-set.ts'
import { type Matcher, tryMatchAll } from '../../model/matchers/matcher.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import { budgets } from '../../platform/event-loop/budgets.ts'
import type { Timer } from '../../platform/event-loop/clock.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import type { AlertSources } from '../api-deps.ts'
import { AlertClassifier } from './alert-classifier.ts'
import { AlertEvaluator } from './alert-evaluator.ts'
import { cachedLists, uncachedLists } from './alert-lists.ts'
import { AlertReader, type ReadModelCaches } from './alert-reader.ts'
import { AlertSerializer } from './alert-serializer.ts'

/**
 * The caches are evicted after this time without a read, because they can take as much memory as the alerts. Polling
 * clients read more often than this.
 */
const idleTimeout: Duration = 5 * minute

/**
 * The part of the memory limit that is not available for alerts, in bytes. The process needs it under load, while the
 * history's thread runs.
 */
export const reservedMemory = 128 * 2 ** 20

/**
 * Alerts are cached only if the rest of the limit has this many bytes for each alert. An alert and its JSON take about
 * a third of that. Responses are slower without the cache, but a single request cannot double the memory and get the
 * process killed.
 */
const minMemoryPerAlert = 8192

/** The caches are not counted by the capacity, so they need a share of it that the alerts have left free. */
const maxCapacityShare = 0.6

export class ReadModel implements Disposable {
  readonly #sources: AlertSources
  #caches: ReadModelCaches | undefined
  #cachesAlerts = true
  #lastRead: Instant = 0
  #evictionTimer: Timer | undefined

  constructor(sources: AlertSources) {
    this.#sources = sources
    // While memory is short, this event comes every few seconds.
    sources.bus.on('problems changed', () => this.#cachesAlerts && !this.#hasRoomForCaches() && this.#evict())
  }

  /**
   * Returns a reader of the current alerts for one response. The reader remains usable when the caches are evicted.
   * @param filter the matchers that the response applies to the alerts with `tryMatchAll`
   * @param budget the time budget of the response
   */
  async open(filter: readonly Matcher[], budget: TimeBudget): Promise<AlertReader> {
    const caches = this.#touchCaches()
    await this.#computeSlowMatches(filter, budget)
    await caches.lists.refresh()
    return new AlertReader(caches, this.#sources.clock.now())
  }

  /**
   * Like `open`, for a response that serializes only a few alerts, which it looks up with `find`. It does not bring all
   * alerts into the cache. The reader's `classifier` computes the slow matches of silences.
   */
  async openForLookups(filter: readonly Matcher[], budget: TimeBudget): Promise<AlertReader> {
    const caches = this.#touchCaches()
    if (filter.some(({ regexpSize }) => regexpSize > 0)) await this.#computeSlowMatches(filter, budget)
    return new AlertReader(caches, this.#sources.clock.now())
  }

  [Symbol.dispose](): void {
    this.#evict()
  }

  /**
   * Matches slow regular expressions in worker threads before the response is assembled, because they would block the
   * main thread.
   */
  async #computeSlowMatches(filter: readonly Matcher[], budget: TimeBudget): Promise<void> {
    const { alerts, silences, slowMatches } = this.#sources
    if (!silences.hasRegexps && filter.every(({ regexpSize }) => regexpSize === 0)) return
    // The first match compiles an expression. The filters of one request may have hundreds of them, so each is compiled
    // in a step of its own.
    for (const matcher of filter) {
      tryMatchAll([matcher], LabelSet.empty)
      if (budget.countItem()) await budget.yield()
    }
    const labelSets = Array.from(alerts.all(), ({ labels }) => labels)
    const batchSize = Math.ceil(budgets.itemsPerClockReading / Math.max(filter.length, 1))
    for (let start = 0; start < labelSets.length; start += batchSize) {
      const batch = labelSets.slice(start, start + batchSize)
      await silences.computeSlowMatches(batch)
      await slowMatches.computeList(filter, batch, budget)
      if (budget.isExhausted) await budget.yield()
    }
  }

  #touchCaches(): ReadModelCaches {
    const { clock } = this.#sources
    const cachesAlerts = this.#hasRoomForCaches()
    if (cachesAlerts !== this.#cachesAlerts) this.#evict()
    this.#cachesAlerts = cachesAlerts
    this.#lastRead = clock.now()
    this.#caches ??= createCaches(this.#sources, cachesAlerts)
    this.#evictionTimer ??= this.#evictAt(this.#lastRead + idleTimeout)
    return this.#caches
  }

  #hasRoomForCaches(): boolean {
    const { alerts, capacity, memoryLimit = Number.POSITIVE_INFINITY } = this.#sources
    if (capacity !== undefined && capacity.share > maxCapacityShare) return false
    return reservedMemory + alerts.size * minMemoryPerAlert <= memoryLimit
  }

  #evictAt(when: Instant): Timer {
    const { clock } = this.#sources
    return clock.at(when, () => {
      const idleUntil = this.#lastRead + idleTimeout
      if (idleUntil > clock.now()) this.#evictionTimer = this.#evictAt(idleUntil)
      else this.#evict()
    })
  }

  #evict(): void {
    this.#evictionTimer?.cancel()
    this.#evictionTimer = undefined
    this.#caches?.lists[Symbol.dispose]()
    this.#caches = undefined
  }
}

function createCaches(sources: AlertSources, cachesAlerts: boolean): ReadModelCaches {
  return {
    lists: cachesAlerts ? cachedLists(sources) : uncachedLists(sources),
    classifier: new AlertClassifier(sources),
    evaluator: new AlertEvaluator(sources),
    serializer: new AlertSerializer(),
  }
}
