// Remembers that alerts have ended early, for instances that were away. Such an instance still has the alert with its
// earlier end, and would notify of it and hand it back to the others.
//
// Most alerts would have ended within minutes anyway. For them, it is enough that the alert store keeps the resolved
// alert for a while. The end of any other alert becomes a record, which lasts for as long as the alert would have
// fired.
//
// A timeout becomes a record too. Another instance may have extended the alert, and would page it again. So does the
// end of an alert that was firing when an instance left, because that instance extends the alert when it returns.

import * as v from 'valibot'
import type { AlertStore } from '../../alerting/alerts/alert-store.ts'
import type { Group } from '../../alerting/dispatch/group.ts'
import { LastNotification } from '../../alerting/notification-log/last-notification.ts'
import type { NotificationLog } from '../../alerting/notification-log/notification-log.ts'
import { type Alert, hasExpired, isFromRule, isResolvedAt } from '../../model/alert.ts'
import type { EventOf } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { asPosted, isUnconfirmed } from '../../model/extension.ts'
import { type Duration, day, type Instant, minute, second } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { RecordCollection } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { decoderOf, storedInstant } from '../../platform/records/stored-fields.ts'

/** Prometheus lets an alert fire for four evaluation intervals or four minutes after each request. */
const shortLifetime: Duration = 15 * minute

/**
 * A client's request reaches all instances within this time. An alert without an end of its own ends that much later on
 * one of them.
 */
export const maxDeliveryGap: Duration = 5 * second

/** Shorter than the minute after which Prometheus repeats an end. */
const recently: Duration = 30 * second

/** As long as a deleted record is remembered. */
const maxAge: Duration = 90 * day

/** After a longer absence, an instance keeps its old alerts as unconfirmed, but the others refuse them. */
const maxAbsence: Duration = 7 * day

/** Versions of the alert from before `at` end at `endsAt`. */
interface AlertEnd {
  readonly at: Instant
  readonly endsAt: Instant
}

export interface AlertEndsOptions {
  readonly bus: EventBus
  readonly clock: Clock
  readonly scheduler: FairScheduler
  readonly records: RecordStore
  readonly alerts: Pick<AlertStore, 'get' | 'put' | 'includingPendingResolves'>
  readonly notificationLog: Pick<NotificationLog, 'onMerge'>
  readonly groupsWithKey: (key: string) => readonly Pick<Group, 'alerts'>[]
  /** Whether the flags name other instances. Otherwise, nothing is remembered until one has joined. */
  readonly hasOthers: boolean
  /** Whether there is memory for the record of this alert's end. True by default. */
  readonly hasRoom?: (fingerprint: string) => boolean
}

export class AlertEnds {
  readonly #options: AlertEndsOptions
  readonly #ends: RecordCollection<AlertEnd>
  /** The ends that are still to be written, by fingerprint. */
  readonly #unwritten = new Map<string, AlertEnd & { readonly expiresAt: Instant }>()
  /** When an instance last left. At first this is the start, because one may have been away by then. */
  #leftAt: Instant

