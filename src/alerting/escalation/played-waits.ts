// Plays the waits of a group and of its alerts into the future, for a forecast. It changes nothing.

import type { Alert } from '../../model/alert.ts'
import type { Notification, Renotification } from '../../model/notification.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { GroupWaits } from './group-waits.ts'
import { planReview } from './plan-review.ts'
import { type Answer, hasBegunAgain, type Progress } from './progress.ts'
import { type GroupWait, resumedSince } from './wait.ts'

/** What holds for the alerts from some time on. */
export interface Outlook {
  readonly passing: ReadonlySet<Alert>
  readonly answerTo: (alert: Alert) => Answer | undefined
  /** When that may change next. */
  readonly changesAt: Instant
}

/** A flush out of turn, because waits begin again. */
interface NewWait {
  readonly at: Instant
  readonly reasons: (Renotification | undefined)[]
}

interface PlayedWaitsOptions {
  readonly waits: GroupWaits
  readonly firing: readonly Alert[]
  readonly from: Instant
  /** The route's `group_interval`. */
  readonly maxGap: Duration
  readonly outlookAt: (at: Instant) => Outlook
}

/** How many changes are played. A time interval has them without end. */
const maxChanges = 120

export class PlayedWaits {
  readonly #options: PlayedWaitsOptions
  readonly #progress: Map<Alert, Progress | undefined>
  #wait: GroupWait
  #next: Instant
  #changes = 0

  constructor(options: PlayedWaitsOptions) {
    const { waits, firing, from } = options
    this.#options = options
    this.#progress = new Map(firing.map((alert) => [alert, waits.progressOf(alert)]))
    this.#wait = waits.wait
    this.#next = from
  }

  /** Plays up to a time, and stops earlier if the wait of an alert begins again. */
  nextNewWait(until: Instant): NewWait | undefined {
    while (this.#next <= until && Number.isFinite(this.#next) && this.#changes++ < maxChanges) {
      const at = this.#next
      const reasons = this.#observe(at)
      if (reasons.length > 0) return { at, reasons }
    }
    return undefined
  }

  /** Gives a notification to the first line the `nextStep` of the played wait. It decides whether a rate limit may hold the notification. */
  amend(notification: Notification): Notification {
    const { origin, nextStep, now } = notification
    if (origin.kind !== 'group' || nextStep === undefined) return notification
    const since = resumedSince(this.#wait, now, this.#options.maxGap) ?? now
    return { ...notification, nextStep: { ...nextStep, at: since + nextStep.after } }
  }

  #observe(now: Instant): NewWait['reasons'] {
    const { outlookAt, maxGap, waits } = this.#options
    const { passing, answerTo, changesAt } = outlookAt(now)
    // No one answers in a forecast, so it does not matter which alerts were waiting.
    const observed = Array.from(this.#progress, ([alert, known]) => ({
      alert,
      known,
      wasWaiting: false,
      isSuppressed: !passing.has(alert),
      answer: answerTo(alert),
      flushedAt: undefined,
    }))
    const { alerts, wait } = planReview(this.#wait, observed, {
      now,
      maxGap,
      hasDuplicateRoute: waits.hasDuplicateRoute,
    })
    for (const { alert, progress } of alerts) this.#progress.set(alert, progress)
    this.#wait = wait
    this.#next = changesAt
    return alerts
      .filter(({ known, progress }) => hasBegunAgain(known, progress))
      .map(({ progress }) => progress?.renotify)
  }
}
