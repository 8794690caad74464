// Makes sure that the route's receiver is notified before the escalation steps, even if its message is slow or held.

import type { Alert } from '../../model/alert.ts'
import { maxHeadStart } from '../../model/longest-waits.ts'
import type { Renotification } from '../../model/notification.ts'
import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import { pause, withTimeout } from '../../platform/event-loop/clock.ts'
import { type Accepted, awaitsFirstAttempt, firingMessage, hasCurrentEpisode } from '../delivery/delivery-status.ts'
import type { Recipient } from '../delivery/retries/delivery-loops.ts'
import { type Group, snapshotOf } from '../dispatch/group.ts'
import type { EscalationSources } from './escalation-sources.ts'
import type { GroupWaits } from './group-waits.ts'

export class RouteReceiver {
  readonly #group: Group
  readonly #waits: GroupWaits
  readonly #sources: EscalationSources
  #headStart: Promise<unknown> = Promise.resolve()
  #bypass: Renotification | undefined

  constructor(group: Group, waits: GroupWaits, sources: EscalationSources) {
    this.#group = group
    this.#waits = waits
    this.#sources = sources
  }

  /**
   * Resolves when the steps may be notified: the route's receiver has accepted or refused its latest message, or the
   * head start has run out.
   */
  async headStart(): Promise<void> {
    const { clock, peerTimeout = 0 } = this.#sources
    const deadline = clock.now() + maxHeadStart
    // A later flush may replace the message before it has been tried. In that case, wait for the new message too.
    for (let awaited: unknown; awaited !== this.#headStart && clock.now() < deadline;) {
      awaited = this.#headStart
      await withTimeout(deadline - clock.now(), this.#headStart, clock)
    }
    // If it is another instance's turn to notify the route's receiver, the steps wait until that instance has done so,
    // or this instance has taken over.
    while (clock.now() < deadline + peerTimeout && this.#targets().some(({ activity }) => activity?.awaitsFirstTurn))
      await pause(clock, second)
  }

  /**
   * The `renotify` that sends the route receiver's held alerts at once. Set when a step becomes due while these alerts
   * still wait for a digest.
   */
  get bypass(): Renotification | undefined {
    return this.#bypass
  }

  /**
   * Call this at each flush.
   * @param delivered settles when the route's receiver has accepted or refused the notification
   */
  flushed(delivered: Promise<unknown>): void {
    // The steps do not wait for a receiver that is failing.
    if (!this.#targets().every(({ activity }) => activity?.nextAttempt))
      this.#waitFor(withTimeout(maxHeadStart, Promise.allSettled([delivered]), this.#sources.clock))
  }

  /**
   * Call this with the alerts that a step is about to get. Returns true if some are still held for a later digest to
   * the route's receiver. The caller must then flush the group, and `bypass` makes that flush send them at once. If the
   * digest is already due, the steps only wait `maxHeadStart` for it. This is rare: a digest is due before the first
   * step, unless a reload, a downtime or "Escalate now" has changed the times.
   */
  bypassDigest(alerts: readonly Alert[], now: Instant): boolean {
    const digests = this.#held(alerts).filter(({ isUntried, at }) => isUntried && at > (this.#bypass?.at ?? 0))
    if (digests.some(({ dueAt }) => dueAt <= now)) this.#waitFor(pause(this.#sources.clock, maxHeadStart))
    if (!digests.some(({ dueAt }) => dueAt > now)) return false
    this.#bypass = { at: now, reason: 'new alerts added' }
    return true
  }

  /**
   * Whether one of the alerts waits for a digest that is not overdue. A digest is overdue once the alert has been held
   * for half of the first step's `after`, not counting the start delay.
   */
  awaitsDigest(alerts: readonly Alert[], firstAfter: Duration): boolean {
    const { clock, startAt } = this.#sources
    return this.#held(alerts).some(({ at }) => clock.now() <= Math.max(at, startAt()) + firstAfter / 2)
  }

  /**
   * Whether the route's receiver still needs one of the alerts: no integration has got that alert since its wait began,
   * and none has a message pending. An alert that is held for a digest, or was left out of a message, counts as got.
   */
  lacks(alerts: readonly Alert[]): boolean {
    const targets = alerts.length === 0 ? [] : this.#targets()
    return alerts.some((alert) =>
      targets.every(({ activity, deliveryStatusOf }) => {
        const status = deliveryStatusOf(alert.labels)
        return (
          !activity?.latest &&
          (status.state === 'none' ||
            !hasCurrentEpisode(status) ||
            (status.state !== 'held' && this.#isStale(status, alert)))
        )
      }),
    )
  }

  /**
   * Whether the route's receiver has accepted none of the alerts since their waits began. False while a delivery is
   * pending that has not failed yet.
   */
  hasMissed(alerts: readonly Alert[]): boolean {
    const hasNone = ({ activity, deliveryStatusOf }: Recipient): boolean =>
      activity?.isFailing !== false &&
      alerts.every((alert) => {
        const message = firingMessage(deliveryStatusOf(alert.labels))
        return message === undefined || this.#isStale(message, alert)
      })
    return alerts.length > 0 && this.#targets().every(hasNone)
  }

  #isStale({ at }: Accepted, alert: Alert): boolean {
    return at !== undefined && at < (this.#waits.progressOf(alert)?.renotify?.at ?? 0)
  }

  #waitFor(message: Promise<unknown>): void {
    this.#headStart = this.#headStart.then(() => message)
  }

  #held(alerts: readonly Alert[]): readonly { at: Instant; dueAt: Instant; isUntried: boolean }[] {
    const targets = alerts.length === 0 ? [] : this.#targets()
    return targets.flatMap(({ deliveryStatusOf }) =>
      alerts.flatMap((alert) => {
        const status = deliveryStatusOf(alert.labels)
        if (status.state !== 'held') return []
        return { ...status, isUntried: awaitsFirstAttempt(status, this.#waits.unnotifiedSince(alert)) }
      }),
    )
  }

  #targets(): readonly Recipient[] {
    const { delivery, clock } = this.#sources
    const { route, key, labels } = this.#group
    return delivery.targetsOf(snapshotOf({ route, key, labels, alerts: [] }, clock.now()), this.#group)
  }
}