  constructor(options: AlertEndsOptions) {
    const { bus, records, notificationLog, hasOthers } = options
    this.#options = options
    this.#leftAt = options.clock.now()
    this.#ends = records.collection({ name: 'alert ends', decode })
    this.#ends.subscribe(({ key, isReplicated }) => {
      if (isReplicated) this.#endOwn(key)
    })
    // A record that has arrived during the start has found its alert not yet extended.
    bus.on('config loaded', () => {
      for (const [fingerprint] of this.#ends.entries()) this.#endOwn(fingerprint)
    })
    notificationLog.onMerge((entry) => this.#notifiedElsewhere(new LastNotification(entry)))
    if (hasOthers) this.#remember()
    else {
      const stop = bus.on('cluster changed', () => {
        stop()
        this.#remember()
      })
    }
  }

  /** Returns the alert with the end that a later version has given it. Returns the same object if there is none. */
  apply(alert: Alert): Alert {
    const end = this.#ends.isEmpty ? undefined : this.#ends.get(alert.labels.fingerprint)
    if (end === undefined || end.at <= alert.updatedAt.at || end.endsAt >= alert.endsAt.at) return alert
    return { ...alert, endsAt: timestampOf(end.endsAt), updatedAt: timestampOf(end.at), extension: undefined }
  }

  #endOwn(fingerprint: string): void {
    const own = this.#options.alerts.get(fingerprint)
    const ended = own && this.apply(own)
    if (ended !== undefined && ended !== own) this.#put([ended])
  }

  /** Ends the unconfirmed alerts that another instance has notified as resolved. An Alertmanager shares no records. */
  #notifiedElsewhere(last: LastNotification): void {
    const now = this.#options.clock.now()
    const ended = (last.has('resolved') ? this.#options.groupsWithKey(last.path.group) : [])
      .flatMap(({ alerts }) => [...alerts])
      .filter((alert) => isUnconfirmed(alert, now) && !isResolvedAt(alert, now))
      .filter((alert) => last.statusOf(alert.labels) === 'resolved' && last.postdates(alert))
    this.#put(ended.map(asPosted))
  }

  #put(ended: readonly Alert[]): void {
    // The store retries a write that fails.
    this.#options.alerts.put(ended, 'other instance').catch(() => undefined)
  }

  #remember(): void {
    const { bus } = this.#options
    bus.on('alert changed', (event) => {
      this.#changed(event)
      this.#rememberForAbsent(event.alert, event.now)
    })
    bus.on('alerts timed out', ({ alerts }) => this.#timedOut(alerts))
    bus.on('cluster changed', ({ change }) => change === 'left' && this.#instanceLeft())
  }

  /** A crash is noticed only after some seconds, so the instance may have missed the latest ends too. */
  #instanceLeft(): void {
    const now = this.#options.clock.now()
    this.#leftAt = now
    for (const alert of this.#options.alerts.includingPendingResolves())
      if (alert.updatedAt.at > now - recently) this.#rememberForAbsent(alert, now)
  }

  #rememberForAbsent(alert: Alert, now: Instant): void {
    const { labels, startsAt, endsAt, updatedAt } = alert
    if (startsAt.at > this.#leftAt || hasExpired(alert) || !isFromRule(alert)) return
    const known = this.#ends.get(labels.fingerprint)
    if (this.#unwritten.has(labels.fingerprint) || (known && known.endsAt >= startsAt.at)) return
    const expiresAt = now + (known ? maxAge : maxAbsence)
    this.#writeSoon(labels.fingerprint, { at: updatedAt.at, endsAt: endsAt.at, expiresAt })
  }

  /**
   * Writes at once, so that the others learn of the end before they learn that the flush has removed the
   * acknowledgement. The end of an extended alert is not shared, because this instance may have missed its resends.
   */
  #timedOut(alerts: readonly Alert[]): void {
    for (const { labels, updatedAt, endsAt } of alerts.filter((alert) => isFromRule(alert) && !alert.extension)) {
      const known = this.#ends.get(labels.fingerprint)
      if (known !== undefined && known.at >= updatedAt.at) continue
      const at = Math.min(updatedAt.at + maxDeliveryGap, endsAt.at)
      this.#set(labels.fingerprint, { at, endsAt: endsAt.at, expiresAt: at + (known ? maxAge : day) })
    }
  }

  #changed({ alert: { labels, endsAt, updatedAt }, previous, now }: EventOf<'alert changed'>): void {
    const known = this.#unwritten.get(labels.fingerprint) ?? this.#ends.get(labels.fingerprint)
    // The alert has fired again in the same millisecond. An instance that applied the end would not take this version
    // for a later one.
    if (known?.at === updatedAt.at && known.endsAt < endsAt.at) {
      this.#unwritten.delete(labels.fingerprint)
      return void this.#ends.delete(labels.fingerprint)
    }
    const recordedAt = this.#ends.get(labels.fingerprint)?.at ?? 0
    const isCutShort = previous !== undefined && previous.endsAt.at > endsAt.at + shortLifetime
    // Only an instance that is away may know that this alert has fired, and until when. Clients repeat ends, so only a
    // recent one counts.
    const isUnexpected =
      endsAt.at <= now &&
      endsAt.at > now - recently &&
      (previous?.endsAt.at ?? 0) < endsAt.at &&
      recordedAt < now - recently
    if (recordedAt >= updatedAt.at || !(isCutShort || isUnexpected)) return
    // `DiskFull` is valid until 10:20, an instance leaves at 10:01, and the alert resolves at 10:02. If that instance
    // returns at 10:30, it extends the alert, and still needs the record. It may also need the one that this replaces.
    const grace = known || (previous && previous.startsAt.at <= this.#leftAt) ? maxAbsence : 0
    const expiresAt = Math.min(isCutShort ? previous.endsAt.at + grace : Number.POSITIVE_INFINITY, now + maxAge)
    this.#writeSoon(labels.fingerprint, { at: updatedAt.at, endsAt: endsAt.at, expiresAt })
  }

  #writeSoon(fingerprint: string, end: AlertEnd & { readonly expiresAt: Instant }): void {
    const isIdle = this.#unwritten.size === 0
    this.#unwritten.set(fingerprint, end)
    if (isIdle) void this.#write()
  }

  /** Takes turns with other work, because one request can resolve thousands of alerts. */
  async #write(): Promise<void> {
    const budget = this.#options.scheduler.startJob()
    await budget.yield()
    for (const [fingerprint, end] of this.#unwritten) {
      this.#unwritten.delete(fingerprint)
      this.#set(fingerprint, end)
      if (budget.countItem()) await budget.yield()
    }
  }

  #set(fingerprint: string, { expiresAt, ...end }: AlertEnd & { readonly expiresAt: Instant }): void {
    if (this.#options.hasRoom?.(fingerprint) !== false) void this.#ends.set(fingerprint, end, { expiresAt })
  }
}

const decode = decoderOf(v.object({ at: storedInstant, endsAt: storedInstant }))
