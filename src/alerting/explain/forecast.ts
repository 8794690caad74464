// Predicts the next message to an integration, if all alerts stay as they are. It simulates the coming flushes with the
// functions that decide about real ones. A silence may last for thousands of flushes, so it skips to the next time at
// which something changes: a repeat is due, a planned silence matters, or a suppression, an acknowledgement or a
// shift ends.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { StopReason } from '../../model/events/event.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { type Notification, type NotificationReason, withLatestRenotify } from '../../model/notification.ts'
import type { Period } from '../../model/rota.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { TimeSpan } from '../../model/time/zoned-time.ts'
import type { Chunked, NextStep } from '../../platform/event-loop/chunked.ts'
import { awaitsFirstAttempt } from '../delivery/delivery-status.ts'
import type { Recipient } from '../delivery/retries/delivery-loops.ts'
import { ForecastWaits, type Outlook, type WaitPeriod } from '../escalation/forecast-waits.ts'
import type { GroupWaits } from '../escalation/group-waits.ts'
import { answerOf } from '../escalation/progress.ts'
import type { FlushContext } from '../flush/flush-context.ts'
import { previewStages, type StageResult } from '../flush/remove-suppressed.ts'
import { mustPostponeResolutions } from '../flush/unconfirmed-rules.ts'
import { LastNotification } from '../notification-log/last-notification.ts'
import { isShift } from '../pipeline/shifts.ts'
import type { StageObservers } from '../pipeline/stage.ts'
import { activityOf, endOfMuting } from '../pipeline/time-intervals.ts'
import { type ExpectedEntry, entryAt, nextPossibleMessage } from './expected-entry.ts'

/** A message that an integration is going to get. */
export interface Forecast {
  readonly at: Instant
  /** `digest`: the alerts are held, or the window of the rate limit is used up. `attempt`: a retry. */
  readonly by: 'flush' | 'digest' | 'attempt'
  /** Undefined if the message is waiting already. */
  readonly reason?: NotificationReason
}

/** When a group, or a step of it, is flushed. */
export interface Flushes {
  readonly first: Instant
  /** The later ones follow this time, at multiples of the interval. */
  readonly phase: Instant
  readonly interval: Duration
  /** Returns the first handover within a span, at which there is a further flush. */
  readonly handoverIn: (span: TimeSpan) => Instant | undefined
  /** For the member of a rota: when it is on call. Only the flushes in this time notify it. */
  readonly duty?: Period | undefined
  /** For a step: no flush is simulated from this time on. */
  readonly until?: Instant
  /**
   * On a route with steps, there is a further flush when the wait of an alert begins again, but not before `from`.
   * Undefined for the steps themselves.
   */
  readonly escalation?:
    | { readonly waits: GroupWaits; readonly nextStepAt: Instant | undefined; readonly from: Instant }
    | undefined
}

interface ForecastFlush extends StageResult {
  readonly passing: ReadonlySet<Alert>
  /** When a planned silence matters next, or a suppression, an acknowledgement or a shift ends. */
  readonly changesAt: Instant
  /** When the group is flushed early, because its alerts no longer wait for the `StartupGracePeriod`. */
  readonly earlyFlushAt: Instant
}

interface HeldAlert {
  readonly labels: LabelSet
  readonly dueAt: Instant
  /** Whether the integration has not had the alert as firing before. */
  readonly isNew: boolean
  readonly isListed: boolean
}

/** How many flushes are simulated at most. After that, the forecast is that nothing comes. */
const maxFlushes = 120

/** How many alerts all simulated flushes together may have, before a look far ahead gives up. It takes about 0.1 s. */
const maxWork = 25_000

const never = Number.POSITIVE_INFINITY

/** Returns the first flush at `time` or later. */
export function firstFlushFrom(time: Instant, { first, phase, interval, handoverIn }: Flushes): Instant {
  if (time <= first) return first
  const regular = phase + Math.ceil((time - phase) / interval) * interval
  return (regular < never ? handoverIn({ first: time, last: regular }) : undefined) ?? regular
}

/** Advances `Forecaster.flushes` to its next message, or to its end. */
export function* nextMessage(
  messages: ReturnType<Forecaster['flushes']>,
): Chunked<IteratorResult<Forecast, 'cut' | undefined>> {
  for (;;) {
    const step = messages.next()
    if (step.done) return step
    if (typeof step.value !== 'string') return { value: step.value }
    yield step.value
  }
}

export class Forecaster {
  readonly #snapshot: Notification
  readonly #flushes: Flushes
  readonly #context: FlushContext
  /** The integrations of a receiver mostly ask about the same flushes. */
  readonly #results = new Map<string, ForecastFlush>()

