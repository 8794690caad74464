// Keeps the acknowledgements by the fingerprints of their alerts, and ends them when a flush finds these resolved. Until then, no receiver knows
// of the end, so an alert that fires again is still the problem that its acknowledgement is about.

import { isJsonObject } from '../../formats/go/json-object.ts'
import { type Acknowledgement, appliesTo, isSameEpisode } from '../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Notification } from '../../model/notification.ts'
import { day, type Instant, isInstant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { RecordCollection, RecordWrite } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { Group } from '../dispatch/group.ts'

/** How long a deletion is remembered if the episode has ended. A member that brings the acknowledgement back later finds no alert for it. */
const tombstoneAge = day

/** What a person says when acknowledging. */
export type AcknowledgementInput = Pick<Acknowledgement, 'createdBy' | 'comment' | 'endsAt'>

interface AcknowledgementStoreOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly records: RecordStore
  readonly alerts: Pick<AlertStore, 'get' | 'find'>
  /** Returns the open groups of an alert. */
  readonly groupsOf: (alert: Alert) => readonly Group[]
  readonly isMuted: (group: Group) => boolean
  /** Returns a promise while this instance catches up with the other members of its cluster. */
  readonly settling: () => Promise<void> | undefined
}

/** The acknowledgements of all members of the cluster. */
export class AcknowledgementStore {
  readonly #options: AcknowledgementStoreOptions
  readonly #records: RecordCollection<Acknowledgement>

