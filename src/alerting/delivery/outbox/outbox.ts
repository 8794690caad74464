// Delivers Tocsin's own notices, including digests. Every instance of a cluster flushes each notice like a group: the
// instance reads the current state, and passes the result to its delivery loops. The turns and the notification log
// then ensure that only one instance sends the notice.

import type { Alert } from '../../../model/alert.ts'
import { directPath } from '../../../model/delivery-path.ts'
import type { EventOf } from '../../../model/events/event.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import { retryInterval } from '../../../model/longest-waits.ts'
import { type Notice, withQuotes } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import { type Duration, type Instant, second } from '../../../model/time/instant.ts'
import type { Timer } from '../../../platform/event-loop/clock.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import type { DeliveryStatuses } from '../delivery-status.ts'
import { correctLog, unsent } from '../digests/correct-log.ts'
import { withListedAlerts } from '../digests/digest-summary.ts'
import { listedIn } from '../digests/held-alert.ts'
import { type RecheckedDigest, recheckDigest } from '../digests/recheck-digest.ts'
import type { Fallbacks } from '../fallbacks/fallbacks.ts'
import type { DeliveryLoops } from '../retries/delivery-loops.ts'
import type { RotaDelivery } from '../rotas/rota-delivery.ts'
import { decideOnNotice } from './notice-decision.ts'
import { digestEnvelope, digestNotification, noticeEntry, noticeNotification } from './outbox-entry.ts'
import type { QueuedEntry, QueuedNotice, QueuedNotices } from './queued-notices.ts'

/** How often a digest whose alerts are all unconfirmed checks whether one has been resent. */
const resendCheckInterval: Duration = 5 * second

export interface OutboxOptions extends DeliverySources {
  readonly queue: QueuedNotices
  readonly statuses: DeliveryStatuses
  readonly loops: Pick<DeliveryLoops, 'activityOf' | 'drop' | 'sendsResolved'>
  readonly delivery: Pick<RotaDelivery, 'notify' | 'release' | 'drop' | 'targetsOf'>
  readonly fallbacks: Pick<Fallbacks, 'standInsFor'>
  /** Returns the end of the receiver's window that contains `at`. Undefined if the receiver has no rate limit. */
  readonly windowEnd: (receiver: string, at: Instant) => Instant | undefined
}

interface Schedule {
  dueAt: Instant
  flushes: number
  /**
   * The time of the first flush that found the receiver or the integration missing from the configuration. Undefined
   * while it is present.
   */
  unknownSince?: Instant | undefined
  timer?: Timer
  /** The time at which the timer fires. */
  flushAt?: Instant
}

type Circumstances = Parameters<typeof digestNotification>[2]

export class Outbox {
  readonly #options: OutboxOptions
  readonly #schedules = new Map<QueuedNotice, Schedule>()
  /** The receivers of the configuration. Undefined before `start` and after `stop`. */
  #receivers: ReadonlySet<string> | undefined

  constructor(options: OutboxOptions) {
    this.#options = options
  }