  /** @param snapshot the group as it is now */
  constructor(snapshot: Notification, flushes: Flushes, context: FlushContext) {
    this.#snapshot = snapshot
    this.#flushes = flushes
    this.#context = context
  }

  /** Whether a caller that follows many messages should stop, because the simulation takes too long. */
  get isExhausted(): boolean {
    return this.#results.size * this.#snapshot.alerts.length > maxWork
  }

  /**
   * Like `isExhausted`, but only for a group that a schedule silences. Each window adds flushes and makes them slower:
   * five days of an hourly schedule would take seconds for 1,000 alerts.
   */
  get isExhaustedBySchedules(): boolean {
    const { expectedSilences } = this.#context
    return this.isExhausted && this.#snapshot.alerts.some(({ labels }) => expectedSilences.seriesFor(labels).length > 0)
  }

  /**
   * Returns the first message.
   * @param about only messages with this alert count
   */
  *next(target: Recipient, about?: LabelSet): Chunked<Forecast | undefined> {
    const { latest, nextAttempt } = target.activity ?? {}
    const isRetried = nextAttempt !== undefined && latest?.alerts.some(({ labels }) => labels.equals(about ?? labels))
    const waiting: Forecast[] = isRetried ? [{ at: nextAttempt, by: 'attempt' }] : []
    for (const { labels, dueAt, isListed } of this.#held(target))
      if (isListed && labels.equals(about ?? labels)) waiting.push({ at: dueAt, by: 'digest' })
    let digestAt: Instant | undefined
    for (const forecast of this.flushes(target, about)) {
      if (typeof forecast === 'string') {
        yield forecast
        continue
      }
      waiting.push(forecast)
      digestAt ??= forecast.at
      // A later flush may be too urgent to be held. Its message then comes before the digest.
      if (forecast.by !== 'digest' || forecast.at > digestAt) break
    }
    return waiting.filter(({ at }) => at < this.#dutyEndsAt).sort((one, other) => one.at - other.at)[0]
  }

  /**
   * Yields the messages that the coming flushes cause, between the steps of a `Chunked` computation. Returns `cut` if
   * it has given up, as at `maxFlushes`.
   * @param about only messages with this alert count
   */
  *flushes(target: Recipient, about?: LabelSet): Generator<Forecast | NextStep, 'cut' | undefined> {
    let entry = this.#entryOf(target)
    const waits = this.#forecastWaits()
    const dutyStartsAt = this.#flushes.duty?.startsAt ?? 0
    let scheduled = firstFlushFrom(dutyStartsAt, this.#flushes)
    // An earlier flush has reported the resolved alerts to another member.
    let hasResolved = dutyStartsAt <= this.#flushes.first
    for (let count = 0; count < maxFlushes; count++) {
      yield 'long'
      const { at, reasons } = (waits && (yield* waits.nextNewWait(scheduled))) ?? { at: scheduled, reasons: [] }
      if (at >= Math.min(this.#dutyEndsAt, this.#flushes.until ?? never)) return undefined
      if (waits?.isCutBefore(at)) break
      if (at < dutyStartsAt) continue
      const { notification: passed, isPostponed, changesAt, earlyFlushAt } = this.#flushAt(at, { hasResolved })
      const notification = withLatestRenotify(waits?.withNextStep(passed) ?? passed, reasons)
      const before = entryAt(entry, at)
      entry = yield* this.#deliver(notification, before, { target, about })
      if (hasResolved && !isPostponed && entry === before) yield* this.#closeIncident(at, { target, about })
      hasResolved &&= isPostponed
      const changes = { changesAt, suppressedUntil: this.#endOfSuppressions(about, at) }
      const dueAt = nextPossibleMessage(notification, entry, changes)
      scheduled = Math.min(firstFlushFrom(dueAt, this.#flushes), earlyFlushAt)
    }
    return 'cut'
  }

  /** Returns when an alert of the group next begins to wait for an answer, for the first time or again. */
  *nextStartOfWait(): Chunked<Instant> {
    const waits = this.#forecastWaits()
    return waits ? yield* waits.nextStart() : never
  }

  /** See `ForecastWaits.periodsOf`. Yields nothing on a route without steps. */
  periodsOfWait(about: LabelSet): Iterable<WaitPeriod> {
    const alert = this.#snapshot.alerts.find(({ labels }) => labels.equals(about))
    return (alert && this.#forecastWaits()?.periodsOf(alert)) ?? []
  }

  #entryOf(target: Recipient): ExpectedEntry {
    const dropped = this.#held(target).filter(({ isListed }) => !isListed)
    const alerts = dropped.map(({ labels, isNew }) => ({ labels, status: isNew ? ('nothing' as const) : undefined }))
    return { last: target.last, drop: dropped[0] && { at: dropped[0].dueAt, alerts } }
  }

  /** Yields the message of one flush, if there is one that counts. Returns the entry after the flush. */
  *#deliver(
    notification: Notification,
    entry: ExpectedEntry,
    { target, about }: { readonly target: Recipient; readonly about: LabelSet | undefined },
  ): Generator<Forecast, ExpectedEntry> {
    const { loops, rateLimits, rotaDelivery } = this.#context.deliveries
    const { groupKey, now: at } = notification
    const update = loops.updateFor(notification, { last: entry.last, sendResolved: target.sendResolved })
    if (update === undefined) return entry
    const counts = ({ labels }: Alert): boolean => labels.equals(about ?? labels)
    if (update.alerts.some(counts)) {
      const digest = rateLimits.digestFor(update, rotaDelivery.toOnCall(notification), target.integration)
      // A digest drops what is suppressed when it is due. A later flush then finds the alerts unsent.
      if (digest && !this.#flushAt(digest.dueAt, { hasResolved: true }).notification.alerts.some(counts))
        return { ...entry, drop: entry.drop ?? { at: digest.dueAt, alerts: [] } }
      yield { at: digest?.dueAt ?? at, by: digest ? 'digest' : 'flush', reason: update.reason }
    }
    return { ...entry, last: new LastNotification({ groupKey, at, ...update }) }
  }

  /** Yields the resolution that follows a flush in which the group's last alerts have resolved while suppressed. */
  *#closeIncident(
    at: Instant,
    { target, about }: { readonly target: Recipient; readonly about: LabelSet | undefined },
  ): Generator<Forecast> {
    const alerts = this.#context.closer.expectedAt(at, this.#snapshot, target)
    if (alerts.some(({ labels }) => labels.equals(about ?? labels)))
      yield { at, by: 'flush', reason: 'all alerts resolved' }
  }

  /** They decide whether a silence for some receivers applies. */
  get #receiverLabels(): LabelSet | undefined {
    return this.#context.generation.receiverLabels.get(this.#snapshot.receiver)
  }

  get #dutyEndsAt(): Instant {
    return this.#flushes.duty?.endsAt ?? never
  }

  /** Returns undefined on a route without steps. */
  #forecastWaits(): ForecastWaits | undefined {
    const { acknowledgements, expectedSilences } = this.#context
    const { escalation, interval: maxGap } = this.#flushes
    if (escalation === undefined) return undefined
    const snapshot = this.#snapshot
    const firing = snapshot.alerts.filter((alert) => !isResolvedAt(alert, snapshot.now))
    const outlookAt = (now: Instant): Outlook => {
      const { passing, changesAt } = this.#flushAt(now, { hasResolved: false })
      const isSilenced = (alert: Alert): boolean =>
        !passing.has(alert) && expectedSilences.silencedBy(alert.labels, now, this.#receiverLabels).length > 0
      const silenced = new Set(firing.filter(isSilenced).map(({ labels }) => labels.fingerprint))
      return {
        passing,
        changesAt,
        answerTo: ({ labels: { fingerprint } }) =>
          answerOf(acknowledgements.find(fingerprint, now), silenced.has(fingerprint)),
      }
    }
    const flushFrom = (time: Instant): Instant => firstFlushFrom(time, this.#flushes)
    return new ForecastWaits({ ...escalation, firing, maxGap, outlookAt, flushFrom })
  }

  /** Returns the alerts that wait for a digest, and whether it is going to list them. */
  #held({ deliveryStatusOf, sendResolved }: Recipient): readonly HeldAlert[] {
    const { alerts, path, now } = this.#snapshot
    return alerts.flatMap((alert) => {
      const status = deliveryStatusOf(alert.labels)
      if (status.state !== 'held' || status.dueAt < now) return []
      // If a step is due before the digest, the held alert is sent to the route's receiver at that time.
      const step =
        path.step === undefined && awaitsFirstAttempt(status, this.#flushes.escalation?.waits.unnotifiedSince(alert))
          ? this.#flushAt(now, { hasResolved: true }).notification.nextStep
          : undefined
      const stepAt = step && (step.at > now ? step.at : this.#flushes.escalation?.nextStepAt)
      const dueAt =
        stepAt !== undefined && !this.#context.acknowledgements.find(alert.labels.fingerprint)
          ? Math.min(stepAt, status.dueAt)
          : status.dueAt
      const { passing } = this.#flushAt(dueAt, { hasResolved: true })
      const isListed = passing.has(alert) && (sendResolved || !isResolvedAt(alert, now))
      return { labels: alert.labels, dueAt, isNew: status.earlier === undefined, isListed }
    })
  }

  /** @param options.hasResolved false once the resolved alerts have left the group */
  #flushAt(at: Instant, { hasResolved }: { readonly hasResolved: boolean }): ForecastFlush {
    const known = this.#results.get(`${at} ${hasResolved}`)
    if (known !== undefined) return known
    const { acknowledgements, generation } = this.#context
    const { timeIntervals } = generation.config
    const snapshot = this.#snapshot
    const alerts = hasResolved ? snapshot.alerts : snapshot.alerts.filter((alert) => !isResolvedAt(alert, snapshot.now))
    const isPagedAgain = this.#flushes.escalation !== undefined || isShift(snapshot, timeIntervals)
    let changesAt = (isPagedAgain && activityOf(snapshot, timeIntervals, at).until) || never
    const onStopped: StageObservers['onStopped'] = (reason, stopped) => {
      // Time intervals stop all alerts alike.
      const asked = new Set((reason === 'silenced' ? stopped : stopped.slice(0, 1)).map((each) => each.fingerprint))
      for (const { labels } of alerts)
        if (asked.has(labels.fingerprint)) changesAt = Math.min(changesAt, this.#endOf(reason, labels, at))
    }
    const result = previewStages({ ...snapshot, alerts }, { at, onStopped }, this.#context)
    for (const { labels } of result.notification.alerts)
      changesAt = Math.min(changesAt, acknowledgements.endOf(labels.fingerprint, at) ?? never)
    changesAt = Math.min(changesAt, this.#nextPlannedSilence(result.notification))
    const flush = { ...this.#inGracePeriod(result, alerts), passing: new Set(result.notification.alerts), changesAt }
    this.#results.set(`${at} ${hasResolved}`, flush)
    return flush
  }

  /**
   * Returns when a silence that has not begun first matters. On a route with steps, its start stops the alert's wait.
   * With `renotify`, its end causes a message. Any other silence only suppresses the flushes that fall into it, and
   * stopping for each would use up `maxFlushes`.
   */
  #nextPlannedSilence(passed: Notification): Instant {
    const { acknowledgements, endedSilences, expectedSilences } = this.#context
    const { alerts, now } = passed
    if (passed.path.step || acknowledgements.covers(passed)) return never
    const receiver = this.#receiverLabels
    let next = never
    for (const { labels } of alerts) {
      if (this.#flushes.escalation) next = Math.min(next, expectedSilences.nextStart(labels, now, receiver))
      else next = Math.min(next, endedSilences.nextEnd(labels, now, receiver))
    }
    return next
  }

  /** Applies what the phases `scheduleEarlyFlush` and `postponeResolutions` do after a start. */
  #inGracePeriod(result: StageResult, alerts: readonly Alert[]): StageResult & Pick<ForecastFlush, 'earlyFlushAt'> {
    const { notification } = result
    const { now } = notification
    const waitsUntil = (alert: Alert): Instant => this.#context.unconfirmed.waitsUntil(alert, now)
    const isWaiting = (alert: Alert): boolean => waitsUntil(alert) > now
    const earlyFlushAt = alerts
      .filter((alert) => !alert.extension && isWaiting(alert))
      .reduce((first, alert) => Math.min(first, waitsUntil(alert)), never)
    return mustPostponeResolutions({ alerts, now }, isWaiting, () => notification.alerts)
      ? { notification: { ...notification, alerts: [] }, isPostponed: true, earlyFlushAt }
      : { ...result, earlyFlushAt }
  }

  /** Returns 0 if the alert is not suppressed at this time. */
  #endOfSuppressions(about: LabelSet | undefined, at: Instant): Instant {
    if (about === undefined) return 0
    const alerts = this.#snapshot.alerts.filter(({ labels }) => labels.equals(about))
    const suppressions = this.#context.generation.pipeline.suppressionsOf({ ...this.#snapshot, alerts }, at)
    return Math.max(0, ...suppressions.map(({ reason }) => this.#endOf(reason, about, at)))
  }

  /** Returns when a suppression ends by itself. One that ends only when alerts change, as an inhibition, never does. */
  #endOf(reason: StopReason, labels: LabelSet, at: Instant): Instant {
    const { expectedSilences, generation } = this.#context
    if (reason === 'silenced') return expectedSilences.silencedUntil(labels, at, this.#receiverLabels)
    const isTimed = reason === 'muted' || reason === 'inactive'
    return (isTimed ? endOfMuting(this.#snapshot, generation.config.timeIntervals, at) : undefined) ?? never
  }
}
