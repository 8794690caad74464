// Closes the incident that a digest has opened, once all of its alerts have resolved. Their groups cannot do that, because a service knows an
// incident by the key of the message that has opened it. A fallback is also sent each single resolution, because no group sends it those.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { EventOf } from '../../../model/events/event.ts'
import { isNoticeAlert } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import { isOfDigest, originOfKey } from '../../../model/origin.ts'
import { type Instant, minute } from '../../../model/time/instant.ts'
import { timestampOf } from '../../../model/time/timestamp.ts'
import { every, type Timer } from '../../../platform/event-loop/clock.ts'
import type { RecordCollection } from '../../../platform/records/record-collection.ts'
import { entryKey } from '../../notification-log/log-entry.ts'
import type { DeliveryLoops } from '../delivery/delivery-loops.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { annotate } from '../fallbacks/fallback-notification.ts'
import { noticeNotification, type OutboxEntry, outboxFormat, retryInterval } from '../outbox/outbox-entry.ts'
import { closingSummary, withListedAlerts } from './digest-summary.ts'
import { decodeHeld, reviewHeld } from './held-alert.ts'

export interface OpenDigestsOptions extends DeliverySources {
  readonly loops: Pick<DeliveryLoops, 'notify' | 'release' | 'sendsResolved'>
}

/** The summary of a digest, addressed to the integration that has accepted it. */
interface OpenDigest extends OutboxEntry {
  /** The fingerprints of the alerts that it has listed as firing. */
  readonly firing: readonly string[]
  /** These alerts themselves, if the integration is a fallback. They are kept to send it their resolutions. */
  readonly atFallback: readonly Alert[]
  /** See `Notification.failed`. It is not stored, because the key has it. */
  readonly failed: readonly string[]
}

/** Has no timer while no digest is open. */
export class OpenDigests {
  readonly #options: OpenDigestsOptions
  readonly #open: RecordCollection<OpenDigest>
  /** When the next attempt to close a digest is due. The objects are the handles of the deliveries. */
  readonly #closing = new Map<string, { retryAt: number }>()
  #timer: Timer | undefined
  #isRunning = false

