// The alerts, as the instances of a cluster share them. Prometheus sends each alert to all instances, so usually every
// instance has it already. This table therefore announces a change with a delay, and `needs` compares what matters, so
// that only missing alerts are transferred.

import * as v from 'valibot'
import { type AlertStore, endRetention } from '../../alerting/alerts/alert-store.ts'
import { type Alert, type Extension, isResolvedAt, isTimedOutAt } from '../../model/alert.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { asPosted, isUnconfirmed } from '../../model/extension.ts'
import { LabelSetParser } from '../../model/labels/label-set-parser.ts'
import { StringInterner } from '../../model/labels/string-interner.ts'
import { type Duration, hour, type Instant, millisecond } from '../../model/time/instant.ts'
import { parseTimestamp, timestampOf } from '../../model/time/timestamp.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { SharedRow, SharedTable } from '../cluster.ts'
import { type AlertEnds, maxDeliveryGap } from './alert-ends.ts'

/**
 * How long the table waits before it announces a change. In this time, the client usually sends the alert to the other
 * instances, too.
 */
const announcementDelay: Duration = 300 * millisecond

/** How long after its end a resolved alert may still be of use for an instance that considers it firing. */
const resolvedRetention: Duration = hour

/** Takes the place of the end in the version of an unconfirmed alert. */
const unconfirmed = 'unconfirmed'

/** The parts of an alert's version. */
interface AlertVersion {
  /** The time until the alert ends. 0 or less if it is resolved. */
  readonly remaining: Duration
  /** The fingerprint of the annotations. */
  readonly annotations: string | undefined
  /** When the alert started. NaN if the other instance has a version of Tocsin that does not send it. */
  readonly startsAt: Instant
}

export interface SharedAlertsOptions {
  readonly alerts: Pick<AlertStore, 'includingPendingResolves' | 'find' | 'put'>
  readonly ends?: Pick<AlertEnds, 'apply'>
  readonly bus: EventBus
  readonly clock: Clock
  readonly scheduler: FairScheduler
}

export class SharedAlerts implements SharedTable {
  readonly kind = 'alerts'
  readonly #options: SharedAlertsOptions
  readonly #parser = new LabelSetParser()
  readonly #urls = new StringInterner()
  /** The fingerprints of changed alerts that are still to be announced. */
  readonly #changed = new Set<string>()
  readonly #startedAt: Instant
  #timer: Timer | undefined
  /** True while alerts of another instance are stored. They are not announced again. */
  #isMerging = false

  constructor(options: SharedAlertsOptions) {
    this.#options = options
    this.#startedAt = options.clock.now()
  }

