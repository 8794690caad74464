// Keeps the acknowledgements by the fingerprints of their alerts, and ends them when a flush finds these resolved.
// Until then, no receiver knows of the end, so an alert that fires again is still the problem that its acknowledgement
// is about. standing-acknowledgements.ts has what outlasts that.

import * as v from 'valibot'
import { type Acknowledgement, appliesTo, isSameEpisode } from '../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { asPosted } from '../../model/extension.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import { day, type Instant } from '../../model/time/instant.ts'
import type { RecordCollection, RecordWrite } from '../../platform/records/record-collection.ts'
import type { WriteOptions } from '../../platform/records/record-row.ts'
import { decoderOf, storedInstant } from '../../platform/records/stored-fields.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { Group } from '../dispatch/group.ts'
import {
  type Answer,
  answerFields,
  StandingAcknowledgements,
  type StandingSources,
} from './standing-acknowledgements.ts'

/**
 * How long a deletion is remembered if the episode has ended. An instance that brings the acknowledgement back later
 * finds no alert for it.
 */
const tombstoneAge = day

/** What a person says when acknowledging. */
export type AcknowledgementInput = Pick<Acknowledgement, 'createdBy' | 'comment' | 'endsAt'>

/** Makes an acknowledgement cover the alerts that join its groups. */
export interface GroupCover {
  /** The names of the labels in the bounds of its author. */
  readonly boundLabels: readonly string[]
}

interface AcknowledgementStoreOptions extends StandingSources {
  readonly bus: EventBus
  readonly alerts: Pick<AlertStore, 'get' | 'find'>
  /** Returns the open groups of an alert. */
  readonly groupsOf: (alert: Alert) => readonly Group[]
  readonly isMuted: (group: Group) => boolean
  /** Whether there is memory for one more acknowledgement that no one has asked for directly. */
  readonly hasRoom?: () => boolean
  /** Returns a promise while this instance catches up with the other instances of its cluster. */
  readonly settling: () => Promise<void> | undefined
}

/** The acknowledgements of all instances of the cluster. */
export class AcknowledgementStore {
  readonly #options: AcknowledgementStoreOptions
  readonly #records: RecordCollection<Acknowledgement>
  readonly #standing: StandingAcknowledgements
  /** The alerts whose last acknowledgement "Escalate now" has ended. */
  readonly #passedOn: RecordCollection<true>
  /**
   * For each alert, `createdAt` of the last acknowledgement that someone has removed. An instance that was cut off may
   * have kept it for the alert's return.
   */
  readonly #withdrawn: RecordCollection<Instant>

