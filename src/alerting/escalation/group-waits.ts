// Tracks how long one group and each of its alerts have been unanswered. Each instance of a cluster keeps its own
// waits, so an alert that one instance suppresses still escalates at the other instances. An instance reads the shared
// records when it starts, and to learn what a person has done at another instance.

import { isSameEpisode } from '../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Requester } from '../../model/escalation.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Notification, Renotification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import { type Group, groupKeyFor, snapshotOf } from '../dispatch/group.ts'
import { type EscalationRecords, recordId } from './escalation-records.ts'
import type { EscalationSources } from './escalation-sources.ts'
import {
  brokenInvariant,
  type EvaluationPlan,
  type Finding,
  findingOf,
  type ObservedAlert,
  type PlannedAlert,
  planEvaluation,
} from './plan-evaluation.ts'
import { answerOf, carriedOver, outlastsDip, type Progress, renotifyOfNew } from './progress.ts'
import type { Step, StepRequest } from './steps.ts'
import { type GroupWait, noWait, paused, runningSince, type Wait } from './wait.ts'

/** The number of alerts that `observe` handles between two checks of the time budget. */
const sliceSize = 100

export interface WaitSources
  extends Pick<EscalationSources, 'current' | 'acknowledgements' | 'clock' | 'startAt' | 'bus' | 'currentState'> {
  readonly records: EscalationRecords
}

/** What `observe` has found. */
interface Findings {
  /** Whether the wait of an alert has begun again. If so, the route's receiver has to be notified at once. */
  readonly hasNewWait: boolean
  /**
   * Whether the wait of an alert has begun again because the alert is no longer inhibited. The route's receiver need
   * not be notified at once, because such an alert often resolves soon after the alert that inhibited it.
   */
  readonly hasEndedInhibition: boolean
  /**
   * The next time at which an alert or an acknowledgement expires. No event reports an expiry, so the caller has to
   * schedule an evaluation.
   */
  readonly changesAt: Instant
  /** The firing alerts that were waiting at the last evaluation, and are suppressed or acknowledged now. */
  readonly stopped: readonly Alert[]
}

export class GroupWaits {
  /** The id under which the group's records are stored (`recordId`). */
  readonly id: string
  readonly #group: Group
  readonly #sources: WaitSources
  readonly #progress = new Map<Fingerprint, Progress>()
  #wait: GroupWait | undefined
  #unanswered: ReadonlyMap<Fingerprint, Alert> = new Map()
  #inhibited: ReadonlySet<Fingerprint> = new Set()

  constructor(group: Group, sources: WaitSources) {
    this.id = recordId(group)
    this.#group = group
    this.#sources = sources
  }

  /** The alerts that fired, and were neither acknowledged nor suppressed, when they were last observed. */
  get unanswered(): ReadonlyMap<Fingerprint, Alert> {
    return this.#unanswered
  }

