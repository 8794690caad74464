// Estimates which alerts lack their resends because Tocsin rejects posts, for example after a change of the password.

import { LruMap } from 'toad-cache'
import { type Alert, isFromRule } from '../../model/alert.ts'
import { validityOf } from '../../model/extension.ts'
import { maxResendWait, maxUnconfirmedTime } from '../../model/longest-waits.ts'
import { type Duration, type Instant, minute, second } from '../../model/time/instant.ts'

/** Rejections that are further apart begin a new series. Prometheus posts more than twice as often. */
const maxPause: Duration = 5 * minute

/** A post that is accepted this soon after the first rejection may have been under way. */
const maxRequestTime: Duration = 10 * second

/** The next resend comes within half of an alert's validity period. The extension must outlast that. */
const shareOfValidity = 0.75

export class RejectedPosts {
  /** When a post of each Prometheus was last accepted, by `originOf`. No installation reaches the limit. */
  readonly #acceptedAt = new LruMap<Instant>(1000)
  #firstAt: Instant = 0
  #lastAt: Instant = 0

  /** Call this with one alert of each accepted post. */
  accepted(alert: Alert, now: Instant): void {
    this.#acceptedAt.set(originOf(alert), now)
  }

  /** Returns false if the last rejection is less than a second old, so that a flood of them counts once a second. */
  rejected(now: Instant): boolean {
    if (Math.abs(now - this.#lastAt) < second) return false
    if (now - this.#lastAt > maxPause) this.#firstAt = now
    this.#lastAt = now
    return true
  }

  clockStepped(by: Duration): void {
    this.#firstAt += by
    this.#lastAt += by
  }

  /** Returns until when an alert must not time out because the last rejected post may have been its resend, or 0. */
  extendUntil(alert: Alert): Instant {
    const updatedAt = alert.updatedAt.at
    const validity = validityOf(alert)
    const until = this.#lastAt + Math.min(shareOfValidity * validity, 2 * maxResendWait)
    const isAccepted = (this.#acceptedAt.get(originOf(alert)) ?? 0) > updatedAt + validity / 2
    // A client with a wrong password may be rejected for years. An alert that was accepted after those rejections began
    // is probably not that client's, so it is extended by `maxUnconfirmedTime` at most.
    const isOverdue = updatedAt > this.#firstAt + maxRequestTime && until > updatedAt + validity + maxUnconfirmedTime
    return isFromRule(alert) && !isAccepted && !isOverdue ? until : 0
  }
}

/** Identifies the Prometheus of an alert. The query of the URL has the rule's expression. */
function originOf({ generatorURL }: Alert): string {
  return generatorURL.split('?', 1)[0] ?? ''
}