  constructor(options: OpenDigestsOptions) {
    this.#options = options
    this.#open = options.records.collection({ name: 'open digests', encode, decode })
    this.#open.subscribe(() => this.#wake())
    options.bus.on('notification sent', (event) => this.#sent(event))
  }

  /** Call this when a configuration is in force. */
  start(): void {
    this.#isRunning = true
    this.#wake()
  }

  stop(): void {
    this.#isRunning = false
    this.#timer?.cancel()
    for (const key of this.#closing.keys()) this.#release(key)
  }

  /** The receivers that have an open digest. */
  receivers(): readonly string[] {
    return this.#open.values().map(({ envelope }) => envelope.receiver)
  }

  #sent({
    notification: { groupKey, origin, fallbackFor, failed = [], now },
    integration,
    alerts,
  }: EventOf<'notification sent'>): void {
    const [summary, ...listed] = isOfDigest(origin) ? alerts : []
    if (summary === undefined) return
    const key = entryKey(groupKey, integration)
    if (isResolvedAt(summary, now)) return void this.#open.delete(key)
    const named = new Set(listed.map(({ labels }) => labels.fingerprint))
    // At a fallback, alerts that an earlier message of this digest has called firing stay open, even if this message lacks them.
    const earlier = (this.#open.get(key)?.atFallback ?? []).filter(({ labels }) => !named.has(labels.fingerprint))
    const firing = [...earlier, ...listed.filter((alert) => !isResolvedAt(alert, now) && !isNoticeAlert(alert))]
    // Like a notice itself, a digest with nothing but notices never resolves.
    if (firing.length === 0 || !this.#options.loops.sendsResolved(integration)) return
    const digest = {
      envelope: { groupKey, receiver: integration.receiver, dueAt: now, digestOf: integration },
      alert: closingSummary(summary, firing),
      failed,
      atFallback: fallbackFor === undefined ? [] : firing,
      firing: firing.map(({ labels }) => labels.fingerprint),
    }
    this.#write(key, digest, now)
  }

  /** The record lasts twice as long as its entry in the notification log, so that closing can be tried for the whole of `--data.retention`. */
  #write(key: string, digest: OpenDigest, now: Instant): void {
    void this.#open.set(key, digest, { expiresAt: now + 2 * this.#options.retention })
  }

  #wake(): void {
    if (this.#isRunning && !this.#open.isEmpty) this.#timer ??= every(this.#options.clock, minute, () => this.#check())
  }

  #check(): void {
    const { clock, alerts, turns, startAt, notificationLog } = this.#options
    const now = clock.now()
    if (turns.settling?.() !== undefined || now < startAt()) return
    const hasResolved = (alert: Alert | undefined): boolean => alert === undefined || isResolvedAt(alert, now)
    const due = new Map<string, boolean>()
    for (const [key, digest] of this.#open.entries()) {
      const resolved = digest.firing.filter((fingerprint) => hasResolved(alerts.get(fingerprint))).length
      if (resolved === digest.firing.length || (resolved > 0 && digest.atFallback.length > 0))
        due.set(key, resolved === digest.firing.length)
      if (resolved < digest.firing.length && notificationLog.retain(key)) this.#write(key, digest, now)
    }
    for (const key of this.#closing.keys()) if (!due.has(key)) this.#release(key)
    for (const [key, isClosed] of due) void this.#sendResolutions(key, isClosed)
    if (!this.#open.isEmpty) return
    this.#timer?.cancel()
    this.#timer = undefined
  }

  /** @param isClosed whether all alerts of the digest have resolved */
  async #sendResolutions(key: string, isClosed: boolean): Promise<void> {
    const { clock, loops, present } = this.#options
    await present.prepare(this.#owedAlerts(key))
    const now = clock.now()
    const { envelope, alert, failed = [] } = this.#open.get(key) ?? {}
    const handle = this.#closing.get(key) ?? { retryAt: now }
    const of = envelope?.digestOf
    if (!alert || !of || !this.#isRunning || handle.retryAt > now || !loops.sendsResolved(of)) return
    // An alert that is no longer due at its step stays in the message. Otherwise, its later resolution would not count as a change.
    const passing = reviewHeld(this.#owedAlerts(key), of.receiver, present).flatMap(
      ({ alert, verdict, escalatedFrom }) =>
        verdict === 'passes' || (verdict === 'rerouted' && escalatedFrom !== undefined) ? alert : [],
    )
    const { resolutions = [], firing = [] } = Object.groupBy(passing, (each) =>
      isResolvedAt(each, now) ? 'resolutions' : 'firing',
    )
    // While the digest is open, a message needs a resolution to report, and a firing alert so that it does not close the incident.
    if (!isClosed && (resolutions.length === 0 || firing.length === 0)) return
    handle.retryAt = now + retryInterval
    this.#closing.set(key, handle)
    const summary = { ...alert, endsAt: timestampOf(now) }
    const { fallbackFor } = decodeHeld(alert)
    const closing: Notification = {
      ...noticeNotification(envelope, summary, { now, flush: 1 }),
      origin: { kind: 'digest resolution', of },
      ...(fallbackFor !== undefined && { fallbackFor, failed }),
    }
    const notification = isClosed
      ? { ...closing, alerts: [summary, ...resolutions] }
      : annotate(withListedAlerts(closing, passing))
    if (!(await loops.notify(notification, handle)) || !this.#isRunning) return
    if (isClosed) await this.#open.delete(key)
    else handle.retryAt = now
  }

  /**
   * Returns the alerts whose resolutions no group will send: all of them at a fallback, and elsewhere those that had resolved before the digest called
   * them firing.
   */
  #owedAlerts(key: string): readonly Alert[] {
    const digest = this.#open.get(key)
    if (digest === undefined || digest.atFallback.length > 0) return digest?.atFallback ?? []
    const sentAt = digest.envelope.dueAt
    return digest.firing
      .flatMap((fingerprint) => this.#options.alerts.find(fingerprint) ?? [])
      .filter((alert) => isResolvedAt(alert, alert.updatedAt.at) && alert.updatedAt.at < sentAt)
  }

  #release(key: string): void {
    const handle = this.#closing.get(key)
    if (handle !== undefined) this.#options.loops.release(handle)
    this.#closing.delete(key)
  }
}

function encode({ envelope, alert, firing, atFallback }: OpenDigest): unknown {
  return { alerts: [alert, ...atFallback].map((each) => outboxFormat.encode({ envelope, alert: each })), firing }
}

function decode(json: unknown): OpenDigest | undefined {
  const { alerts, firing } = json as Record<string, unknown[]> // For another form, this function throws, and the record is ignored.
  const [summary, ...others] = (alerts ?? []).flatMap((each) => outboxFormat.decode(each) ?? [])
  if (!summary || !firing) return undefined
  const { failed } = originOfKey(summary.envelope.groupKey)
  return { ...summary, failed, firing: firing.map(String), atFallback: others.map(({ alert }) => alert) }
}
