// The first round of resends after a start without alerts, as after an import or on an empty volume. Prometheus sends each rule's alerts at a time of its
// own. An old symptom may so arrive before the cause that has long inhibited it, and would be paged. The end of an old alert may arrive before the
// others of its group, and would close their incident. Both therefore wait until the round is complete.

import { type Alert, isFromRule, isResolvedAt } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { DowntimeRecord } from './downtime-record.ts'
import { maxResendWait, resendPause } from './resend-wait.ts'

interface FirstRoundOptions {
  readonly clock: Clock
  readonly mayBeInhibited: (labels: LabelSet) => boolean
  /** Whether incidents are open whose alerts this instance does not have. It is asked once, when the round begins. */
  readonly hasUnknownIncidents: () => boolean
  /** Carries the wait of resolutions over a restart. Firing alerts do not wait again, because a short one would never be paged. */
  readonly record: Pick<DowntimeRecord, 'isAmidFirstRound' | 'noteFirstRound'>
}

export class FirstRound {
  readonly #options: FirstRoundOptions
  #startedAt: Instant
  /** When the first old alert has arrived. Prometheus may find this server only long after its start. */
  #beganAt: Instant | undefined
  #resolutionsWait = false

  /** Call this at the start. */
  constructor(options: FirstRoundOptions) {
    this.#options = options
    this.#startedAt = options.clock.now()
    options.clock.onStep((by: Duration) => {
      this.#startedAt += by
      if (this.#beganAt !== undefined) this.#beganAt += by
    })
  }

  /** Returns the time until which no flush may include an alert. Undefined if it need not wait. */
  endFor(alert: Alert): Instant | undefined {
    const { clock, mayBeInhibited, hasUnknownIncidents, record } = this.#options
    if (alert.startsAt.at >= this.#startedAt || !isFromRule(alert)) return undefined
    const now = clock.now()
    const isResolved = isResolvedAt(alert, now)
    const endAfterRestart = this.#startedAt + maxResendWait
    if (isResolved && record.isAmidFirstRound && now < endAfterRestart) return endAfterRestart
    // An alert from the disk begins no round.
    if (isResolved && alert.updatedAt.at < this.#startedAt) return undefined
    if (this.#beganAt === undefined) {
      this.#beganAt = now
      this.#resolutionsWait = hasUnknownIncidents()
      if (this.#resolutionsWait) record.noteFirstRound(now + maxResendWait)
    }
    // A resolved alert does not show how often its Prometheus resends.
    const end = this.#beganAt + (isResolved ? maxResendWait : resendPause(alert))
    return now < end && (isResolved ? this.#resolutionsWait : mayBeInhibited(alert.labels)) ? end : undefined
  }
}