  /**
   * Begins to deliver to these receivers. Call this again after each reload, which may have repaired a receiver or
   * shortened a window.
   */
  start(receivers: ReadonlySet<string>): void {
    this.#receivers = receivers
    for (const notice of this.#options.queue.all()) this.changed(notice)
  }

  /** Ends all retries. The notices stay on disk. */
  stop(): void {
    this.#receivers = undefined
    for (const notice of this.#schedules.keys()) this.#release(notice)
  }

  /**
   * Queues a notice, unless it is already queued or sent. Resolves when the notice is on disk. If the write fails, the
   * notice is still sent.
   */
  async send(notice: Notice): Promise<void> {
    const { clock, bus, delivery, externalURL, queue } = this.#options
    const now = clock.now()
    const replaced = queue.about(notice)
    const entry = noticeEntry(withQuotes(notice, replaced), { now, externalURL: externalURL() })
    const { envelope, alert } = entry
    const targets = delivery.targetsOf(noticeNotification(envelope, alert, { now, flush: 0 }))
    if (queue.get(envelope.groupKey) || targets.some(({ last }) => last !== undefined)) return
    bus.emit({ type: 'notice queued', groupKey: envelope.groupKey, receiver: envelope.receiver, alert })
    await Promise.all([queue.add([entry]), queue.remove(replaced)])
  }

  /** Returns the time of a digest's next attempt. A time in the past means that the attempt is under way. */
  dueAtOf(digest: QueuedNotice): Instant {
    const { dueAt = digest.envelope.dueAt, flushAt = dueAt } = this.#schedules.get(digest) ?? {}
    const activity = this.#options.loops.activityOf(digest)
    return activity === undefined ? flushAt : (activity.nextAttempt ?? dueAt)
  }

  /**
   * Flushes a notice now, if it is due. Call this after a person has resent the notice's dead letter, so that the
   * outbox sees the notice as sent.
   */
  reconsider(groupKey: string): void {
    const notice = this.#options.queue.get(groupKey)
    if (notice !== undefined) this.changed(notice)
  }

  /**
   * Call this when the entries of a notice have changed. A notice that is due is flushed at once, so that its retries
   * include the change.
   */
  changed(notice: QueuedNotice): void {
    const { clock, bus, windowEnd } = this.#options
    const { groupKey, receiver, dueAt, digestOf } = notice.envelope
    if (notice.entries.size === 0) {
      // `release` alone would still allow one attempt, if the digest is waiting in a queue.
      this.#options.delivery.drop(notice)
      this.#release(notice)
      bus.emit({ type: 'notice ended', groupKey })
    } else if (this.#receivers !== undefined) {
      const now = clock.now()
      const schedule = this.#schedules.getOrInsert(notice, { dueAt, flushes: 0 })
      if (digestOf !== undefined) schedule.dueAt = Math.min(schedule.dueAt, windowEnd(receiver, now) ?? now)
      this.#flushAt(notice, schedule.dueAt)
    }
  }

  #release(notice: QueuedNotice): void {
    this.#schedules.get(notice)?.timer?.cancel()
    this.#schedules.delete(notice)
    this.#options.delivery.release(notice)
    this.#options.bus.emit({ type: 'deliveries ended', groupKey: notice.envelope.groupKey })
  }

  #flushAt(notice: QueuedNotice, at: Instant): void {
    const schedule = this.#schedules.get(notice)
    if (schedule === undefined) return
    schedule.timer?.cancel()
    schedule.flushAt = Math.max(at, this.#options.startAt())
    schedule.timer = this.#options.clock.at(
      schedule.flushAt,
      () => void this.#flush(notice, schedule),
      notice.envelope.receiver,
    )
  }

  async #flush(notice: QueuedNotice, schedule: Schedule): Promise<void> {
    const { clock, currentState } = this.#options
    const alerts = [...notice.entries.values()].flat().map(({ alert }) => alert)
    const preparing = currentState.prepare(alerts)
    if (preparing !== undefined) await preparing
    if (this.#schedules.get(notice) !== schedule) return
    const now = clock.now()
    if (now < this.#options.startAt()) return this.#flushAt(notice, now)
    if (alerts.length > 0 && alerts.every(currentState.awaitsResend))
      return this.#flushAt(notice, now + resendCheckInterval)
    this.#flushAt(notice, now + retryInterval)
    schedule.unknownSince = this.#isConfigured(notice) ? undefined : (schedule.unknownSince ?? now)
    await this.#decideAndAct(notice, schedule, now)
  }

  #isConfigured({ envelope: { receiver, digestOf } }: QueuedNotice): boolean {
    return digestOf ? this.#options.loops.sendsResolved(digestOf) !== undefined : !!this.#receivers?.has(receiver)
  }

