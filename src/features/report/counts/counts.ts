// The figures of one row of the report: of an alert name, a receiver, a label's value, or everything.

import type { Instant } from '../../../model/time/instant.ts'
import type { Period } from '../report-source.ts'
import type { WireReportCounts } from '../schema.ts'
import { thresholds } from '../thresholds.ts'
import type { LocalHour } from './calendar.ts'
import { Durations } from './durations.ts'
import type { Answer, PageOutcome } from './page-outcome.ts'
import type { SentNotification } from './read-activity.ts'

interface CountedNotification extends Pick<SentNotification, 'at' | 'isCall'> {
  readonly hour: LocalHour
  readonly isEscalation: boolean
  /** Whether it belongs to the period before. */
  readonly isPrevious: boolean
}

export class Counts {
  /** The notifications that the row's alerts have caused. */
  caused = 0
  readonly #sums = {
    pages: 0,
    escalatedPages: 0,
    answeredPages: 0,
    notifications: 0,
    night: 0,
    wakings: 0,
    weekend: 0,
    escalations: 0,
    firings: 0,
    acknowledged: 0,
    silenced: 0,
    answered: 0,
  }
  readonly #durations = new Durations()
  readonly #timesToAnswer = new Durations()
  #previous = 0
  #wokenAt = Number.NEGATIVE_INFINITY

  addNotification({ at, hour, isEscalation, isCall, isPrevious }: CountedNotification): void {
    if (isPrevious) {
      this.#previous++
      return
    }
    this.#sums.notifications++
    if (hour.isNight) this.#sums.night++
    if (hour.isNight && isCall && at - this.#wokenAt >= thresholds.awake) {
      this.#sums.wakings++
      this.#wokenAt = at
    }
    if (hour.isWeekend) this.#sums.weekend++
    if (isEscalation) this.#sums.escalations++
  }

  addPage({ hasEscalated, answeredAt }: PageOutcome): void {
    this.#sums.pages++
    if (hasEscalated) this.#sums.escalatedPages++
    if (answeredAt !== undefined) this.#sums.answeredPages++
  }

  addFiring({ from, to }: Period): void {
    this.#sums.firings++
    this.#durations.add(to - from)
  }

  /**
   * Counts how one firing was answered, if at all.
   * @param isUnheard whether a silence has kept it from everyone from the start, and so is no answer to it
   */
  addAnswer({ acknowledgedAt, silencedAt }: Answer, isUnheard = false): void {
    if (acknowledgedAt !== undefined) this.#sums.acknowledged++
    if (silencedAt !== undefined) this.#sums.silenced++
    if (acknowledgedAt !== undefined || (silencedAt !== undefined && !isUnheard)) this.#sums.answered++
  }

  /** What was answered from the start says nothing about how quick people are, so it is left out. */
  addTimeToAnswer(since: Instant, answeredAt: Instant | undefined): void {
    if (answeredAt !== undefined && answeredAt > since) this.#timesToAnswer.add(answeredAt - since)
  }

  toWire(hasPrevious: boolean): WireReportCounts {
    return {
      ...this.#sums,
      ...(hasPrevious && { previous: this.#previous }),
      ...(this.#durations.size > 0 && { medianDuration: this.#durations.quantile(0.5) }),
      ...(this.#timesToAnswer.size > 0 && { medianTimeToAnswer: this.#timesToAnswer.quantile(0.5) }),
    }
  }
}

type RankedRow = WireReportCounts & { readonly caused: number }

/** Compares rows of alerts for sorting. */
export function noisiestFirst(a: RankedRow, b: RankedRow): number {
  return b.caused - a.caused || b.notifications - a.notifications || b.firings - a.firings
}