  constructor(options: AcknowledgementStoreOptions) {
    this.#options = options
    const { bus, records } = options
    this.#records = records.collection({ name: 'acknowledgements', decode: decoderOf(storedAcknowledgement) })
    this.#standing = new StandingAcknowledgements(options)
    this.#passedOn = records.collection({ name: 'passed on', tombstoneAge, decode: () => true as const })
    this.#withdrawn = records.collection({
      name: 'withdrawn acknowledgements',
      tombstoneAge,
      decode: decoderOf(storedInstant),
    })
    this.#records.subscribe(({ key: fingerprint, value, previous, isReplicated }) => {
      if (value !== undefined && !isReplicated) void this.#passedOn.delete(fingerprint)
      const isCarriedOver =
        value && value.createdAt === previous?.createdAt && value.alertStartsAt !== previous.alertStartsAt
      const isBroughtBack = value && value.createdAt < options.clock.now() - tombstoneAge && !this.find(fingerprint)
      if (isCarriedOver || isBroughtBack) return
      if (value !== undefined) bus.emit({ type: 'alert acknowledged', fingerprint, acknowledgement: value })
      else if (previous !== undefined && isReplicated) {
        const author = this.#withdrawn.get(fingerprint) === previous.createdAt ? '' : undefined
        bus.emit({ type: 'acknowledgement ended', fingerprint, acknowledgement: previous, author })
      }
    })
    bus.listen({
      'alert changed': ({ alert, previous, now }) => {
        const wasFiring = previous !== undefined && !isResolvedAt(previous, now)
        // A replica that returns at 03:10 may only then learn that the alert ended at 03:02.
        const endedAt = Math.max(alert.endsAt.at, alert.updatedAt.at)
        if (isResolvedAt(alert, now)) return wasFiring ? this.#keepDuringGap(alert, endedAt) : undefined
        if (!this.#records.isEmpty) this.#fires(alert)
        if (!wasFiring) void this.#applyStanding(alert)
      },
      'group flushed': ({ notification }) => {
        if (!this.#records.isEmpty) this.#flushed(notification)
      },
    })
  }

  /** Returns the acknowledgement that applies to an alert now, or at a later time. */
  find(fingerprint: Fingerprint, later?: Instant): Acknowledgement | undefined {
    const acknowledgement = this.#records.get(fingerprint)
    const alert = acknowledgement && this.#options.alerts.get(fingerprint)
    // Most alerts have none, and for a list of them the clock would cost more than the lookup.
    if (!alert) return undefined
    const now = this.#options.clock.now()
    const at = later ?? now
    // Clients keep moving the end of an alert, so one that fires now is taken to fire at a later time too.
    const isInForce = appliesTo(acknowledgement, alert, Math.min(at, now)) && (acknowledgement.endsAt ?? at + 1) > at
    return isInForce ? acknowledgement : undefined
  }

  /** Returns when the acknowledgement of an alert runs out, if that is after `at`. */
  endOf(fingerprint: Fingerprint, at: Instant): Instant | undefined {
    const endsAt = this.find(fingerprint)?.endsAt
    return endsAt !== undefined && endsAt > at ? endsAt : undefined
  }

  /** Returns when the acknowledgement of an alert has run out, if that was recently. */
  expiredAt(fingerprint: Fingerprint): Instant | undefined {
    return this.#records.expiredAt(fingerprint)
  }

  /** Yields the acknowledgements that apply now, with their alerts. */
  *list(): Generator<{ readonly alert: Alert; readonly acknowledgement: Acknowledgement }> {
    const { alerts, clock } = this.#options
    for (const [fingerprint, acknowledgement] of this.#records.entries()) {
      const alert = alerts.get(fingerprint)
      if (alert !== undefined && appliesTo(acknowledgement, alert, clock.now())) yield { alert, acknowledgement }
    }
  }

  /** Whether a notification has acknowledged alerts, and its other firing alerts only wait for their resends. */
  covers({ alerts, now, notDue, path }: Notification): boolean {
    if (this.#records.isEmpty) return false
    const waiting = new Set(path.step ? [] : notDue)
    const firing = alerts.flatMap((alert) => (isResolvedAt(alert, now) ? [] : alert.labels.fingerprint))
    const isAcknowledged = (fingerprint: Fingerprint): boolean => this.find(fingerprint, now) !== undefined
    return firing.every((each) => waiting.has(each) || isAcknowledged(each)) && firing.some(isAcknowledged)
  }

  /** Whether the alerts that join the groups of this alert are acknowledged too. */
  coversGroupsOf(labels: LabelSet): boolean {
    return this.#standing.coversGroupsOf(labels)
  }

  /**
   * Acknowledges firing alerts, or replaces their acknowledgements.
   * @param group also covers the other alerts of their groups, and those that join later. It has no effect without an
   * end.
   */
  async acknowledge(alerts: readonly Alert[], input: AcknowledgementInput, group?: GroupCover): RecordWrite {
    const { clock, groupsOf } = this.#options
    const { endsAt } = input
    const answer = { ...input, createdAt: clock.now() }
    const labelSets = alerts.map(({ labels }) => labels)
    const isForGroups = group !== undefined && endsAt !== undefined
    // A change of an acknowledgement also replaces what it covers.
    const changed = labelSets.filter(({ fingerprint }) => !isForGroups && this.find(fingerprint))
    const writes = changed.flatMap((labels) => this.#standing.end(labels))
    writes.push(...alerts.map((alert) => this.#set(alert, answer)))
    if (isForGroups) {
      writes.push(...this.#standing.coverGroups(labelSets, { ...answer, endsAt }, group.boundLabels))
      for (const { alerts: all } of new Set(alerts.flatMap(groupsOf)))
        for (const alert of all)
          if (!this.find(alert.labels.fingerprint) && !isResolvedAt(alert, answer.createdAt))
            writes.push(this.#applyStanding(alert))
    }
    return (await Promise.all(writes)).find(Boolean)
  }

  /**
   * Ends the acknowledgement of an alert at someone's request, and whatever would acknowledge it again.
   * @param author the authenticated user, if there is one
   * @param basedOn an acknowledgement of the alert's group stays if it was made after this time
   */
  async end(fingerprint: Fingerprint, author = '', basedOn?: Instant): RecordWrite {
    const alert = this.#options.alerts.find(fingerprint)
    const { createdAt } = this.#records.get(fingerprint) ?? {}
    if (createdAt !== undefined)
      void this.#withdrawn.set(fingerprint, createdAt, { expiresAt: this.#options.clock.now() + tombstoneAge })
    const writes = [...(alert ? this.#standing.end(alert.labels, basedOn) : []), this.#delete(fingerprint, author)]
    return (await Promise.all(writes)).find(Boolean)
  }

  /** Like `end`, for a person who escalates the alert. */
  passOn(fingerprint: Fingerprint, author: string): RecordWrite {
    const expiresAt = this.#options.clock.now() + tombstoneAge
    // The mark is written first, so that no other instance sees the end of the acknowledgement without it.
    if (this.find(fingerprint)) void this.#passedOn.set(fingerprint, true, { expiresAt })
    return this.end(fingerprint, author)
  }

  /** Whether `passOn` has ended the last acknowledgement of an alert. */
  wasPassedOn(fingerprint: Fingerprint): boolean {
    return this.#passedOn.get(fingerprint) === true
  }

  /** Ends the acknowledgements of alerts that no longer exist, which a crash can leave behind. */
  gc(): void {
    if (this.#options.settling() !== undefined) return
    for (const [fingerprint] of this.#records.entries())
      if (this.#options.alerts.find(fingerprint) === undefined) void this.#delete(fingerprint)
  }

  #set({ labels, startsAt }: Alert, answer: Answer, options?: WriteOptions): RecordWrite {
    const acknowledgement = { ...answer, alertStartsAt: startsAt.at }
    return this.#records.set(labels.fingerprint, acknowledgement, { ...options, expiresAt: answer.endsAt })
  }

  async #delete(fingerprint: Fingerprint, author?: string): RecordWrite {
    const acknowledgement = this.#records.get(fingerprint)
    if (acknowledgement === undefined) return undefined
    const written = this.#records.delete(fingerprint, this.find(fingerprint) ? undefined : tombstoneAge)
    this.#options.bus.emit({ type: 'acknowledgement ended', fingerprint, acknowledgement, author })
    return written
  }

  /** Acknowledges a firing alert if an earlier answer covers it. */
  async #applyStanding(alert: Alert): RecordWrite {
    const answer = this.#standing.find(alert.labels)
    const { fingerprint } = alert.labels
    if (answer === undefined || answer.createdAt === this.#withdrawn.get(fingerprint) || this.find(fingerprint))
      return undefined
    return this.#options.hasRoom?.() === false ? undefined : this.#set(alert, answer, { isDerived: true })
  }

  #keepDuringGap(alert: Alert, since: Instant): void {
    const acknowledgement = this.#records.isEmpty ? undefined : this.#records.get(alert.labels.fingerprint)
    if (acknowledgement && isSameEpisode(acknowledgement, alert))
      this.#standing.keepDuringGap(alert.labels, acknowledgement, since)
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
      if (before === undefined || !isSameEpisode(acknowledgement, before)) return false
      return alert.startsAt.at - asPosted(before).endsAt.at <= maxGap
    })
    if (isDip) void this.#set(alert, acknowledgement, { isDerived: true })
    else this.#endIfOutdated(fingerprint)
  }

  #flushed({ alerts, now, routeId }: Notification): void {
    const { groupsOf, isMuted } = this.#options
    for (const alert of alerts) {
      const { fingerprint } = alert.labels
      if (!isResolvedAt(alert, now) || this.#records.get(fingerprint) === undefined) continue
      // An alert that has expired has caused no event.
      this.#keepDuringGap(alert, alert.endsAt.at)
      // The flush of a shift that is off duty reports nothing to the one that has acknowledged.
      const onDuty = groupsOf(alert).filter((group) => group.has(fingerprint) && !isMuted(group))
      if (onDuty.length === 0 || onDuty.some(({ route }) => route.id === routeId)) void this.#delete(fingerprint)
    }
  }

  #endIfOutdated(fingerprint: Fingerprint): void {
    if (this.#records.get(fingerprint) === undefined || this.find(fingerprint) !== undefined) return
    // An instance that still catches up may take the alert for a new episode, and would end the acknowledgement for the
    // whole cluster.
    const settling = this.#options.settling()
    if (settling === undefined) void this.#delete(fingerprint)
    else void settling.then(() => this.#endIfOutdated(fingerprint))
  }
}

const storedAcknowledgement = v.object({ ...answerFields, alertStartsAt: storedInstant })
