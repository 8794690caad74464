// Delivers Tocsin's own notices, including digests. Every member of a cluster flushes each of them like a group: it reads the present state, and
// passes the result to its delivery loops. The turns and the notification log then ensure that only one member sends it.

import type { EventOf } from '../../../model/events/event.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { Notice } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { Timer } from '../../../platform/event-loop/clock.ts'
import type { DeliveryLoops } from '../delivery/delivery-loops.ts'
import type { Receipts } from '../delivery/receipts.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { correctLog, unsent } from '../digests/correct-log.ts'
import { type DigestReview, reviewDigest } from '../digests/digest-review.ts'
import { withListedAlerts } from '../digests/digest-summary.ts'
import { listedIn } from '../digests/held-alert.ts'
import type { Fallbacks } from '../fallbacks/fallbacks.ts'
import { digestEnvelope, digestNotification, noticeEntry, noticeNotification, retryInterval } from './outbox-entry.ts'
import type { QueuedEntry, QueuedNotice, QueuedNotices } from './queued-notices.ts'

export interface OutboxOptions extends DeliverySources {
  readonly queue: QueuedNotices
  readonly receipts: Receipts
  readonly loops: Pick<DeliveryLoops, 'activityOf' | 'drop' | 'sendsResolved'>
  readonly fallbacks: Pick<Fallbacks, 'notify' | 'release' | 'drop' | 'addressesOf' | 'standInsFor'>
  /** Returns the end of the receiver's window that contains this time. Undefined if it has no rate limit. */
  readonly windowEnd: (receiver: string, at: Instant) => Instant | undefined
}

interface Schedule {
  dueAt: Instant
  flushes: number
  /** Since when the configuration lacks the receiver or the integration. */
  unknownSince?: Instant | undefined
  timer?: Timer
  /** When the timer fires. */
  flushAt?: Instant
}

export class Outbox {
  readonly #options: OutboxOptions
  readonly #schedules = new Map<QueuedNotice, Schedule>()
  /** Undefined before `start` and after `stop`. */
  #receivers: ReadonlySet<string> | undefined

  constructor(options: OutboxOptions) {
    this.#options = options
  }