  async #decideAndAct(notice: QueuedNotice, schedule: Schedule, now: Instant): Promise<void> {
    const { bus, externalURL, queue, retention } = this.#options
    const { envelope } = notice
    const { digestOf } = envelope
    const entries = [...notice.entries.values()].flat()
    bus.assert(entries.length > 0, 'the outbox flushes only notices that have entries')
    const decision = decideOnNotice({
      now,
      unknownSince: schedule.unknownSince,
      expiresAt: envelope.dueAt + retention,
      recheck: () => this.#recheck(envelope, entries, now),
    })
    if (decision.action === 'wait') return
    const corrected = digestOf && correctLog(decision.outcomes, { ...this.#options, integration: digestOf, now })
    const circumstances = { now, externalURL: externalURL(), flush: schedule.flushes + 1 }
    if (decision.action === 'remove entries') return this.#removeEntries(notice, decision, { circumstances, corrected })
    schedule.flushes++
    const notification = notificationOf(notice, decision.listed, circumstances)
    if (decision.action === 'send') return this.#deliver(notification, notice, entries)
    this.#abandon(notification, decision.action)
    if (digestOf) await correctLog(entries.map(unsent), { ...this.#options, integration: digestOf, now })
    void queue.remove(entries)
  }

  /** @param flush.corrected resolves when the notification log no longer depends on the entries */
  async #removeEntries(
    notice: QueuedNotice,
    { listed, finished, late, lost }: RecheckedDigest,
    flush: { readonly circumstances: Circumstances; readonly corrected: Promise<unknown> | undefined },
  ): Promise<void> {
    const { delivery, loops, queue } = this.#options
    const { digestOf } = notice.envelope
    // If alerts remain, only the waiting attempt is dropped. `delivery.drop` would also restart `fallback_after`.
    if (listed.length === 0) delivery.drop(notice)
    else loops.drop(notice)
    if (digestOf && lost.length > 0)
      this.#reportLost(digestNotification(notice.envelope, lost, flush.circumstances), digestOf)
    await flush.corrected
    if (digestOf && late.length > 0) await this.#postpone(late, digestOf)
    // The removal calls `changed`, which flushes the notice again if entries are left.
    void queue.remove([...finished, ...late])
  }

  async #deliver(notification: Notification, notice: QueuedNotice, entries: readonly QueuedEntry[]): Promise<void> {
    const { clock, delivery, queue } = this.#options
    if (!(await delivery.notify(notification, notice)) || this.#receivers === undefined) return
    // Flush a digest once more. That flush finds the digest in the notification log, and removes the entries that were
    // sent.
    if (notice.envelope.digestOf !== undefined) this.#flushAt(notice, clock.now())
    else await queue.remove(entries)
  }

  #recheck(
    { groupKey, digestOf }: QueuedNotice['envelope'],
    all: readonly QueuedEntry[],
    now: Instant,
  ): RecheckedDigest {
    const { currentState, loops } = this.#options
    if (digestOf !== undefined)
      return recheckDigest(all, {
        ...this.#options,
        groupKey,
        integration: digestOf,
        sendResolved: loops.sendsResolved(digestOf),
        hasNext: this.#options.windowEnd(digestOf.receiver, now) !== undefined,
        now,
      })
    const alerts = all.map(({ alert }) => alert)
    return {
      listed: alerts,
      finished: alerts.some(currentState.isOutdated) ? all : [],
      late: [],
      lost: [],
      outcomes: [],
    }
  }

  async #postpone(entries: RecheckedDigest['late'], integration: IntegrationRef): Promise<void> {
    const after = Math.max(this.#options.clock.now(), entries[0]?.envelope.dueAt ?? 0)
    const envelope = digestEnvelope(integration, this.#options.windowEnd(integration.receiver, after) ?? after + 1)
    await this.#options.queue.add(entries.map(({ alert, source }) => ({ envelope, alert, source })))
  }

  /**
   * Makes a dead letter of alerts that resolved while they were held for an integration without `send_resolved`. Alerts
   * that a fallback got are left out.
   */
  #reportLost(digest: Notification, integration: IntegrationRef): void {
    const standIns = this.#options.fallbacks.standInsFor(digest)
    const lost = listedIn(digest).filter(({ labels }) =>
      standIns.every(({ deliveryStatusOf }) => deliveryStatusOf(labels).state === 'none'),
    )
    // The time 0 gives all lost alerts of an integration the same key, so that they are collected in one dead letter.
    const { groupKey } = digestEnvelope(integration, 0)
    if (lost.length > 0)
      this.#abandon(withListedAlerts({ ...digest, groupKey, path: directPath(groupKey, 'digest') }, lost), 'ended')
  }

  #abandon(notification: Notification, reason: EventOf<'notice dropped'>['reason']): void {
    const { groupKey, receiver } = notification
    this.#options.bus.emit({ type: 'notice dropped', groupKey, receiver, reason, notification })
  }
}

/** @param listed at least one alert. A notice that is no digest has exactly one. */
function notificationOf(
  { envelope, entries }: QueuedNotice,
  listed: readonly Alert[],
  circumstances: Circumstances,
): Notification {
  if (envelope.digestOf === undefined) return noticeNotification(envelope, listed[0] as Alert, circumstances)
  const repeated = [...entries.values()]
    .flat()
    .flatMap(({ alert, source }) => (source?.isNew === false ? alert.labels.fingerprint : []))
  return { ...digestNotification(envelope, listed, circumstances), repeated }
}
