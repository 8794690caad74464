// Keeps Tocsin's own notices, including digests, until they are delivered. Every member of a cluster has all of them, and passes them to its
// delivery loops as a group does at a flush. The turns and the notification log then ensure that only one member sends each notice.

import type { Alert } from '../../../model/alert.ts'
import type { EventBus } from '../../../model/events/event-bus.ts'
import type { Notice } from '../../../model/notice.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import type { Clock, Timer } from '../../../platform/event-loop/clock.ts'
import type { RecordCollection, RecordWrite } from '../../../platform/records/record-collection.ts'
import type { RecordStore } from '../../../platform/records/record-store.ts'
import type { Deliveries } from '../delivery/deliveries.ts'
import type { Turns } from '../turns.ts'
import {
  type Envelope,
  noticeEntry,
  noticeNotification,
  type OutboxEntry,
  outboxFormat,
  retryInterval,
} from './outbox-entry.ts'

/** How many records are changed before the outbox waits for the disk, which lets the event loop serve others. */
const batchSize = 200

/** A digest with more alerts is split into several notices, because each one is sorted and compared in one turn of the event loop. */
const maxAlerts = 1000

export interface OutboxOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly records: RecordStore
  readonly turns: Pick<Turns, 'settling'>
  readonly deliveries: Pick<Deliveries, 'notify' | 'preview' | 'release'>
  readonly externalURL: () => string
  /** How long a notice that cannot be delivered is retried. */
  readonly retention: Duration
}

/** A notice that is not delivered yet. */
export interface QueuedNotice {
  readonly envelope: Envelope
  /** The alerts by their fingerprints. */
  readonly alerts: ReadonlyMap<string, Alert>
}

interface ScheduledNotice extends QueuedNotice {
  readonly alerts: Map<string, Alert>
  flushes: number
  timer?: Timer
}

/** The notices that wait for their delivery. */
export class Outbox {
  readonly #options: OutboxOptions
  readonly #entries: RecordCollection<OutboxEntry>
  /** The entries by their group keys. */
  readonly #notices = new Map<string, ScheduledNotice>()
  /** Those notices that are digests, by their receivers. */
  readonly #digests = new Map<string, Set<QueuedNotice>>()
  /** Undefined before `start` and after `stop`. */
  #receivers: ReadonlySet<string> | undefined