  constructor(options: AcknowledgementStoreOptions) {
    this.#options = options
    const { bus, records } = options
    this.#records = records.collection({ name: 'acknowledgements', decode })
    this.#records.subscribe(({ key: fingerprint, value, previous, isReplicated }) => {
      const isCarriedOver =
        value && value.createdAt === previous?.createdAt && value.alertStartsAt !== previous.alertStartsAt
      const isBroughtBack = value && value.createdAt < options.clock.now() - tombstoneAge && !this.find(fingerprint)
      if (isCarriedOver || isBroughtBack) return
      if (value !== undefined) bus.emit({ type: 'alert acknowledged', fingerprint, acknowledgement: value })
      else if (previous !== undefined && isReplicated)
        bus.emit({ type: 'acknowledgement ended', fingerprint, acknowledgement: previous })
    })
    bus.listen({
      'alert changed': ({ alert, now }) => {
        if (!this.#records.isEmpty && !isResolvedAt(alert, now)) this.#fires(alert)
      },
      'group flushed': ({ notification }) => {
        if (!this.#records.isEmpty) this.#flushed(notification)
      },
    })
  }

  /** Returns the acknowledgement that applies to an alert now, or at a later time. */
  find(fingerprint: Fingerprint, at: Instant = this.#options.clock.now()): Acknowledgement | undefined {
    const acknowledgement = this.#records.get(fingerprint)
    const alert = acknowledgement && this.#options.alerts.get(fingerprint)
    // Clients keep moving the end of an alert, so one that fires now is taken to fire at a later time too.
    const now = Math.min(at, this.#options.clock.now())
    return acknowledgement && alert && appliesTo(acknowledgement, alert, now) && (acknowledgement.endsAt ?? at + 1) > at
      ? acknowledgement
      : undefined
  }

  /** Returns when the acknowledgement of an alert runs out, if that is after `at`. */
  endOf(fingerprint: Fingerprint, at: Instant): Instant | undefined {
    const endsAt = this.find(fingerprint)?.endsAt
    return endsAt !== undefined && endsAt > at ? endsAt : undefined
  }

  /** Yields the acknowledgements that apply now, with their alerts. */
  *list(): Generator<{ readonly alert: Alert; readonly acknowledgement: Acknowledgement }> {
    const { alerts, clock } = this.#options
    for (const [fingerprint, acknowledgement] of this.#records.entries()) {
      const alert = alerts.get(fingerprint)
      if (alert !== undefined && appliesTo(acknowledgement, alert, clock.now())) yield { alert, acknowledgement }
    }
  }

  /** Whether a notification has firing alerts, and all of them are acknowledged. */
  covers({ alerts, now }: Notification): boolean {
    if (this.#records.isEmpty) return false
    const firing = alerts.filter((alert) => !isResolvedAt(alert, now))
    return firing.length > 0 && firing.every(({ labels }) => this.find(labels.fingerprint, now) !== undefined)
  }

  /** Acknowledges firing alerts, or replaces their acknowledgements. */
  async acknowledge(alerts: readonly Alert[], input: AcknowledgementInput): RecordWrite {
    const createdAt = this.#options.clock.now()
    const writes = alerts.map(({ labels, startsAt }) => {
      const acknowledgement = { ...input, createdAt, alertStartsAt: startsAt.at }
      return this.#records.set(labels.fingerprint, acknowledgement, { expiresAt: input.endsAt })
    })
    return (await Promise.all(writes)).find(Boolean)
  }

  /** Ends the acknowledgement of an alert, if it has one. @param author the authenticated user who asks for it */
  async end(fingerprint: Fingerprint, author?: string): RecordWrite {
    const acknowledgement = this.#records.get(fingerprint)
    if (acknowledgement === undefined) return undefined
    const written = this.#records.delete(fingerprint, this.find(fingerprint) ? undefined : tombstoneAge)
    this.#options.bus.emit({ type: 'acknowledgement ended', fingerprint, acknowledgement, author })
    return written
  }

  /** Ends the acknowledgements of alerts that no longer exist, which a crash can leave behind. */
  gc(): void {
    if (this.#options.settling() !== undefined) return
    for (const [fingerprint] of this.#records.entries())
      if (this.#options.alerts.find(fingerprint) === undefined) void this.end(fingerprint)
  }

  /** Carries an acknowledgement over to the next episode of its alert. The groups still have the version before. */
  #fires(alert: Alert): void {
    const { fingerprint } = alert.labels
    const acknowledgement = this.#records.get(fingerprint)
    if (acknowledgement === undefined || isSameEpisode(acknowledgement, alert)) return
    const isDip = this.#options.groupsOf(alert).some((group) => {
      const before = group.get(fingerprint)
      // Only a downtime lets a longer gap pass without a flush.
      const maxGap = Math.max(group.route.groupWait, group.route.groupInterval)
      return before && isSameEpisode(acknowledgement, before) && alert.startsAt.at - before.endsAt.at <= maxGap
    })
    const carried = { ...acknowledgement, alertStartsAt: alert.startsAt.at }
    if (isDip) void this.#records.set(fingerprint, carried, { expiresAt: carried.endsAt, isDerived: true })
    else this.#endIfOutdated(fingerprint)
  }

  #flushed({ alerts, now, routeId }: Notification): void {
    const { groupsOf, isMuted } = this.#options
    for (const alert of alerts) {
      const { fingerprint } = alert.labels
      if (!isResolvedAt(alert, now) || this.#records.get(fingerprint) === undefined) continue
      // The flush of a shift that is off duty reports nothing to the one that has acknowledged.
      const onDuty = groupsOf(alert).filter((group) => group.has(fingerprint) && !isMuted(group))
      if (onDuty.length === 0 || onDuty.some(({ route }) => route.id === routeId)) void this.end(fingerprint)
    }
  }

  #endIfOutdated(fingerprint: Fingerprint): void {
    if (this.#records.get(fingerprint) === undefined || this.find(fingerprint) !== undefined) return
    // A member that still catches up may take the alert for a new episode, and would end the acknowledgement for the whole cluster.
    const settling = this.#options.settling()
    if (settling === undefined) void this.end(fingerprint)
    else void settling.then(() => this.#endIfOutdated(fingerprint))
  }
}

function decode(json: unknown): Acknowledgement | undefined {
  if (!isJsonObject(json)) return undefined
  const { createdBy, comment, createdAt, endsAt, alertStartsAt } = json
  if (typeof createdBy !== 'string' || typeof comment !== 'string') return undefined
  if (!isInstant(createdAt) || !isInstant(alertStartsAt)) return undefined
  return { createdBy, comment, createdAt, alertStartsAt, endsAt: isInstant(endsAt) ? endsAt : undefined }
}
