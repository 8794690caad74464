// Sends the notices of `silence_events`. Every member of a cluster reports everything that it sees, because a notice with the same id is sent
// only once.

import type { UpkeepConfig } from '../../alerting/config/schema/upkeep-schema.ts'
import type { SilenceStore } from '../../alerting/silences/silence-store.ts'
import type { EventOf } from '../../model/events/event.ts'
import type { SendNotice } from '../../model/notice.ts'
import { type Duration, hour, type Instant, minute } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import { isReminderDue, noticesOf, type SilenceReport } from './silence-notice.ts'

/** Older events are not reported. A member receives all silences when it joins, and finds all expired ones when it starts. */
const maxAge: Duration = hour

export interface SilenceReporterOptions {
  readonly clock: Clock
  readonly silences: Pick<SilenceStore, 'rows'>
  readonly config: () => UpkeepConfig
  readonly sendNotice: SendNotice
}

/** Turns changes of silences, and the passing of time, into notices. */
export class SilenceReporter {
  readonly #options: SilenceReporterOptions
  /** The changes of other members wait for the next check. A Tocsin reports its own, with their authors, but an Alertmanager does not. */
  readonly #replicated: SilenceReport[] = []
  #checkedUntil: Instant = Number.NEGATIVE_INFINITY
  #lastWrite: Promise<unknown> | undefined

  constructor(options: SilenceReporterOptions) {
    this.#options = options
  }

  /** Resolves when the notices of the last change are on disk. */
  get lastWrite(): Promise<unknown> | undefined {
    return this.#lastWrite
  }

  /** Reports a change that a client or another member has made. */
  changed(change: EventOf<'silence set' | 'silence expired'>): void {
    const { clock, config } = this.#options
    if (config().silenceEvents.length === 0) return
    const { silence } = change
    const now = clock.now()
    const hasEnded = change.type === 'silence expired' || silence.endsAt.at <= Math.max(now, silence.updatedAt.at)
    const event = hasEnded ? 'expired' : change.previous === undefined ? 'created' : 'changed'
    if (!('isReplicated' in change)) this.#lastWrite = this.#send({ ...change, event })
    else if (silence.updatedAt.at > now - maxAge) this.#replicated.push({ event, silence })
  }

  /** Reports the silences that end soon, or have ended since the last check. Resolves with false if there are no subscriptions. */
  async check(budget: TimeBudget): Promise<boolean> {
    const { clock, silences, config } = this.#options
    const { silenceEvents } = config()
    if (silenceEvents.length === 0) return false
    const now = clock.now()
    const since = Math.max(this.#checkedUntil, now - maxAge)
    // An edit that makes a reminder due may have been on its way from another member during the last check.
    const after = this.#checkedUntil - minute
    this.#checkedUntil = now
    for (const report of this.#replicated.splice(0)) {
      if (budget.countItem()) await budget.yield()
      void this.#send(report)
    }
    for (const { silence } of silences.rows.values()) {
      if (budget.countItem()) await budget.yield()
      if (since < silence.endsAt.at && silence.endsAt.at <= now) void this.#send({ event: 'expired', silence })
      const due = silenceEvents.filter((subscription) => isReminderDue(silence, subscription, { after, now }))
      if (due.length > 0) void this.#send({ event: 'expiring', silence }, due)
    }
    return true
  }

  #send(report: SilenceReport, subscriptions = this.#options.config().silenceEvents): Promise<unknown> {
    return Promise.all(noticesOf(report, subscriptions).map((notice) => this.#options.sendNotice(notice)))
  }
}
