// Answers questions about silences at a later time, for forecasts and explanations. A schedule creates only its next
// few silences, so the store alone would say that next month's maintenance window pages.

import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Silence } from '../../model/silence.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { SilenceStore } from './silence-store.ts'

/** The silences that one schedule is going to create. None of them exists, and none has begun. */
export interface SilenceSeries {
  readonly annotations: LabelSet
  /** Yields those that end after `at`, in order. */
  endingAfter(at: Instant): Iterable<Silence>
  /** Returns the last one that has ended by `at`. */
  endedBy(at: Instant): Silence | undefined
  /** Silences that begin after this time may be missing. */
  readonly completeUntil: Instant
}

/** Returns a series for each schedule that matches the labels. */
export type FindSeries = (labels: LabelSet) => readonly SilenceSeries[]

/** A schedule for the days and one for the nights leave no gap. After this many silences, no end is in sight. */
const maxInARow = 50

/** Has the queries of `SilenceStore`. Up to the present, the results are the same. */
export class ExpectedSilences {
  readonly #store: Pick<SilenceStore, 'silencedBy' | 'nextStart' | 'silencedUntil'>
  /** The feature that has the schedules sets it. */
  seriesFor: FindSeries = () => []

  constructor(store: Pick<SilenceStore, 'silencedBy' | 'nextStart' | 'silencedUntil'>) {
    this.#store = store
  }

  /** Returns the silences that do not exist yet, and will apply to `labels` at `at`. */
  scheduledAt(labels: LabelSet, at: Instant): readonly Silence[] {
    const active: Silence[] = []
    for (const series of this.seriesFor(labels)) {
      for (const silence of series.endingAfter(at)) {
        if (silence.startsAt.at > at) break
        active.push(silence)
      }
    }
    return active
  }

  /** See `SilenceStore.silencedBy`. */
  silencedBy(labels: LabelSet, at: Instant, receiver?: LabelSet): readonly string[] {
    const stored = this.#store.silencedBy(labels, at, receiver)
    const scheduled = this.scheduledAt(labels, at)
    return scheduled.length === 0 ? stored : [...stored, ...scheduled.map(({ id }) => id)]
  }

  /** See `SilenceIndex.nextStart`. */
  nextStart(labels: LabelSet, after: Instant, receiver?: LabelSet): Instant {
    let next = this.#store.nextStart(labels, after, receiver)
    for (const series of this.seriesFor(labels)) {
      const first = Iterator.from(series.endingAfter(after)).find(({ startsAt }) => startsAt.at > after)
      next = Math.min(next, first?.startsAt.at ?? next)
    }
    return next
  }

  /** See `SilenceIndex.silencedUntil`. Returns Infinity if no end is in sight. */
  silencedUntil(labels: LabelSet, at: Instant, receiver?: LabelSet): Instant {
    let until = at
    for (let count = 0; count < maxInARow; count++) {
      until = this.#store.silencedUntil(labels, until, receiver)
      const scheduled = this.scheduledAt(labels, until)
      if (scheduled.length === 0) return until
      until = Math.max(...scheduled.map(({ endsAt }) => endsAt.at))
    }
    return Number.POSITIVE_INFINITY
  }

  /** Returns until when all silences of `labels` are known without a gap. */
  completeUntil(labels: LabelSet): Instant {
    return Math.min(...this.seriesFor(labels).map(({ completeUntil }) => completeUntil))
  }
}
