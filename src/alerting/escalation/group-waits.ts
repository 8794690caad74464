// How long one group and each of its alerts have been unanswered. Each member of a cluster keeps its own waits, so an alert that only one member
// suppresses still escalates. The shared records serve a member that starts, and carry what a person has done at another member.

import { isSameEpisode } from '../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Notification, Renotification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import { type Group, groupKeyFor, snapshotOf } from '../dispatch/group.ts'
import { type EscalationRecords, recordId } from './escalation-records.ts'
import type { EscalationSources } from './escalation-sources.ts'
import { brokenInvariant, type ObservedAlert, planReview, type ReviewPlan } from './plan-review.ts'
import { answerOf, carriedOver, hasBegunAgain, outlastsDip, type Progress, renotifyOfNew } from './progress.ts'
import type { Step, StepRequest } from './steps.ts'
import { type GroupWait, noWait, paused, runningSince, type Wait } from './wait.ts'

/** How many alerts are observed without a look at the time budget. */
const sliceSize = 100

export interface WaitSources
  extends Pick<EscalationSources, 'current' | 'acknowledgements' | 'clock' | 'startAt' | 'bus'> {
  readonly records: EscalationRecords
}

/** What `observe` has found. */
interface Findings {
  /** Whether the wait of an alert has begun again, which the route's receiver has to learn at once. */
  readonly hasNewWait: boolean
  /**
   * Whether the wait of an alert has begun again because its inhibition has ended. This is less urgent: such an alert often resolves soon after its
   * cause.
   */
  readonly hasEndedInhibition: boolean
  /** When an alert expires or an acknowledgement runs out next. No event reports that. */
  readonly changesAt: Instant
}

export class GroupWaits {
  /** See `recordId`. */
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
    // A stored wait is continued only if one of the group's alerts took part in it. Its alerts may all have resolved during a downtime.
    const isContinued = (alert: Alert): boolean => alert.startsAt.at <= stored.changedAt || !!this.#stored(alert)
    const isValid = runningSince(stored) === undefined || Iterator.from(this.#group.alerts).some(isContinued)
    return isValid ? stored : { ...stored, since: undefined }
  }