  constructor(options: OutboxOptions) {
    this.#options = options
    this.#entries = options.records.collection(outboxFormat)
    for (const entry of this.#entries.values()) this.#added(entry)
    this.#entries.subscribe(({ value, previous }) => {
      if (value !== undefined) this.#added(value)
      else if (previous !== undefined) this.#removed(previous)
    })
  }

  /** Returns the digests of a receiver that are not delivered yet. */
  digestsOf(receiver: string): Iterable<QueuedNotice> {
    return this.#digests.get(receiver) ?? []
  }

  /** Begins to deliver to these receivers. A reload calls this again: it may have repaired a receiver, so what is due is retried at once. */
  start(receivers: ReadonlySet<string>): void {
    this.#receivers = receivers
    for (const notice of this.#notices.values()) this.#schedule(notice, notice.envelope.dueAt)
  }

  /** Ends all retries. The notices stay on disk. */
  stop(): void {
    this.#receivers = undefined
    for (const notice of this.#notices.values()) this.#release(notice)
  }

  /** See `SendNotice`. */
  async send(notice: Notice): Promise<void> {
    const { clock, bus, deliveries, externalURL } = this.#options
    const circumstances = { now: clock.now(), externalURL: externalURL(), flush: 0 }
    const { envelope, alert } = noticeEntry(notice, circumstances)
    const previews = deliveries.preview(noticeNotification(envelope, [alert], circumstances), undefined)
    if (this.#notices.has(envelope.groupKey) || previews.some(({ lastNotified }) => lastNotified !== undefined)) return
    bus.emit({ type: 'notice queued', groupKey: envelope.groupKey, receiver: envelope.receiver, alert })
    await this.add(envelope, [alert])
  }

  /** Adds alerts to a notice, or replaces their earlier versions. Resolves with true when they are on disk, and with false if the write has failed. */
  add(envelope: Envelope, alerts: readonly Alert[]): Promise<boolean> {
    const expiresAt = envelope.dueAt + this.#options.retention
    return inBatches(alerts, (alert) => {
      const entry = { envelope: this.#findRoom(envelope, alert), alert }
      return this.#entries.set(keyOf(entry), entry, { expiresAt })
    })
  }

  /** Returns the envelope of the first notice of a digest that has the alert already, or is not full. */
  #findRoom(envelope: Envelope, { labels }: Alert): Envelope {
    for (let number = 1; ; number++) {
      const groupKey = number === 1 ? envelope.groupKey : `${envelope.groupKey}:${number}`
      const notice = this.#notices.get(groupKey)
      if (notice === undefined) return { ...envelope, groupKey }
      if (notice.alerts.size < maxAlerts || notice.alerts.has(labels.fingerprint)) return notice.envelope
    }
  }

  #added({ envelope, alert }: OutboxEntry): void {
    let notice = this.#notices.get(envelope.groupKey)
    if (notice === undefined) {
      notice = { envelope, alerts: new Map(), flushes: 0 }
      this.#notices.set(envelope.groupKey, notice)
      if (envelope.digestOf !== undefined)
        this.#digests.set(envelope.receiver, (this.#digests.get(envelope.receiver) ?? new Set()).add(notice))
      this.#schedule(notice, envelope.dueAt)
    }
    notice.alerts.set(alert.labels.fingerprint, alert)
  }

  #removed({ envelope, alert }: OutboxEntry): void {
    const notice = this.#notices.get(envelope.groupKey)
    notice?.alerts.delete(alert.labels.fingerprint)
    if (notice?.alerts.size !== 0) return
    this.#notices.delete(envelope.groupKey)
    const digests = this.#digests.get(envelope.receiver)
    if (digests?.delete(notice) && digests.size === 0) this.#digests.delete(envelope.receiver)
    this.#release(notice)
  }

  #release(notice: ScheduledNotice): void {
    notice.timer?.cancel()
    this.#options.deliveries.release(notice)
    this.#options.bus.emit({ type: 'deliveries ended', groupKey: notice.envelope.groupKey })
  }

  #schedule(notice: ScheduledNotice, at: Instant): void {
    notice.timer?.cancel()
    if (this.#receivers === undefined || this.#notices.get(notice.envelope.groupKey) !== notice) return
    notice.timer = this.#options.clock.at(at, () => void this.#flush(notice))
  }

  async #flush(notice: ScheduledNotice): Promise<void> {
    const { clock, turns } = this.#options
    const settling = turns.settling?.()
    if (settling !== undefined) return settling.then(() => this.#schedule(notice, clock.now()))
    this.#schedule(notice, clock.now() + retryInterval)
    const alerts = [...notice.alerts.values()]
    if (!(await this.#deliver(notice, alerts))) return
    await inBatches(alerts, async (alert) => {
      if (this.#receivers === undefined || notice.alerts.get(alert.labels.fingerprint) !== alert) return undefined
      const entry = { envelope: notice.envelope, alert }
      // The collection does not report the deletion of a record that has expired.
      this.#removed(entry)
      return this.#entries.delete(keyOf(entry))
    })
    // Alerts may have been added during the delivery.
    this.#schedule(notice, clock.now())
  }

  /** Resolves with true if the alerts were delivered, or never will be. */
  async #deliver(notice: ScheduledNotice, alerts: readonly Alert[]): Promise<boolean> {
    const { clock, bus, deliveries, externalURL, retention } = this.#options
    const { groupKey, receiver, dueAt } = notice.envelope
    const now = clock.now()
    const isExpired = now >= dueAt + retention
    // Another member may already have a configuration with this receiver, so the notice is not dropped at once.
    const isUnknown = !this.#receivers?.has(receiver)
    if (isExpired || (isUnknown && now >= dueAt + retryInterval)) {
      bus.emit({ type: 'notice dropped', groupKey, receiver, reason: isUnknown ? 'unknown receiver' : 'expired' })
      return true
    }
    if (isUnknown) return false
    const circumstances = { now, externalURL: externalURL(), flush: ++notice.flushes }
    return deliveries.notify(noticeNotification(notice.envelope, alerts, circumstances), notice)
  }
}

function keyOf({ envelope, alert }: OutboxEntry): string {
  return `${envelope.groupKey}/${alert.labels.fingerprint}`
}

/** Resolves with whether all writes have succeeded. */
async function inBatches(alerts: readonly Alert[], write: (alert: Alert) => RecordWrite): Promise<boolean> {
  let isWritten = true
  for (let start = 0; start < alerts.length; start += batchSize) {
    const errors = await Promise.all(alerts.slice(start, start + batchSize).map(write))
    isWritten &&= errors.every((error) => error === undefined)
  }
  return isWritten
}