  /** The wait of the group. */
  get wait(): GroupWait {
    const stored = this.#sources.records.wait(this.id) ?? noWait
    if (this.#wait !== undefined) return stored.requestedAt > this.#wait.requestedAt ? stored : this.#wait
    // db-1 has waited for 9 minutes when Tocsin stops, and resolves meanwhile. db-2, which begins after the restart,
    // must not escalate a minute later. So a stored wait is continued only if a current alert took part in it.
    const isContinued = (alert: Alert): boolean => alert.startsAt.at <= stored.changedAt || !!this.#stored(alert)
    const isValid = runningSince(stored) === undefined || Iterator.from(this.#group.alerts).some(isContinued)
    return isValid ? stored : { ...stored, since: undefined }
  }

  /**
   * Whether another open group has the same key and receiver. That group may have notified the receiver in place of
   * this group.
   */
  get hasDuplicateRoute(): boolean {
    const { key, route } = this.#group
    const siblings = this.#sources.current().dispatcher.groupsWithKey(key)
    return siblings.some((each) => each !== this.#group && each.route.receiver === route.receiver)
  }

  /**
   * Returns the progress of an alert. It is normally undefined until a flush has included the alert unsuppressed
   * (exceptions: `begin` in progress.ts).
   */
  progressOf(alert: Alert): Progress | undefined {
    const { fingerprint } = alert.labels
    const own = this.#progress.get(fingerprint)
    if (own === undefined) return this.#group.isUnprocessed(fingerprint) ? undefined : this.#stored(alert)
    // An acknowledgement ends, and instance A notices first and pages again. B uses A's record, so it does not page
    // too.
    const stored = own.answer && this.#stored(alert)
    return (stored?.renotify?.at ?? 0) > (own.renotify?.at ?? 0) ? stored : own
  }

  /**
   * Returns the `renotify` of an alert for a flush. Until this instance has flushed the alert, the value comes from the
   * shared record, if there is one.
   */
  renotifyOf(alert: Alert): Renotification | undefined {
    const progress = this.progressOf(alert) ?? this.#stored(alert)
    return progress === undefined ? renotifyOfNew(alert, this.#sources.clock.now()) : progress.renotify
  }

  /**
   * Returns the time at which the alert started, or at which its wait last began again. Earlier messages do not count
   * as a page for the current wait.
   */
  unnotifiedSince(alert: Alert): Instant {
    return this.progressOf(alert)?.renotify?.at ?? alert.startsAt.at
  }

  /**
   * Brings all waits up to date, and yields in between.
   * @param flushed the group's own notification, if it is being flushed
   */
  *observe(now: Instant, flushed: Notification | undefined): Generator<void, Findings, void> {
    const context = { now, maxGap: this.#group.route.groupInterval, hasDuplicateRoute: this.hasDuplicateRoute }
    const unanswered = new Map<Fingerprint, Alert>()
    const inhibited = new Set<Fingerprint>()
    const found = new Set<Finding>()
    const stopped: Alert[] = []
    let changesAt = Number.POSITIVE_INFINITY
    this.#wait = this.#wait === undefined ? this.#takeOverWait() : this.wait
    const alerts = [...this.#group.alerts]
    let plan: EvaluationPlan | undefined
    // An empty group is planned too, because its wait changes.
    for (let from = 0; plan === undefined || from < alerts.length; from += sliceSize) {
      if (from > 0) yield
      const observed = this.#observeSlice(alerts.slice(from, from + sliceSize), now, flushed)
      plan = planEvaluation(this.wait, observed, context, plan)
      const broken = brokenInvariant(plan)
      if (broken !== undefined) this.#sources.bus.assert(false, broken)
      for (const planned of plan.alerts) {
        const { alert, known, isUnanswered } = planned
        const finding = this.#applyPlan(planned, now)
        if (finding === 'resolved') continue
        if (!isUnanswered && runningSince(known) !== undefined) stopped.push(alert)
        found.add(finding)
        if (finding === 'inhibited') inhibited.add(alert.labels.fingerprint)
        if (isUnanswered) unanswered.set(alert.labels.fingerprint, alert)
        changesAt = Math.min(changesAt, this.#nextExpiryOf(alert, now))
      }
    }
    this.#unanswered = unanswered
    this.#inhibited = inhibited
    // Forget the progress of alerts that have left the group, for example because of a reload.
    for (const fingerprint of this.#progress.keys())
      if (!this.#group.has(fingerprint)) this.#progress.delete(fingerprint)
    this.#setWait(plan.wait)
    return { hasNewWait: found.has('new wait'), hasEndedInhibition: found.has('inhibition ended'), changesAt, stopped }
  }

  /**
   * Keeps the wait of an alert that has resolved and fired again within `group_interval`, while no evaluation ran.
   * @param resolved the previous, resolved version of `alert`
   */
  bridgeDip(resolved: Alert, alert: Alert, now: Instant): void {
    const stored = this.#stored(resolved)
    if (!stored || runningSince(stored) === undefined || now - resolved.endsAt.at >= this.#group.route.groupInterval)
      return
    this.#sources.records.setProgress(this.id, alert.labels.fingerprint, carriedOver(stored, alert, now))
  }

  /** Notes that an alert has reached a step. */
  reach(alert: Alert, { id }: Step, since: Instant): void {
    const known = this.progressOf(alert)
    if (known === undefined) return
    const reached = [...known.reached.filter((step) => step.id !== id), { id, since }]
    this.#setProgress(alert.labels.fingerprint, { ...known, reached }, known)
  }

  /**
   * Makes the requested steps due now, by moving the start of the group's wait into the past. The waits of the
   * requested alerts are moved too. Otherwise, an answer to another alert would reset the group's wait to their shorter
   * waits, and undo the request.
   */
  skipTo({ step, due, fingerprints }: StepRequest, requester: Requester, now: Instant): void {
    const { wait } = this
    const since = Math.min(now - step.after, runningSince(wait) ?? now)
    const earlier = (wait.requests ?? []).filter((request) => !due.some(({ id }) => id === request.step))
    const requests = [...earlier, ...due.map(({ id }) => ({ step: id, ...requester }))]
    this.#setWait({ since, changedAt: now, requestedAt: Math.max(now, wait.requestedAt + 1), requests })
    for (const fingerprint of fingerprints) {
      const known = this.#progress.get(fingerprint)
      if (known && (runningSince(known) ?? 0) > now - step.after)
        this.#setProgress(fingerprint, { ...known, since: now - step.after }, known)
    }
  }

  /**
   * Call this when the group stops. An empty group may still have the key from before its route was edited, but the
   * next group with these labels gets the route's current key. Stores the wait under the current key, so that the next
   * group can continue the wait.
   */
  passOn(): void {
    const { hasForeignKey, size, route, labels, name } = this.#group
    if (!hasForeignKey || size > 0) return
    this.#sources.records.setWait(
      recordId({ key: groupKeyFor(route, labels), name, route }),
      this.wait,
      route.groupInterval,
    )
  }

  /**
   * Pauses all waits. Call this when a reload has removed the group. If a later reload brings the group back, the time
   * in between counts as a gap.
   */
  pause(): void {
    const now = this.#sources.clock.now()
    for (const [fingerprint, known] of this.#progress) this.#setProgress(fingerprint, paused(known, now), known)
    this.#setWait({ ...paused(this.wait, now), changedAt: now })
  }

  /**
   * Forgets the waits in memory, so that they are read from the records again. Call this after the records were
   * adjusted to a change of the wall clock.
   */
  reload(): void {
    this.#progress.clear()
    this.#wait = undefined
  }

  /**
   * Returns the wait with which the first evaluation starts. If the stored wait is running but must not be continued
   * (see `wait`), also stops it in the record. Otherwise, the next restart could continue the outdated wait, and page a
   * step too early.
   */
  #takeOverWait(): GroupWait {
    const { records } = this.#sources
    const { wait } = this
    if (outranks(records.wait(this.id), wait)) records.setWait(this.id, wait, this.#group.route.groupInterval)
    return wait
  }

  /** Stores the new progress of an alert. Returns what has happened to the alert since the last evaluation. */
  #applyPlan(planned: PlannedAlert, now: Instant): Finding | 'resolved' {
    const { alert, known, progress } = planned
    const { fingerprint } = alert.labels
    // Compare with this instance's own progress. `known` may come from another instance at which the wait has
    // already begun again.
    const before = this.#progress.get(fingerprint) ?? known
    this.#setProgress(fingerprint, progress, known)
    if (isResolvedAt(alert, now)) return 'resolved'
    return findingOf(planned, { before, wasInhibited: this.#inhibited.has(fingerprint) })
  }

  /** Returns when a firing alert times out or its acknowledgement expires, whichever comes first. */
  #nextExpiryOf(alert: Alert, now: Instant): Instant {
    const acknowledgedUntil = this.#sources.acknowledgements.endOf(alert.labels.fingerprint, now)
    return Math.min(alert.endsAt.at, acknowledgedUntil ?? Number.POSITIVE_INFINITY)
  }

  #observeSlice(alerts: readonly Alert[], now: Instant, flushed: Notification | undefined): readonly ObservedAlert[] {
    const { current, acknowledgements, currentState } = this.#sources
    const { key, labels, route } = this.#group
    const slice = { ...snapshotOf({ route, key, labels, alerts: [] }, now), alerts }
    const { pipeline, inhibitor } = current()
    const passing = new Set(pipeline.unsuppressed(slice))
    const silenced = pipeline.silenced({ ...slice, alerts: alerts.filter((alert) => !passing.has(alert)) })
    return alerts.map((alert) => {
      const { fingerprint } = alert.labels
      const known = this.progressOf(alert)
      // An alert that waits for its resend has not been sent to the route's receiver, so its wait must not begin.
      const isFlushed =
        flushed && !this.#group.isUnprocessed(fingerprint) && (known || !currentState.awaitsResend(alert))
      return {
        alert,
        known,
        wasWaiting: this.#unanswered.has(fingerprint) || known?.since !== undefined,
        isSuppressed: !passing.has(alert),
        isInhibited: () => inhibitor.findInhibition(alert.labels, now) !== undefined,
        answer: answerOf(acknowledgements.find(fingerprint), silenced.has(fingerprint)),
        wasPassedOn: known?.answer !== undefined && acknowledgements.wasPassedOn(fingerprint),
        expiredAt: known?.answer === 'acknowledgement' ? acknowledgements.expiredAt(fingerprint) : undefined,
        flushedAt: isFlushed ? flushed.now : undefined,
      }
    })
  }

  /**
   * Returns the stored progress of an alert. Progress from an earlier episode counts only if it is paused and survives
   * the gap (`outlastsDip`).
   */
  #stored(alert: Alert): Progress | undefined {
    const { records, clock, startAt } = this.#sources
    const stored = records.progress(this.id, alert.labels.fingerprint)
    if (stored === undefined || isSameEpisode(stored, alert)) return stored
    const evaluateAt = Math.max(clock.now(), startAt())
    return stored.pausedAt !== undefined && outlastsDip(stored, evaluateAt, this.#group.route.groupInterval)
      ? stored
      : undefined
  }

  #setProgress(fingerprint: Fingerprint, progress: Progress | undefined, known: Progress | undefined): void {
    const { records } = this.#sources
    if (progress === undefined) this.#progress.delete(fingerprint)
    else this.#progress.set(fingerprint, progress)
    if (progress !== known || outranks(progress, records.progress(this.id, fingerprint)))
      records.setProgress(this.id, fingerprint, progress)
  }

  #setWait(wait: GroupWait): void {
    const { records } = this.#sources
    if (wait !== this.wait || outranks(wait, records.wait(this.id)))
      records.setWait(this.id, wait, this.#group.route.groupInterval)
    this.#wait = wait
  }
}

/**
 * Whether an instance's own wait replaces the shared record. A running wait replaces one that does not run, so that a
 * restart does not lose it.
 */
function outranks(own: Wait | undefined, stored: Wait | undefined): boolean {
  return runningSince(own) !== undefined && runningSince(stored) === undefined
}
