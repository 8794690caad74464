// When the alerts of one name fired and were notified, in equal slots of the period.

import type { Instant } from '../../../model/time/instant.ts'
import type { Period } from '../report-source.ts'
import type { WireReportedAlert } from '../schema.ts'

/** The hours of a week. */
const slots = 168

export class Strip {
  readonly #period: Period
  readonly #counts = { firings: new Uint32Array(slots), notifications: new Uint32Array(slots) }

  constructor(period: Period) {
    this.#period = period
  }

  /** Counts one more in each slot that a time span touches. */
  mark(kind: 'firings' | 'notifications', { from, to }: Period): void {
    const counts = this.#counts[kind]
    for (let slot = this.#slotOf(from); slot <= this.#slotOf(to); slot++) counts[slot] = (counts[slot] ?? 0) + 1
  }

  toWire(): NonNullable<WireReportedAlert['strip']> {
    return { firings: [...this.#counts.firings], notifications: [...this.#counts.notifications] }
  }

  #slotOf(at: Instant): number {
    const { from, to } = this.#period
    return Math.max(0, Math.min(slots - 1, Math.floor(((at - from) / (to - from)) * slots)))
  }
}
