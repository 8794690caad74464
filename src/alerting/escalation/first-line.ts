// Makes sure that the first line, the receiver of the route, is notified before the escalation steps, even if its message is slow or held for a
// digest.

import type { Alert } from '../../model/alert.ts'
import type { Renotification } from '../../model/notification.ts'
import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import { pause, withTimeout } from '../../platform/event-loop/clock.ts'
import { type Group, snapshotOf } from '../dispatch/group.ts'
import type { Recipient } from '../pipeline/delivery/delivery-loops.ts'
import { type Accepted, awaitsFirstAttempt, firingMessage, isOpen } from '../pipeline/delivery/receipts.ts'
import type { EscalationSources } from './escalation-sources.ts'
import type { GroupWaits } from './group-waits.ts'

/** How long steps wait at most for a message to the first line that is under way. */
const maxHeadStart: Duration = 5 * second

export class FirstLine {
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

  /** Resolves when the steps may follow the latest message. */
  async headStart(): Promise<void> {
    const { clock, peerTimeout = 0 } = this.#sources
    const deadline = clock.now() + maxHeadStart
    // A later flush may replace the message before it has been tried.
    for (let awaited: unknown; awaited !== this.#headStart && clock.now() < deadline; ) {
      awaited = this.#headStart
      await withTimeout(deadline - clock.now(), this.#headStart, clock)
    }
    // If another member should notify the first line and has not, the steps also wait until this one has taken over.
    while (clock.now() < deadline + peerTimeout && this.#targets().some(({ activity }) => activity?.awaitsFirstTurn))
      await pause(clock, second)
  }

  /** If a step was due while the first line's alerts were held: the `renotify` that has them sent at once. */
  get bypass(): Renotification | undefined {
    return this.#bypass
  }

  /** Call this at each flush. @param delivered settles when the first line has accepted or refused the notification */
  flushed(delivered: Promise<unknown>): void {
    // The steps do not wait for a first line that is failing.
    if (!this.#targets().every(({ activity }) => activity?.nextAttempt))
      this.#waitFor(withTimeout(maxHeadStart, Promise.allSettled([delivered]), this.#sources.clock))
  }

  /**
   * Call this with the alerts that have just reached a step. Returns true if the group has to be flushed, because they are still held for the first
   * line. This is rare: a digest is due before the first step, unless a reload, a downtime or Escalate now has changed the times.
   */
  bypassDigest(alerts: readonly Alert[], now: Instant): boolean {
    const digests = this.#held(alerts).filter(({ isUntried, at }) => isUntried && at > (this.#bypass?.at ?? 0))
    if (digests.some(({ dueAt }) => dueAt <= now)) this.#waitFor(pause(this.#sources.clock, maxHeadStart))
    if (!digests.some(({ dueAt }) => dueAt > now)) return false
    this.#bypass = { at: now, reason: 'new alerts added' }
    return true
  }

  /** Whether one of the alerts waits for a digest that is not overdue. A digest is due within half of the first step's `after`. */
  awaitsDigest(alerts: readonly Alert[], firstAfter: Duration): boolean {
    const { clock, startAt } = this.#sources
    return this.#held(alerts).some(({ at }) => clock.now() <= Math.max(at, startAt()) + firstAfter / 2)
  }

  /** Whether there is an alert that the first line has not got since its wait began, and is not being sent either. */
  lacks(alerts: readonly Alert[]): boolean {
    const targets = alerts.length === 0 ? [] : this.#targets()
    return alerts.some((alert) =>
      targets.every(({ activity, receiptOf }) => {
        const receipt = receiptOf(alert.labels)
        return !activity?.latest && (!isOpen(receipt) || (receipt.state === 'named' && this.#isStale(receipt, alert)))
      }),
    )
  }

  /** Whether the first line has accepted none of the alerts since their waits began. False while its first attempt is under way or awaited. */
  hasMissed(alerts: readonly Alert[]): boolean {
    const hasNone = ({ activity, receiptOf }: Recipient): boolean =>
      activity?.isFailing !== false &&
      alerts.every((alert) => {
        const message = firingMessage(receiptOf(alert.labels))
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
    return targets.flatMap(({ receiptOf }) =>
      alerts.flatMap((alert) => {
        const receipt = receiptOf(alert.labels)
        if (receipt.state !== 'held') return []
        return { ...receipt, isUntried: awaitsFirstAttempt(receipt, this.#waits.newsSince(alert)) }
      }),
    )
  }

  #targets(): readonly Recipient[] {
    const { fallbacks, clock } = this.#sources
    const { route, key, labels } = this.#group
    const [own] = fallbacks.addressesOf(snapshotOf({ route, key, labels, alerts: [] }, clock.now()), this.#group)
    return own?.targets ?? []
  }
}
