// Only time in which this instance could hear counts against an alert. Otherwise, an alert that still fires would time out while its resends cannot
// arrive: its incident would be closed, its acknowledgement lost, and everyone paged again. This file has the gaps of a running process, and
// resend-wait.ts the one before its start.

import { type Alert, isFromRule } from '../../model/alert.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { LastNotification } from '../notification-log/last-notification.ts'
import { maxResendWait } from './resend-wait.ts'

/** The posts from one address that were refused, and whose clients have not been accepted since. */
export interface RefusedPosts {
  /** The time of the first. */
  readonly since: Instant
  /** If several clients share the address: when the refusals of the last one began. Otherwise equal to `since`. */
  readonly latestSince: Instant
  /** When a post from the address was last accepted, perhaps with other credentials. */
  readonly heardAt?: Instant | undefined
  /** False while it may be a stray request. */
  readonly isLasting: boolean
}

interface HearingGapsOptions {
  readonly clock: Clock
  readonly scheduler: FairScheduler
  readonly alerts: AlertStore
  /** Passes alerts with new ends to the inhibitor and the groups. */
  readonly onProlonged: (alerts: readonly Alert[], now: Instant) => void
}

export class HearingGaps {
  readonly #options: HearingGapsOptions
  #isProlonging = false

  constructor(options: HearingGapsOptions) {
    this.#options = options
  }

  /**
   * Call this when the process runs again, before anything else reads the time. Each alert keeps the time that it had left, as far as a resend needs it.
   * Returns the alerts that would have timed out.
   */
  suspended(length: Duration): readonly Alert[] {
    const { alerts, clock, onProlonged } = this.#options
    const now = clock.now()
    const ending = [...alerts.all()].filter(({ endsAt }) => now - length < endsAt.at && endsAt.at < now + maxResendWait)
    const prolonged = ending.map((alert) =>
      alerts.prolong(alert, Math.min(alert.endsAt.at + length, now + maxResendWait)),
    )
    onProlonged(prolonged, now)
    return ending.filter(({ endsAt }) => endsAt.at <= now)
  }

  /**
   * Call this for a refused post. It may have been the resend of any alert that has not been heard of since the client's refusals began, so these live
   * until the next one can come. Prometheus resends only twice in an alert's life, so for its alerts even the first refusal counts.
   * @param deafSince the start of a downtime whose resends are still awaited
   */
  async refused(posts: RefusedPosts, deafSince: Instant = posts.since): Promise<void> {
    if (this.#isProlonging) return
    this.#isProlonging = true
    await runWithinBudget(this.#prolongUnheard(posts, deafSince), this.#options.scheduler.startJob())
    this.#isProlonging = false
  }

  /**
   * Call this with the alerts of a group that another instance has notified. An alert that has timed out there ends here too, if it only fires
   * because its end was put off. Otherwise, this instance would page it as new.
   */
  notifiedElsewhere(group: Iterable<Alert>, last: Pick<LastNotification, 'statusOf' | 'postdates'>): void {
    const { alerts, clock, onProlonged } = this.#options
    const now = clock.now()
    const ended = [...group]
      .filter((alert) => alerts.areUnconfirmed([alert], now))
      .filter((alert) => last.statusOf(alert.labels) === 'resolved' && last.postdates(alert))
      .map((alert) => alerts.prolong(alert, now))
    if (ended.length > 0) onProlonged(ended, now)
  }

  *#prolongUnheard(posts: RefusedPosts, deafSince: Instant): Generator<void, void, void> {
    const { since, isLasting } = posts
    const { alerts, clock, onProlonged } = this.#options
    const all = [...alerts.all()]
    for (let first = 0; first < all.length; first += 500) {
      const now = clock.now()
      const prolonged = all.slice(first, first + 500).flatMap((alert) => {
        const { labels, updatedAt, endsAt } = alert
        const ownEnd = alerts.ownEndOf(alert)
        const life = Math.min(ownEnd - updatedAt.at, 2 * maxResendWait)
        const isUnheard = ownEnd > Math.min(since, deafSince) && life > 0 && this.#mayBeResentIn(posts, alert, life)
        const isEnding = endsAt.at < now + 0.75 * life && (endsAt.at > now || deafSince < since)
        const isCurrent = isUnheard && isEnding && alerts.get(labels.fingerprint) === alert
        return isCurrent && (isLasting || isFromRule(alert)) ? alerts.prolong(alert, now + life, since + 1) : []
      })
      if (prolonged.length > 0) onProlonged(prolonged, now)
      yield
    }
  }

  /** Whether the refused posts may be from the alert's own client. @param life the time that a resend gives the alert, which is resent within half of it */
  #mayBeResentIn({ latestSince, heardAt = 0 }: RefusedPosts, alert: Alert, life: Duration): boolean {
    const { at } = alert.updatedAt
    // The address was not heard any more when the resend was due, as when a client is back at credentials that were refused before.
    if (at <= latestSince || (at <= heardAt && heardAt < at + life / 2)) return true
    // Prometheus posts to every instance. Copies cease when the other instances stop, or refuse it too.
    return isFromRule(alert) && this.#options.alerts.isCopy(alert.labels.fingerprint)
  }
}
