// The first round of resends after a start without alerts, as after an import or on an empty volume. Prometheus sends each rule's alerts at a time of its
// own. An old symptom may so arrive before the cause that has long inhibited it, and would be paged. It therefore waits until the round is complete.

import { type Alert, isFromRule, isResolvedAt } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { resendPause } from './resend-wait.ts'

export class FirstRound {
  readonly #clock: Clock
  readonly #mayBeInhibited: (labels: LabelSet) => boolean
  #startedAt: Instant
  /** When the first alert that waits has arrived. Prometheus may find this server only long after its start. */
  #beganAt: Instant | undefined

  /** Call this at the start. */
  constructor(clock: Clock, mayBeInhibited: (labels: LabelSet) => boolean) {
    this.#clock = clock
    this.#mayBeInhibited = mayBeInhibited
    this.#startedAt = clock.now()
    clock.onStep((by: Duration) => {
      this.#startedAt += by
      if (this.#beganAt !== undefined) this.#beganAt += by
    })
  }

  /** Returns the time until which no flush may include an alert. Undefined if it need not wait. */
  endFor(alert: Alert): Instant | undefined {
    if (alert.startsAt.at >= this.#startedAt || !isFromRule(alert)) return undefined
    const now = this.#clock.now()
    const end = (this.#beganAt ?? now) + resendPause(alert)
    if (end <= now || isResolvedAt(alert, now) || !this.#mayBeInhibited(alert.labels)) return undefined
    this.#beganAt ??= now
    return end
  }
}
