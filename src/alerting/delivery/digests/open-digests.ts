// Closes the incident that a digest has opened, once all alerts of the digest have resolved. The alerts' groups cannot
// close it, because a service knows the incident only by the digest's key. If a fallback got the digest, this file also
// sends the fallback the resolution of each alert, because no group does so.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import { pathOfKey } from '../../../model/delivery-path.ts'
import type { EventOf } from '../../../model/events/event.ts'
import { retryInterval } from '../../../model/longest-waits.ts'
import { isNoticeAlert } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import { type Instant, minute } from '../../../model/time/instant.ts'
import { timestampOf } from '../../../model/time/timestamp.ts'
import { every, type Timer } from '../../../platform/event-loop/clock.ts'
import type { RecordCollection } from '../../../platform/records/record-collection.ts'
import { entryKey } from '../../notification-log/log-entry.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { withFallbackMarks } from '../fallbacks/fallback-notification.ts'
import { noticeNotification, type OutboxEntry, outboxFormat } from '../outbox/outbox-entry.ts'
import type { DeliveryLoops } from '../retries/delivery-loops.ts'
import { closingSummary, withListedAlerts } from './digest-summary.ts'
import { isForStep, recheckHeld } from './held-alert.ts'

export interface OpenDigestsOptions extends DeliverySources {
  readonly loops: Pick<DeliveryLoops, 'notify' | 'release' | 'sendsResolved'>
}

/**
 * A sent digest whose incident is still open. `alert` is the closing summary. `envelope` has the integration that
 * accepted the digest, and as `dueAt` the time of the digest's flush.
 */
interface OpenDigest extends OutboxEntry {
  /** The fingerprints of the alerts that the digest has listed as firing. */
  readonly firing: readonly string[]
  /**
   * If the integration belongs to a fallback: copies of the `firing` alerts, kept to send their resolutions. Otherwise
   * empty.
   */
  readonly atFallback: readonly Alert[]
}

/** Checks the open digests once a minute. The timer runs only while a digest is open. */
export class OpenDigests {
  readonly #options: OpenDigestsOptions
  readonly #open: RecordCollection<OpenDigest>
  /** For each digest, when its resolutions may be tried again. The object also identifies the delivery to `loops`. */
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

  /** Whether the digest with this key of the notification log is open. */
  has(key: string): boolean {
    return this.#open.get(key) !== undefined
  }

  /** The receivers that have an open digest. */
  receivers(): readonly string[] {
    return this.#open.values().map(({ envelope }) => envelope.receiver)
  }

  #sent({ notification: { groupKey, path, digestOf, now }, integration, alerts }: EventOf<'notification sent'>): void {
    const [summary, ...listed] = digestOf ? alerts : []
    if (summary === undefined) return
    const key = entryKey(groupKey, integration)
    if (isResolvedAt(summary, now)) return void this.#open.delete(key)
    const named = new Set(listed.map(({ labels }) => labels.fingerprint))
    // A fallback may get several messages for one digest. An alert that fired in an earlier message stays open, even if
    // this message omits the alert.
    const earlier = (this.#open.get(key)?.atFallback ?? []).filter(({ labels }) => !named.has(labels.fingerprint))
    const firing = [...earlier, ...listed.filter((alert) => !isResolvedAt(alert, now) && !isNoticeAlert(alert))]
    // A notice never resolves, so a digest that lists only notices is never closed.
    if (firing.length === 0 || !this.#options.loops.sendsResolved(integration)) return
    const digest = {
      envelope: { groupKey, receiver: integration.receiver, dueAt: now, digestOf: integration },
      alert: closingSummary(summary, firing),
      atFallback: path.fallbacks.length === 0 ? [] : firing,
      firing: firing.map(({ labels }) => labels.fingerprint),
    }
    this.#write(key, digest, now)
  }

  /**
   * The record lasts for twice `--data.retention`. The digest's log entry may last for one such period, which leaves
   * another for attempts to close the digest.
   */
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
    // An alert for which there is no room here may still fire.
    const hasAllAlerts = !this.#options.incompleteNames?.size
    const hasResolved = (alert: Alert | undefined): boolean => (alert ? isResolvedAt(alert, now) : hasAllAlerts)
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
    const { clock, loops, currentState } = this.#options
    await currentState.prepare(this.#alertsToResolve(key))
    const now = clock.now()
    const { envelope, alert } = this.#open.get(key) ?? {}
    const handle = this.#closing.get(key) ?? { retryAt: now }
    const of = envelope?.digestOf
    if (!alert || !of || !this.#isRunning || handle.retryAt > now || !loops.sendsResolved(of)) return
    // An acknowledged alert stays in the message to a step. Otherwise, the log entry would lose it, and its resolution
    // would not be sent later.
    const passing = recheckHeld(this.#alertsToResolve(key), of.receiver, currentState).flatMap(
      ({ alert, verdict, copy }) => (verdict === 'passes' || (verdict === 'rerouted' && isForStep(copy)) ? alert : []),
    )
    const { resolutions = [], firing = [] } = Object.groupBy(passing, (each) =>
      isResolvedAt(each, now) ? 'resolutions' : 'firing',
    )
    // db-1 resolves while db-2 fires: the message has both. If db-2 is silenced, db-1 waits, because a message without
    // a firing alert would close the incident.
    if (!isClosed && (resolutions.length === 0 || firing.length === 0)) return
    handle.retryAt = now + retryInterval
    this.#closing.set(key, handle)
    const summary = { ...alert, endsAt: timestampOf(now) }
    const closing: Notification = {
      ...noticeNotification(envelope, summary, { now, flush: 1 }),
      path: { ...pathOfKey(envelope.groupKey), kind: 'digest resolution' },
    }
    const notification = isClosed
      ? { ...closing, alerts: [summary, ...resolutions] }
      : withFallbackMarks(withListedAlerts(closing, passing))
    if (!(await loops.notify(notification, handle)) || !this.#isRunning) return
    if (isClosed) await this.#open.delete(key)
    else handle.retryAt = now
  }

  /**
   * Returns the alerts whose resolutions no group will send. At a fallback, these are all that the digest listed as
   * firing. At the receiver itself, it is an alert that resolved at 10:09 on another instance, and that this instance
   * still listed as firing in the digest of 10:10.
   */
  #alertsToResolve(key: string): readonly Alert[] {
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
  return { ...summary, firing: firing.map(String), atFallback: others.map(({ alert }) => alert) }
}
