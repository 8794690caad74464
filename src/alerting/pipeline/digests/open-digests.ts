// Closes the incident that a digest has opened, once all of its alerts have ended. Their groups cannot do that, because a service knows an
// incident by the key of the message that has opened it. A fallback is also sent each of the ends, since the group's message would be about another incident.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { EventOf } from '../../../model/events/event.ts'
import { isNoticeAlert } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import { originOfKey } from '../../../model/origin.ts'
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
  /** These alerts themselves, if the integration is a fallback. No group would send it their ends. */
  readonly unclosed: readonly Alert[]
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
    const [summary, ...listed] = 'of' in origin ? alerts : []
    if (summary === undefined) return
    const key = entryKey(groupKey, integration)
    if (isResolvedAt(summary, now)) return void this.#open.delete(key)
    const named = new Set(listed.map(({ labels }) => labels.fingerprint))
    // An earlier message under this key may have had alerts that are suppressed now.
    const earlier = (this.#open.get(key)?.unclosed ?? []).filter(({ labels }) => !named.has(labels.fingerprint))
    const firing = [...earlier, ...listed.filter((alert) => !isResolvedAt(alert, now) && !isNoticeAlert(alert))]
    // Like a notice itself, a digest with nothing but notices never resolves.
    if (firing.length === 0 || !this.#options.loops.sendsResolved(integration)) return
    const digest = {
      envelope: { groupKey, receiver: integration.receiver, dueAt: now, digestOf: integration },
      alert: closingSummary(summary, firing),
      failed,
      unclosed: fallbackFor === undefined ? [] : firing,
      firing: firing.map(({ labels }) => labels.fingerprint),
    }
    this.#write(key, digest, now)
  }

  /** The record is renewed along with the entry in the notification log, so its end can always be tried for `--data.retention`. */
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
    const hasEnded = (alert: Alert | undefined): boolean => alert === undefined || isResolvedAt(alert, now)
    const due = new Map<string, boolean>()
    for (const [key, digest] of this.#open.entries()) {
      const ended = digest.firing.filter((fingerprint) => hasEnded(alerts.get(fingerprint))).length
      if (ended === digest.firing.length || (ended > 0 && digest.unclosed.length > 0))
        due.set(key, ended === digest.firing.length)
      if (ended < digest.firing.length && notificationLog.retain(key)) this.#write(key, digest, now)
    }
    for (const key of this.#closing.keys()) if (!due.has(key)) this.#release(key)
    for (const [key, isClosed] of due) void this.#sendEnds(key, isClosed)
    if (!this.#open.isEmpty) return
    this.#timer?.cancel()
    this.#timer = undefined
  }

  /** @param isClosed whether all alerts of the digest have ended */
  async #sendEnds(key: string, isClosed: boolean): Promise<void> {
    const { clock, loops, present } = this.#options
    await present.prepare(this.#owedAlerts(key))
    const now = clock.now()
    const { envelope, alert, failed = [] } = this.#open.get(key) ?? {}
    const handle = this.#closing.get(key) ?? { retryAt: now }
    const of = envelope?.digestOf
    if (!alert || !of || !this.#isRunning || handle.retryAt > now || !loops.sendsResolved(of)) return
    // An alert that is no longer due at its step stays in the message, or its end would be no news later.
    const passing = reviewHeld(this.#owedAlerts(key), of.receiver, present).flatMap(
      ({ alert, verdict, escalatedFrom }) =>
        verdict === 'passes' || (verdict === 'rerouted' && escalatedFrom !== undefined) ? alert : [],
    )
    const { ends = [], firing = [] } = Object.groupBy(passing, (each) => (isResolvedAt(each, now) ? 'ends' : 'firing'))
    // Without a firing alert, the message would close the incident.
    if (!isClosed && (ends.length === 0 || firing.length === 0)) return
    handle.retryAt = now + retryInterval
    this.#closing.set(key, handle)
    const summary = { ...alert, endsAt: timestampOf(now) }
    const { fallbackFor } = decodeHeld(alert)
    const closing: Notification = {
      ...noticeNotification(envelope, summary, { now, flush: 1 }),
      origin: { kind: 'digest end', of },
      ...(fallbackFor !== undefined && { fallbackFor, failed }),
    }
    const notification = isClosed
      ? { ...closing, alerts: [summary, ...ends] }
      : annotate(withListedAlerts(closing, passing))
    if (!(await loops.notify(notification, handle)) || !this.#isRunning) return
    if (isClosed) await this.#open.delete(key)
    else handle.retryAt = now
  }

  /** Returns the alerts whose ends no group would send. Beyond a partition, another member may have sent an end before the digest called it firing. */
  #owedAlerts(key: string): readonly Alert[] {
    const digest = this.#open.get(key)
    if (digest === undefined || digest.unclosed.length > 0) return digest?.unclosed ?? []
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

function encode({ envelope, alert, firing, unclosed }: OpenDigest): unknown {
  return { alerts: [alert, ...unclosed].map((each) => outboxFormat.encode({ envelope, alert: each })), firing }
}

function decode(json: unknown): OpenDigest | undefined {
  const { alerts, firing } = json as Record<string, unknown[]> // For another form, this function throws, and the record is ignored.
  const [summary, ...others] = (alerts ?? []).flatMap((each) => outboxFormat.decode(each) ?? [])
  if (!summary || !firing) return undefined
  const { failed } = originOfKey(summary.envelope.groupKey)
  return { ...summary, failed, firing: firing.map(String), unclosed: others.map(({ alert }) => alert) }
}
