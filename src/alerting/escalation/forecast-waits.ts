// Computes how the waits of a group and of its alerts will develop, for a forecast. The real waits are not changed.

import type { Alert } from '../../model/alert.ts'
import type { Notification, Renotification } from '../../model/notification.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Chunked } from '../../platform/event-loop/chunked.ts'
import type { GroupWaits } from './group-waits.ts'
import { planEvaluation } from './plan-evaluation.ts'
import { type Answer, hasBegunAgain, type Progress } from './progress.ts'
import { type GroupWait, resumedSince, runningSince } from './wait.ts'

/** Which alerts are unsuppressed (`passing`) and which are answered, from a given time until `changesAt`. */
export interface Outlook {
  readonly passing: ReadonlySet<Alert>
  readonly answerTo: (alert: Alert) => Answer | undefined
  /** The next time at which `passing` or an answer may change. */
  readonly changesAt: Instant
}

/** An extra flush that will happen at `at`, because the waits of some alerts begin again. */
interface NewWait {
  readonly at: Instant
  readonly reasons: (Renotification | undefined)[]
}

/** A time from `from` until before `to`, in which the waits of a group and of its alerts run on or stay stopped. */
export interface WaitPeriod {
  readonly from: Instant
  readonly to: Instant
  readonly progress: Progress | undefined
  /** The time from which the steps count for the alert. Undefined unless the alert's own wait runs. */
  readonly since: Instant | undefined
}

interface ForecastWaitsOptions {
  readonly waits: GroupWaits
  readonly firing: readonly Alert[]
  readonly from: Instant
  /** The route's `group_interval`. */
  readonly maxGap: Duration
  readonly outlookAt: (at: Instant) => Outlook
  /** Returns the group's first flush at a time or later. */
  readonly flushFrom: (time: Instant) => Instant
}

/** The most changes that one forecast simulates. A recurring time interval would produce changes forever. */
const maxChanges = 120

export class ForecastWaits {
  readonly #options: ForecastWaitsOptions
  readonly #progress: Map<Alert, Progress | undefined>
  #wait: GroupWait
  #next: Instant
  #changes = 0

  constructor(options: ForecastWaitsOptions) {
    const { waits, firing, from } = options
    this.#options = options
    this.#progress = new Map(firing.map((alert) => [alert, waits.progressOf(alert)]))
    this.#wait = waits.wait
    this.#next = from
  }

  /** Simulates the waits up to `until`, and returns the first extra flush. Undefined if no wait begins again. */
  *nextNewWait(until: Instant): Chunked<NewWait | undefined> {
    while (this.#next <= until && Number.isFinite(this.#next) && this.#changes++ < maxChanges) {
      const at = this.#next
      const reasons = this.#observe(at)
      if (reasons.length > 0) return { at, reasons }
      yield 'long'
    }
    return undefined
  }

  /** Whether the simulation has given up before this time, so that extra flushes may be missing. */
  isCutBefore(time: Instant): boolean {
    return this.#changes > maxChanges && this.#next < time
  }

  /** Simulates the waits until one begins, for the first time or again, and returns that time. */
  *nextStart(): Chunked<Instant> {
    const countBegun = (): number => [...this.#progress.values()].filter(Boolean).length
    const begun = countBegun()
    while (Number.isFinite(this.#next) && this.#changes++ < maxChanges) {
      const at = this.#next
      if (this.#observe(at).length > 0 || countBegun() > begun) return at
      yield 'long'
    }
    return this.#next
  }

  /** Simulates the waits, and yields the periods between their changes, with the state of one alert in each. */
  *periodsOf(alert: Alert): Generator<WaitPeriod> {
    while (Number.isFinite(this.#next) && this.#changes++ < maxChanges) {
      const from = this.#next
      this.#observe(from)
      const progress = this.#progress.get(alert)
      yield { from, to: this.#next, progress, since: runningSince(progress) && runningSince(this.#wait) }
    }
  }

  /**
   * Sets `nextStep` in a notification to the route's receiver from the simulated wait. `nextStep` decides whether a
   * rate limit may hold the notification.
   */
  withNextStep(notification: Notification): Notification {
    const { nextStep, now } = notification
    if (nextStep === undefined) return notification
    const since = resumedSince(this.#wait, now, this.#options.maxGap) ?? now
    return { ...notification, nextStep: { ...nextStep, at: since + nextStep.after } }
  }

  #observe(now: Instant): NewWait['reasons'] {
    const { outlookAt, flushFrom, maxGap, waits } = this.#options
    const { passing, answerTo, changesAt } = outlookAt(now)
    const flushedAt = flushFrom(now) === now ? now : undefined
    const observed = Array.from(this.#progress, ([alert, known]) => ({
      alert,
      known,
      wasWaiting: known?.since !== undefined,
      isSuppressed: !passing.has(alert),
      answer: answerTo(alert),
      flushedAt,
    }))
    const { alerts, wait } = planEvaluation(this.#wait, observed, {
      now,
      maxGap,
      hasDuplicateRoute: waits.hasDuplicateRoute,
    })
    for (const { alert, progress } of alerts) this.#progress.set(alert, progress)
    this.#wait = wait
    // The wait of a new alert begins at its first flush.
    const hasNew = alerts.some(({ progress, isUnanswered }) => isUnanswered && progress === undefined)
    this.#next = hasNew ? Math.min(changesAt, flushFrom(now + 1)) : changesAt
    return alerts
      .filter(({ known, progress }) => hasBegunAgain(known, progress))
      .map(({ progress }) => progress?.renotify)
  }
}