  *keys(): Generator<string> {
    for (const { labels } of this.#options.alerts.includingPendingResolves()) yield labels.fingerprint
  }

  find(key: string): SharedRow | undefined {
    const { alerts, clock } = this.#options
    const stored = alerts.find(key)
    if (stored === undefined || isTimedOutAt(stored, clock.now())) return undefined
    const alert = isUnconfirmed(stored, clock.now()) ? stored : asPosted(stored)
    return {
      key,
      version: versionOf(alert),
      expiresAt: alert.endsAt.at + resolvedRetention,
      get bytes() {
        return encodeAlert(alert)
      },
    }
  }

  /**
   * An alert that is resolved or unknown on this instance is needed if it fires on the other instance. An alert that
   * fires on this instance is needed if it has resolved on the other, or if its annotations differ. It is also needed
   * if this instance would let it expire earlier than the other: it has then missed a request of the client. And it is
   * needed if it started earlier on the other instance, because an alert that a client posts without a start begins
   * when an instance receives it. One that started after this instance has last received it is a new episode, even
   * if it is unconfirmed, and the end of the previous one may be on its way. An unknown alert is also needed if it has
   * ended recently or is unconfirmed, because its incident may still be open.
   */
  needs(key: string, version: string, known?: string): boolean {
    const { alerts, clock } = this.#options
    const alert = known === undefined ? alerts.find(key) : undefined
    const [offered, own] = [version, known ?? (alert && versionOf(asPosted(alert))) ?? '0'].map((text) => {
      const [endsAt, annotations, startsAt] = text.split(' ')
      return { remaining: Number(endsAt) - clock.now(), annotations, startsAt: Number(startsAt) }
    }) as [AlertVersion, AlertVersion]
    if ((known ?? alert) === undefined) return version.startsWith(unconfirmed) || offered.remaining > -endRetention
    if (version.startsWith(unconfirmed)) return alert ? offered.startsAt > alert.updatedAt.at : own.remaining <= 0
    if (known?.startsWith(unconfirmed)) return true
    if (alert ? isResolvedAt(alert, clock.now()) : own.remaining <= 0) return offered.remaining > 0
    if (alert !== undefined && offered.startsAt > alert.updatedAt.at && offered.remaining > 0) return true
    if (offered.remaining <= 0 || own.annotations !== offered.annotations || offered.startsAt < own.startsAt)
      return true
    return own.remaining < Math.max(offered.remaining / 2, offered.remaining - maxDeliveryGap)
  }

  async merge(bytes: Uint8Array): Promise<readonly string[]> {
    const { alerts, ends, clock, scheduler } = this.#options
    const budget = scheduler.startJob()
    const received: Alert[] = []
    for (const line of Buffer.from(bytes).toString().split('\n')) {
      if (line !== '') received.push(this.#decode(JSON.parse(line), clock.now()))
      if (budget.countItem()) await budget.yield()
    }
    const newer = received.flatMap((offered) => {
      // The other instance may have been down, or Redis may have had no update. `AlertEnds` shares real timeouts.
      if (isTimedOutAt(offered, clock.now())) return []
      const known = alerts.find(offered.labels.fingerprint)
      if (offered.extension && (known ? !isLaterOutage(offered, known) : this.#hasForgotten(offered))) return []
      return newerAlert(ends?.apply(offered) ?? offered, known) ?? []
    })
    this.#isMerging = true
    // `put` emits its events before it returns the promise, so the flag is needed only during the call.
    const stored = alerts.put(newer, 'other instance')
    this.#isMerging = false
    await stored
    return newer.flatMap(({ labels: { fingerprint } }) => (alerts.find(fingerprint) ? fingerprint : []))
  }

  subscribe(listener: (keys: readonly string[]) => void): () => void {
    const { alerts, bus, clock } = this.#options
    const announce = (): void => {
      this.#timer = undefined
      listener([...this.#changed])
      this.#changed.clear()
    }
    const add = ({ labels }: Alert): void => {
      this.#changed.add(labels.fingerprint)
      this.#timer ??= clock.at(clock.now() + announcementDelay, announce)
    }
    const addUnconfirmed = (): void => {
      for (const alert of alerts.includingPendingResolves()) if (isUnconfirmed(alert, clock.now())) add(alert)
    }
    const subscriptions = [
      bus.on('alert changed', ({ alert, previous, now }) => {
        if (!this.#isMerging && isAnnounced(alert, previous, now)) add(alert)
      }),
      // No resend brings these alerts to an instance that has started with an empty disk.
      bus.on('resends awaited', addUnconfirmed),
      bus.on('cluster changed', addUnconfirmed),
    ]
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe()
      this.#timer?.cancel()
      this.#timer = undefined
      this.#changed.clear()
    }
  }

  /**
   * Whether an unknown alert has ended here and was deleted. This instance was running when `HostDown` was posted at
   * 03:00, so it had the alert. A replica that returns at 04:00 must not bring it back as unconfirmed.
   */
  #hasForgotten({ updatedAt }: Alert): boolean {
    return this.#startedAt < updatedAt.at && updatedAt.at < this.#options.clock.now() - endRetention
  }

  /** Throws an Error when the value is not an alert. */
  #decode(value: unknown, now: Instant): Alert {
    const stored = (value ?? {}) as Partial<StoredAlert>
    const labels = this.#parser.parse(stored.labels ?? {}, 'drop')
    const annotations = this.#parser.parse(stored.annotations ?? {}, 'keep')
    const [startsAt, endsAt, updatedAt] = [stored.startsAt, stored.endsAt, stored.updatedAt].map((text) =>
      typeof text === 'string' ? parseTimestamp(text) : undefined,
    )
    if (labels === undefined || labels.size === 0 || annotations === undefined || typeof stored.url !== 'string')
      throw new Error('an invalid alert')
    if (startsAt === undefined || endsAt === undefined || updatedAt === undefined)
      throw new Error('an alert with an invalid time')
    return {
      labels: this.#parser.intern(labels),
      annotations: this.#parser.intern(annotations),
      startsAt,
      endsAt,
      // If the other instance's clock is ahead, this time is in the future. The alert would then win over all updates
      // before that time.
      updatedAt: updatedAt.at > now ? timestampOf(now) : updatedAt,
      generatorURL: this.#urls.intern(stored.url),
      timeout: stored.timeout === true,
      ...(stored.extension && { extension: v.parse(storedExtension, stored.extension) }),
    }
  }
}

/**
 * An alert as instances send it to each other. The names of the fields must not change, because instances may have
 * different versions of Tocsin.
 */
interface StoredAlert {
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
  readonly startsAt: string
  readonly endsAt: string
  readonly updatedAt: string
  readonly url: string
  readonly timeout: boolean
  /** Only of an unconfirmed alert. */
  readonly extension?: Extension | undefined
}

const storedExtension = v.object({ originalEnd: v.number(), resendDueAt: v.number() })

/**
 * Returns what to put into the store after `received` has arrived from another instance, or undefined if nothing is
 * new. The store expects updates in the order in which clients have sent them. So only the start of an alert is taken
 * over if the known alert was updated later.
 */
function newerAlert(received: Alert, known: Alert | undefined): Alert | undefined {
  if (known === undefined || known.updatedAt.at < received.updatedAt.at) return received
  const isSameFiring = received.endsAt.at > known.startsAt.at
  return isSameFiring && received.startsAt.at < known.startsAt.at
    ? { ...known, startsAt: received.startsAt }
    : undefined
}

/** A post without `startsAt` starts after its arrival too, so the update must also come from a later request. */
function isLaterOutage({ startsAt, updatedAt }: Alert, known: Alert): boolean {
  return startsAt.at > known.updatedAt.at && updatedAt.at > known.updatedAt.at + maxDeliveryGap
}

function versionOf({ startsAt, endsAt, annotations, extension }: Alert): string {
  return `${extension ? unconfirmed : endsAt.at} ${annotations.fingerprint} ${startsAt.at}`
}

function encodeAlert(alert: Alert): Buffer {
  const { labels, annotations, startsAt, endsAt, updatedAt, generatorURL, timeout, extension } = alert
  const stored: StoredAlert = {
    labels: labels.toJSON(),
    annotations: annotations.toJSON(),
    startsAt: startsAt.text,
    endsAt: endsAt.text,
    updatedAt: updatedAt.text,
    url: generatorURL,
    timeout,
    extension,
  }
  return Buffer.from(`${JSON.stringify(stored)}\n`)
}

/**
 * Every change is announced, also a later end: Prometheus may reach only this instance. A repeated end is no change.
 */
function isAnnounced(alert: Alert, previous: Alert | undefined, now: Instant): boolean {
  return previous === undefined || !isResolvedAt(alert, now) || !isResolvedAt(previous, now)
}
