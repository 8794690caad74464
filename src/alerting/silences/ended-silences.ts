// Finds the silences with `renotify` that have ended, so that their alerts are sent again. Nothing needs to be stored
// for this: the notification log says whether a receiver was notified since the end.

import { isResolvedAt } from '../../model/alert.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import type { Silence } from '../../model/silence.ts'
import { silenceAnnotations } from '../../model/silence-annotations.ts'
import type { Instant, Timestamp } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { SlowMatches } from '../../platform/event-loop/slow-matches.ts'
import { computeSlowMatches } from './compute-slow-matches.ts'
import type { ExpectedSilences, SilenceSeries } from './expected-silences.ts'
import { SilenceIndex } from './silence-index.ts'
import type { SilenceStore } from './silence-store.ts'

const never: Timestamp = { at: Date.UTC(9999, 0), text: '9999-01-01T00:00:00Z' }

export interface EndedSilencesOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly silences: Pick<SilenceStore, 'rows'>
  readonly expectedSilences: Pick<ExpectedSilences, 'seriesFor'>
  readonly slowMatches: SlowMatches
}

/** Follows the silence store. It is empty, and costs nothing, while no silence has the option. */
export class EndedSilences implements Disposable {
  readonly #options: EndedSilencesOptions
  readonly #scheduler: FairScheduler
  /**
   * A copy of each silence that begins when the original ends, so the index of active silences finds those that have
   * ended.
   */
  readonly #copies = new Map<string, Silence>()
  readonly #unsubscribe: readonly (() => void)[]
  #index: SilenceIndex
  #isDefault: boolean | undefined

  constructor(options: EndedSilencesOptions) {
    this.#options = options
    this.#scheduler = new FairScheduler(options.clock)
    this.#index = this.#indexCopies()
    const { bus } = options
    this.#unsubscribe = [
      bus.on('silence set', ({ silence }) => this.#set(silence)),
      bus.on('silence expired', ({ silence }) => this.#set(silence)),
      bus.on('silence removed', ({ id }) => this.#delete(id)),
    ]
  }

  /** Says whether silences without the annotation have the option. The first call loads the silences. */
  setDefault(isDefault: boolean): void {
    if (isDefault === this.#isDefault) return
    this.#isDefault = isDefault
    this.#copies.clear()
    for (const { silence } of this.#options.silences.rows.values()) {
      if (this.#renotifies(silence)) this.#copies.set(silence.id, copyOf(silence))
    }
    this.#index = this.#indexCopies()
  }

  /** Makes the result of `lastEnd` complete for a notification. Returns undefined if it is already. */
  computeSlowMatches({ alerts }: Notification): Promise<void> | undefined {
    if (this.#copies.size === 0) return undefined
    const labelSets = alerts.map(({ labels }) => labels)
    return computeSlowMatches(this.#index, { ...this.#options, labelSets, scheduler: this.#scheduler })
  }

  /** Returns when the last of these silences ended that matches a firing alert of the notification. */
  lastEnd({ alerts, now }: Notification, receiver: LabelSet | undefined): Instant | undefined {
    const isForecast = now > this.#options.clock.now()
    if (this.#copies.size === 0 && !isForecast) return undefined
    let last: Instant | undefined
    for (const alert of alerts) {
      if (isResolvedAt(alert, now)) continue
      for (const id of this.#index.silencedBy(alert.labels, now, receiver)) {
        const end = this.#copies.get(id)?.startsAt.at ?? never.at
        if (end <= now) last = Math.max(last ?? end, end)
      }
      for (const series of isForecast ? this.#seriesFor(alert.labels) : []) {
        const end = series.endedBy(now)?.endsAt.at
        if (end !== undefined) last = Math.max(last ?? end, end)
      }
    }
    return last
  }

  /** Returns when the next of these silences ends that matches `labels`, or Infinity. */
  nextEnd(labels: LabelSet, after: Instant, receiver: LabelSet | undefined): Instant {
    let next = this.#copies.size === 0 ? Number.POSITIVE_INFINITY : this.#index.nextStart(labels, after, receiver)
    for (const series of this.#seriesFor(labels)) {
      const [first] = series.endingAfter(after)
      next = Math.min(next, first?.endsAt.at ?? next)
    }
    return next
  }

  [Symbol.dispose](): void {
    for (const unsubscribe of this.#unsubscribe) unsubscribe()
  }

  #indexCopies(): SilenceIndex {
    return new SilenceIndex(() => this.#copies.values(), this.#options.clock)
  }

  /** A silence that was expired before its start has never suppressed anything. */
  #renotifies({ annotations, startsAt, endsAt }: Silence): boolean {
    return this.#hasOption(annotations) && startsAt.at < endsAt.at
  }

  #hasOption(annotations: LabelSet): boolean {
    const own = annotations.get(silenceAnnotations.renotify)
    return own === '' ? this.#isDefault === true : own === 'true'
  }

  /** Returns the schedules with the option. Only a forecast needs their silences before they exist. */
  #seriesFor(labels: LabelSet): readonly SilenceSeries[] {
    return this.#options.expectedSilences.seriesFor(labels).filter(({ annotations }) => this.#hasOption(annotations))
  }

  #set(silence: Silence): void {
    this.#delete(silence.id)
    if (!this.#renotifies(silence)) return
    const copy = copyOf(silence)
    this.#copies.set(copy.id, copy)
    this.#index.set(copy)
  }

  #delete(id: string): void {
    if (this.#copies.delete(id)) this.#index.delete(id)
  }
}

function copyOf(silence: Silence): Silence {
  return { ...silence, startsAt: silence.endsAt, endsAt: never }
}