  /** See `Observation.hasDuplicateRoute`. */
  get hasDuplicateRoute(): boolean {
    const { key, route } = this.#group
    const siblings = this.#sources.current().dispatcher.groupsWithKey(key)
    return siblings.some((each) => each !== this.#group && each.route.receiver === route.receiver)
  }

  /** Returns undefined until a flush has let the alert pass. */
  progressOf(alert: Alert): Progress | undefined {
    const { fingerprint } = alert.labels
    const own = this.#progress.get(fingerprint)
    if (own === undefined) return this.#group.isUnprocessed(fingerprint) ? undefined : this.#stored(alert)
    // If another member has already seen the answer end, its record counts, so that the receivers are not notified of that twice.
    const stored = own.answer && this.#stored(alert)
    return (stored?.renotify?.at ?? 0) > (own.renotify?.at ?? 0) ? stored : own
  }

  /** Returns the `renotify` that a flush finds for an alert. Until this member has flushed the alert, the shared record counts. */
  renotifyOf(alert: Alert): Renotification | undefined {
    const progress = this.progressOf(alert) ?? this.#stored(alert)
    return progress === undefined ? renotifyOfNew(alert, this.#sources.clock.now()) : progress.renotify
  }

  /** Returns when the alert began, or when its wait last began again. A message from before then does not count as a page for the present wait. */
  newsSince(alert: Alert): Instant {
    return this.progressOf(alert)?.renotify?.at ?? alert.startsAt.at
  }

  /** Brings all waits up to date, and yields in between. @param flushed the group's own notification, if it is being flushed */
  *observe(now: Instant, flushed: Notification | undefined): Generator<void, Findings, void> {
    const { acknowledgements, bus } = this.#sources
    const context = { now, maxGap: this.#group.route.groupInterval, hasDuplicateRoute: this.hasDuplicateRoute }
    const unanswered = new Map<Fingerprint, Alert>()
    const inhibited = new Set<Fingerprint>()
    let [hasNewWait, hasEndedInhibition, changesAt] = [false, false, Number.POSITIVE_INFINITY]
    this.#wait = this.#wait === undefined ? this.#takeOverWait() : this.wait
    const all = [...this.#group.alerts]
    let plan: ReviewPlan | undefined
    for (let from = 0; plan === undefined || from < all.length; from += sliceSize) {
      if (from > 0) yield
      plan = planReview(this.wait, this.#observeSlice(all.slice(from, from + sliceSize), now, flushed), context, plan)
      const broken = brokenInvariant(plan)
      if (broken !== undefined) bus.assert(false, broken)
      for (const { alert, known, progress, isSuppressed, isInhibited, isUnanswered } of plan.alerts) {
        const { fingerprint } = alert.labels
        // This member's own progress says whether the wait is new here, even if another member has seen the answer end first.
        const before = this.#progress.get(fingerprint) ?? known
        this.#setProgress(fingerprint, progress, known)
        if (isResolvedAt(alert, now)) continue
        changesAt = Math.min(changesAt, alert.endsAt.at, acknowledgements.endOf(fingerprint, now) ?? changesAt)
        if (progress && progress.answer === undefined && isSuppressed && isInhibited?.()) inhibited.add(fingerprint)
        if (!isUnanswered) continue
        unanswered.set(fingerprint, alert)
        const isNewWait = before?.answer !== undefined || hasBegunAgain(before, progress)
        if (this.#inhibited.has(fingerprint)) hasEndedInhibition ||= isNewWait
        else hasNewWait ||= isNewWait
      }
    }
    this.#unanswered = unanswered
    this.#inhibited = inhibited
    // A reload may have taken alerts away.
    for (const fingerprint of this.#progress.keys())
      if (!this.#group.has(fingerprint)) this.#progress.delete(fingerprint)
    this.#setWait(plan.wait)
    return { hasNewWait, hasEndedInhibition, changesAt }
  }

  /** Keeps the wait of an alert that has resolved and fired again within `group_interval`, while no review ran. @param resolved its resolved version */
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
   * Makes steps due now, by moving back the start of the group's wait. The waits of the requested alerts are moved too, so an answer to other alerts
   * does not undo this.
   */
  skipTo({ step, due, fingerprints }: StepRequest, author: string, now: Instant): void {
    const { wait } = this
    const since = Math.min(now - step.after, runningSince(wait) ?? now)
    const earlier = (wait.requests ?? []).filter((request) => !due.some(({ id }) => id === request.step))
    const requests = [...earlier, ...due.map(({ id }) => ({ step: id, author }))]
    this.#setWait({ since, changedAt: now, requestedAt: Math.max(now, wait.requestedAt + 1), requests })
    for (const fingerprint of fingerprints) {
      const known = this.#progress.get(fingerprint)
      if (known && (runningSince(known) ?? 0) > now - step.after)
        this.#setProgress(fingerprint, { ...known, since: now - step.after }, known)
    }
  }

  /**
   * Call this when the group stops. If it still had the key from before its route was edited, stores its wait under the key that the next group will
   * have.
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

  /** Call this when a reload has removed the group. If another one brings it back, the time in between is a gap. */
  pause(): void {
    const now = this.#sources.clock.now()
    for (const [fingerprint, known] of this.#progress) this.#setProgress(fingerprint, paused(known, now), known)
    this.#setWait({ ...paused(this.wait, now), changedAt: now })
  }

  /**
   * Forgets the waits in memory, so that they are read from the records again. Call this after the records were adjusted to a change of the wall
   * clock.
   */
  reload(): void {
    this.#progress.clear()
    this.#wait = undefined
  }

  /** Returns the stored wait at the first review. If it is not continued, its record is stopped too, or the next start would continue it. */
  #takeOverWait(): GroupWait {
    const { records } = this.#sources
    const { wait } = this
    if (outranks(records.wait(this.id), wait)) records.setWait(this.id, wait, this.#group.route.groupInterval)
    return wait
  }

  #observeSlice(alerts: readonly Alert[], now: Instant, flushed: Notification | undefined): readonly ObservedAlert[] {
    const { current, acknowledgements } = this.#sources
    const { key, labels, route } = this.#group
    const slice = { ...snapshotOf({ route, key, labels, alerts: [] }, now), alerts }
    const { pipeline, inhibitor } = current()
    const passing = new Set(pipeline.unsuppressed(slice))
    const silenced = pipeline.silenced({ ...slice, alerts: alerts.filter((alert) => !passing.has(alert)) })
    return alerts.map((alert) => {
      const { fingerprint } = alert.labels
      const known = this.progressOf(alert)
      return {
        alert,
        known,
        wasWaiting: this.#unanswered.has(fingerprint) || known?.since !== undefined,
        isSuppressed: !passing.has(alert),
        isInhibited: () => inhibitor.findInhibition(alert.labels, now) !== undefined,
        answer: answerOf(acknowledgements.find(fingerprint), silenced.has(fingerprint)),
        flushedAt: this.#group.isUnprocessed(fingerprint) ? undefined : flushed?.now,
      }
    })
  }

  /** Returns the stored progress of an alert. That of an earlier episode counts only if the alert has fired again after a short gap. */
  #stored(alert: Alert): Progress | undefined {
    const { records, clock, startAt } = this.#sources
    const stored = records.progress(this.id, alert.labels.fingerprint)
    if (stored === undefined || isSameEpisode(stored, alert)) return stored
    const reviewAt = Math.max(clock.now(), startAt())
    return stored.pausedAt !== undefined && outlastsDip(stored, reviewAt, this.#group.route.groupInterval)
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

/** Whether a member's own wait replaces the shared record. A running wait replaces one that does not run, so that a restart does not lose it. */
function outranks(own: Wait | undefined, stored: Wait | undefined): boolean {
  return runningSince(own) !== undefined && runningSince(stored) === undefined
}