  /** Begins to deliver to these receivers. A reload calls this again: it may have repaired a receiver, or shortened a window. */
  start(receivers: ReadonlySet<string>): void {
    this.#receivers = receivers
    for (const notice of this.#options.queue.all()) this.changed(notice)
  }

  /** Ends all retries. The notices stay on disk. */
  stop(): void {
    this.#receivers = undefined
    for (const notice of this.#schedules.keys()) this.#release(notice)
  }

  /** See `SendNotice`. */
  async send(notice: Notice): Promise<void> {
    const { clock, bus, fallbacks, externalURL } = this.#options
    const now = clock.now()
    const { envelope, alert } = noticeEntry(notice, { now, externalURL: externalURL() })
    const [own] = fallbacks.addressesOf(noticeNotification(envelope, alert, { now, flush: 0 }))
    if (this.#options.queue.get(envelope.groupKey) || own?.targets.some(({ last }) => last !== undefined)) return
    bus.emit({ type: 'notice queued', groupKey: envelope.groupKey, receiver: envelope.receiver, alert })
    await this.#options.queue.add([{ envelope, alert }])
  }

  /** Returns when a digest is tried next. A time in the past means that this is under way. */
  dueAtOf(digest: QueuedNotice): Instant {
    const { dueAt = digest.envelope.dueAt, flushAt = dueAt } = this.#schedules.get(digest) ?? {}
    const activity = this.#options.loops.activityOf(digest)
    return activity === undefined ? flushAt : (activity.nextAttempt ?? dueAt)
  }

  /** Flushes a notice now, if it is due. Call this after a person has sent its dead letter again, so that the outbox sees that it was sent. */
  reconsider(groupKey: string): void {
    const notice = this.#options.queue.get(groupKey)
    if (notice !== undefined) this.changed(notice)
  }

  /** Call this when the entries of a notice have changed. If it is due, it is flushed at once, so that its retries have the change. */
  changed(notice: QueuedNotice): void {
    const { clock, bus, windowEnd } = this.#options
    const { groupKey, receiver, dueAt, digestOf } = notice.envelope
    if (notice.entries.size === 0) {
      // Without `drop`, a digest that is waiting for another attempt to finish would still be tried once.
      this.#options.fallbacks.drop(notice)
      this.#release(notice)
      bus.emit({ type: 'notice ended', groupKey })
    } else if (this.#receivers !== undefined) {
      const now = clock.now()
      const schedule = this.#schedules.get(notice) ?? { dueAt, flushes: 0 }
      if (digestOf !== undefined) schedule.dueAt = Math.min(schedule.dueAt, windowEnd(receiver, now) ?? now)
      this.#schedules.set(notice, schedule)
      this.#flushAt(notice, schedule.dueAt)
    }
  }

  #release(notice: QueuedNotice): void {
    this.#schedules.get(notice)?.timer?.cancel()
    this.#schedules.delete(notice)
    this.#options.fallbacks.release(notice)
    this.#options.bus.emit({ type: 'deliveries ended', groupKey: notice.envelope.groupKey })
  }

  #flushAt(notice: QueuedNotice, at: Instant): void {
    const schedule = this.#schedules.get(notice)
    if (schedule === undefined) return
    schedule.timer?.cancel()
    schedule.flushAt = Math.max(at, this.#options.startAt())
    schedule.timer = this.#options.clock.at(schedule.flushAt, () => void this.#flush(notice, schedule))
  }

  async #flush(notice: QueuedNotice, schedule: Schedule): Promise<void> {
    const { clock, bus, present, fallbacks, retention } = this.#options
    const preparing = present.prepare([...notice.entries.values()].flat().map(({ alert }) => alert))
    if (preparing !== undefined) await preparing
    if (this.#schedules.get(notice) !== schedule) return
    const now = clock.now()
    // The start may have been postponed since the timer was set.
    if (now < this.#options.startAt()) return this.#flushAt(notice, now)
    const { receiver, digestOf, dueAt } = notice.envelope
    this.#flushAt(notice, now + retryInterval)
    const isKnown = digestOf
      ? this.#options.loops.sendsResolved(digestOf) !== undefined
      : this.#receivers?.has(receiver)
    schedule.unknownSince = isKnown ? undefined : (schedule.unknownSince ?? now)
    // During a rolling reload, other members may know the receiver. They get one retry interval to send the notice before it is given up.
    if (schedule.unknownSince !== undefined && now < schedule.unknownSince + retryInterval) return
    const entries = [...notice.entries.values()].flat()
    bus.assert(entries.length > 0, 'the outbox flushes only notices that have entries')
    const { listed, finished, late, lost, outcomes } = this.#review(notice.envelope, entries, now)
    const corrected = digestOf && correctLog(outcomes, { ...this.#options, integration: digestOf, now })
    const circumstances = { now, externalURL: this.#options.externalURL(), flush: schedule.flushes + 1 }
    const [first] = listed
    if (first === undefined || finished.length > 0) {
      // If alerts remain, only the present attempt is dropped, so the time until the fallback stands in keeps running.
      if (first === undefined) fallbacks.drop(notice)
      else this.#options.loops.drop(notice)
      if (digestOf && lost.length > 0)
        this.#reportLost(digestNotification(notice.envelope, lost, circumstances), digestOf)
      await corrected
      if (digestOf !== undefined && late.length > 0) await this.#postpone(late, digestOf)
      // This flushes the notice again if anything is left.
      return void this.#options.queue.remove([...finished, ...late])
    }
    schedule.flushes++
    const repeated = entries.flatMap(({ alert, source }) => (source?.isNew === false ? alert.labels.fingerprint : []))
    const notification = digestOf
      ? { ...digestNotification(notice.envelope, listed, circumstances), repeated }
      : noticeNotification(notice.envelope, first, circumstances)
    if (!isKnown || now >= dueAt + retention) {
      this.#abandon(notification, isKnown ? 'expired' : 'unknown receiver')
      if (digestOf) await correctLog(entries.map(unsent), { ...this.#options, integration: digestOf, now })
      return void this.#options.queue.remove(entries)
    }
    if (!(await fallbacks.notify(notification, notice)) || this.#receivers === undefined) return
    // The next flush finds a digest in the notification log, and finishes its entries.
    if (digestOf !== undefined) this.#flushAt(notice, clock.now())
    else await this.#options.queue.remove(entries)
  }

  #review({ groupKey, digestOf }: QueuedNotice['envelope'], all: readonly QueuedEntry[], now: Instant): DigestReview {
    const { present, loops } = this.#options
    if (digestOf !== undefined)
      return reviewDigest(all, {
        ...this.#options,
        groupKey,
        integration: digestOf,
        sendResolved: loops.sendsResolved(digestOf),
        hasNext: this.#options.windowEnd(digestOf.receiver, now) !== undefined,
        now,
      })
    const alerts = all.map(({ alert }) => alert)
    const isOutdated = alerts.some(present.isOutdated)
    return { listed: isOutdated ? [] : alerts, finished: isOutdated ? all : [], late: [], lost: [], outcomes: [] }
  }

  async #postpone(entries: DigestReview['late'], integration: IntegrationRef): Promise<void> {
    const after = Math.max(this.#options.clock.now(), entries[0]?.envelope.dueAt ?? 0)
    const envelope = digestEnvelope(integration, this.#options.windowEnd(integration.receiver, after) ?? after + 1)
    await this.#options.queue.add(entries.map(({ alert, source }) => ({ envelope, alert, source })))
  }

  /** Makes a dead letter of alerts that have resolved before an integration without `send_resolved` got them, unless a fallback has got them. */
  #reportLost(digest: Notification, integration: IntegrationRef): void {
    const standIns = this.#options.fallbacks.standInsFor(digest)
    const lost = listedIn(digest).filter(({ labels }) =>
      standIns.every(({ receiptOf }) => receiptOf(labels).state === 'none'),
    )
    // All such losses of an integration have one key, so that they add to one dead letter.
    const { groupKey } = digestEnvelope(integration, 0)
    if (lost.length > 0)
      this.#abandon(
        withListedAlerts({ ...digest, groupKey, origin: { kind: 'digest', of: integration, key: groupKey } }, lost),
        'ended',
      )
  }

  #abandon(notification: Notification, reason: EventOf<'notice dropped'>['reason']): void {
    const { groupKey, receiver } = notification
    this.#options.bus.emit({ type: 'notice dropped', groupKey, receiver, reason, notification })
  }
}
