// The figures of one row of the report: of an alert name, of a receiver, or of everything.

import type { Instant } from '../../../model/time/instant.ts'
import type { Period } from '../report-source.ts'
import type { WireReportCounts, WireReportedAlert } from '../schema.ts'
import { thresholds } from '../thresholds.ts'
import type { LocalHour } from './calendar.ts'
import { Durations } from './durations.ts'
import type { Firing, SentNotification } from './read-activity.ts'

/** The hours of a week. */
const slots = 168

interface CountedNotification extends Pick<SentNotification, 'at' | 'isCall'> {
  readonly hour: LocalHour
  readonly isEscalation: boolean
}

export class Counts {
  readonly #period: Period
  readonly #sums = {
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
  readonly #strip = { firings: new Uint32Array(slots), notifications: new Uint32Array(slots) }
  #previous = 0
  #wokenAt = Number.NEGATIVE_INFINITY

  constructor(period: Period) {
    this.#period = period
  }

  get strip(): NonNullable<WireReportedAlert['strip']> {
    return { firings: [...this.#strip.firings], notifications: [...this.#strip.notifications] }
  }

  /** Counts a notification of the period, or of the one before. */
  addNotification({ at, hour, isEscalation, isCall }: CountedNotification): void {
    if (at < this.#period.from) {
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
    this.#mark(this.#strip.notifications, { from: at, to: at })
  }

  /** @param silencedAt the start of its first silence */
  addFiring(firing: Readonly<Firing>, silencedAt: Instant | undefined): void {
    const { from, to, acknowledgedAt } = firing
    this.#sums.firings++
    this.#durations.add(to - from)
    this.#mark(this.#strip.firings, firing)
    if (acknowledgedAt === undefined && silencedAt === undefined) return
    this.#sums.answered++
    if (acknowledgedAt !== undefined) this.#sums.acknowledged++
    if (silencedAt !== undefined) this.#sums.silenced++
    const answeredAt = Math.min(acknowledgedAt ?? to, silencedAt ?? to)
    if (answeredAt > from) this.#timesToAnswer.add(answeredAt - from)
  }

  toWire(hasPrevious: boolean): WireReportCounts {
    return {
      ...this.#sums,
      ...(hasPrevious && { previous: this.#previous }),
      ...(this.#durations.size > 0 && { medianDuration: this.#durations.quantile(0.5) }),
      ...(this.#timesToAnswer.size > 0 && { medianTimeToAnswer: this.#timesToAnswer.quantile(0.5) }),
    }
  }

  #mark(strip: Uint32Array, { from, to }: Period): void {
    for (let slot = this.#slotOf(from); slot <= this.#slotOf(to); slot++) strip[slot] = (strip[slot] ?? 0) + 1
  }

  #slotOf(at: Instant): number {
    const { from, to } = this.#period
    return Math.max(0, Math.min(slots - 1, Math.floor(((at - from) / (to - from)) * slots)))
  }
}
