// Holds a CachedAlert for every alert of the store. When the store receives alerts, the cache only marks them as dirty.
// The next response updates the dirty alerts.

import type { Alert } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import { type Matcher, tryMatchAll } from '../../model/matchers/matcher.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import type { AlertSources } from '../api-deps.ts'
import type { AlertChunk } from './alert-chunk.ts'
import { CachedAlert } from './cached-alert.ts'
import { ChunksByFingerprint } from './chunks-by-fingerprint.ts'
import { LabelIndex } from './label-index.ts'

/**
 * When more than this share of all alerts is dirty, the next refresh updates every alert, because updating only some
 * saves little.
 */
const maxDirtyShare = 1 / 4

/**
 * With at most this many dirty alerts, a refresh updates only them, even if they are more than `maxDirtyShare` of all
 * alerts.
 */
const minDirtyLimit = 64

export class AlertCache implements Disposable {
  readonly #sources: Pick<AlertSources, 'alerts' | 'scheduler'>
  readonly #alerts = new Map<Fingerprint, CachedAlert>()
  readonly #chunks = new ChunksByFingerprint()
  readonly #labelIndex = new LabelIndex(this.#alerts)
  /**
   * The alerts that were received since the last refresh. Undefined when these alerts are unknown, so the next refresh
   * must update every alert.
   */
  #dirty: Set<Fingerprint> | undefined
  /** The cache matches this version of the store once the alerts in `#dirty` are updated. */
  #seenVersion = -1
  #refreshing: Promise<void> | undefined
  #deletions = 0
  #isDisposed = false
  readonly #unsubscribe: readonly (() => void)[]

  constructor(sources: Pick<AlertSources, 'alerts' | 'bus' | 'scheduler'>) {
    this.#sources = sources
    this.#unsubscribe = [
      sources.alerts.subscribe((alerts) => this.#noteReceived(alerts)),
      sources.bus.on('alert removed', ({ alert }) => this.#delete(alert.labels.fingerprint)),
    ]
  }

  /**
   * The number of alerts that were deleted from the cache. When it changes, callers must look up their cached alerts
   * again.
   */
  get deletions(): number {
    return this.#deletions
  }

  /**
   * Returns the cached alert for an alert of a group. When the store no longer has the alert, the result may be a new
   * object that is not in the cache.
   */
  find(alert: Alert): CachedAlert {
    const { fingerprint } = alert.labels
    if (this.#sources.alerts.get(fingerprint) === alert) return this.#update(alert)
    return this.#alerts.get(fingerprint) ?? new CachedAlert(alert)
  }

  /** Updates the cache until it matches the store. */
  async refresh(): Promise<void> {
    while (this.#dirty === undefined || this.#dirty.size > 0 || this.#seenVersion !== this.#sources.alerts.version) {
      this.#refreshing ??= this.#refresh().finally(() => {
        this.#refreshing = undefined
      })
      await this.#refreshing
      // A disposed cache no longer learns which alerts have changed, so it would never catch up with a busy store.
      if (this.#isDisposed) return
    }
  }

  /** All alerts in the order of their fingerprints, as of the last refresh. */
  get chunks(): readonly AlertChunk[] {
    return this.#chunks.all
  }

  /** Returns at least the chunks that contain matching alerts. They may also contain alerts that do not match. */
  async chunksWith(matchers: readonly Matcher[], budget: TimeBudget): Promise<readonly AlertChunk[]> {
    const candidates = await this.#labelIndex.candidates(matchers, budget)
    if (candidates === undefined) return this.chunks
    const found = new Set<AlertChunk>()
    for (const cached of candidates) {
      if (tryMatchAll(matchers, cached.alert.labels) === true) found.add(this.#chunks.chunkOf(cached))
    }
    return found.size < this.chunks.length ? this.chunks.filter((chunk) => found.has(chunk)) : this.chunks
  }

  /** Stops listening to the store. Responses that are in progress can still use the cache. */
  [Symbol.dispose](): void {
    this.#isDisposed = true
    for (const unsubscribe of this.#unsubscribe) unsubscribe()
  }

  #noteReceived(alerts: readonly Alert[]): void {
    const dirty = this.#dirty
    if (dirty === undefined) return
    const { version, size } = this.#sources.alerts
    const isOnlyChange = version === this.#seenVersion + 1
    this.#seenVersion = version
    if (!isOnlyChange || dirty.size > Math.max(minDirtyLimit, size * maxDirtyShare)) this.#dirty = undefined
    else for (const { labels } of alerts) dirty.add(labels.fingerprint)
  }

  #delete(fingerprint: Fingerprint): void {
    const cached = this.#alerts.get(fingerprint)
    if (cached === undefined) return
    this.#alerts.delete(fingerprint)
    this.#chunks.delete(cached)
    this.#labelIndex.clear()
    this.#deletions++
  }

  /**
   * Updates the cache. Several responses can wait for the same refresh, so the refresh continues when one of them is
   * aborted.
   */
  async #refresh(): Promise<void> {
    const { alerts, scheduler } = this.#sources
    const budget = scheduler.startJob()
    const dirty = this.#seenVersion === alerts.version ? this.#dirty : undefined
    this.#dirty = new Set()
    this.#seenVersion = alerts.version
    this.#chunks.reserve(alerts.size)
    for (const alert of dirty === undefined ? alerts.all() : this.#alertsOf(dirty)) {
      if (budget.countItem()) await budget.yield()
      this.#update(alert)
    }
  }

  #update(alert: Alert): CachedAlert {
    const { fingerprint } = alert.labels
    const known = this.#alerts.get(fingerprint)
    if (known !== undefined) {
      known.update(alert)
      return known
    }
    const added = new CachedAlert(alert)
    this.#alerts.set(fingerprint, added)
    this.#chunks.add(added)
    this.#labelIndex.add(added)
    return added
  }

  *#alertsOf(fingerprints: Iterable<Fingerprint>): Generator<Alert> {
    for (const fingerprint of fingerprints) {
      const alert = this.#sources.alerts.get(fingerprint)
      if (alert !== undefined) yield alert
    }
  }
}
