// The escalation of one group. An *evaluation* updates the waits, hands the unanswered alerts to the steps that are
// due, and sets the timer for the next evaluation. It reads only the current state, so an extra one does no harm.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { directPath, isSameStep, keyOf } from '../../model/delivery-path.ts'
import type { Requester } from '../../model/escalation.ts'
import type { EventOf } from '../../model/events/event.ts'
import type { Notification } from '../../model/notification.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import type { Timer } from '../../platform/event-loop/clock.ts'
import { firingMessage } from '../delivery/delivery-status.ts'
import type { Recipient } from '../delivery/retries/delivery-loops.ts'
import { type Group, snapshotOf } from '../dispatch/group.ts'
import type { EscalationSources } from './escalation-sources.ts'
import type { EscalationState } from './escalation-state.ts'
import type { EvaluationQueue } from './evaluation-queue.ts'
import { GroupWaits, type WaitSources } from './group-waits.ts'
import { isDueAt } from './progress.ts'
import { RouteReceiver } from './route-receiver.ts'
import { StepDelivery } from './step-delivery.ts'
import { type ComingSteps, StepTimes } from './step-times.ts'
import { type Step, type StepRequest, stepsOf } from './steps.ts'
import { resumedSince, runningSince } from './wait.ts'

/**
 * The delay of an evaluation, for each alert in the group: 10,000 alerts mean 0.5 s. An evaluation reads all alerts, so
 * large groups are evaluated less often.
 */
const pausePerAlert: Duration = 0.05

export interface GroupSources extends EscalationSources, WaitSources {
  readonly queue: EvaluationQueue
}

/** An alert whose wait, or whose group's wait, has begun. It need not have reached a step yet. */
export interface EscalatingAlert {
  readonly alert: Alert
  /** The receiver of the route. */
  readonly from: string
  /** The start of the wait that counts for the alert. Undefined while the alert is acknowledged or suppressed. */
  readonly since: Instant | undefined
  /** The steps that the alert has not reached. */
  readonly awaited: readonly Step[]
  readonly reached: readonly Step[]
}

/** What a forecast needs of a step. */
interface ForecastStep {
  readonly snapshot: Notification
  readonly handle: object
  /** The time at which the alert will reach the step. Undefined if it has reached the step, and with `stoppedBy`. */
  readonly dueAt?: Instant
  /** What is going to stop the alert's wait before the step is due. */
  readonly stoppedBy?: 'planned silence' | 'off duty'
}

export class EscalatingGroup {
  readonly group: Group
  readonly waits: GroupWaits
  readonly #sources: GroupSources
  readonly #routeReceiver: RouteReceiver
  readonly #stepTimes: StepTimes
  readonly #deliveries = new Map<string, StepDelivery>()
  #timer: Timer | undefined
  #evaluateAt: Instant = Number.POSITIVE_INFINITY
  /**
   * When the group is flushed at the latest after an inhibition has ended, or infinity. If the first step has
   * `after: 10m`, that is 5 minutes later, so the route's receiver has time to answer.
   */
  #flushBy: Instant = Number.POSITIVE_INFINITY
  #isStopped = false
  /** Whether a step has been due. Until then, the steps need only the group's resolutions. */
  #hasEscalated = false

  constructor(group: Group, sources: GroupSources) {
    this.group = group
    this.waits = new GroupWaits(group, sources)
    this.#sources = sources
    this.#routeReceiver = new RouteReceiver(group, this.waits, sources)
    this.#stepTimes = new StepTimes(group, this.waits, sources)
  }

  /**
   * Schedules an evaluation for `at`, unless an earlier one is scheduled. The start delay and `pausePerAlert` can
   * postpone the evaluation.
   */
  wake(at: Instant): void {
    if (this.#isStopped || at >= this.#evaluateAt) return
    const { clock, startAt } = this.#sources
    this.cancelTimer()
    this.#evaluateAt = at
    const earliest = Math.max(startAt(), clock.now() + Math.floor(this.group.size * pausePerAlert))
    this.#timer = clock.at(Math.max(at, earliest), () => this.#woken(), this.group.route.receiver)
  }

  cancelTimer(): void {
    this.#timer?.cancel()
    this.#evaluateAt = Number.POSITIVE_INFINITY
  }

  /**
   * Call this at each flush. Resolves with true if the steps have nothing left to deliver.
   * @param delivered settles when the route's receiver has accepted or refused the notification
   */
  flushed(notification: Notification, delivered: Promise<unknown>): Promise<boolean> {
    this.#flushBy = Number.POSITIVE_INFINITY
    this.#routeReceiver.flushed(delivered)
    return this.#evaluate(notification)
  }

  /** Returns the state for a notification of the group or of a step. Undefined if the route lacks that step. */
  escalationStateOf({ path, alerts, notDue = [], now }: Notification): EscalationState | undefined {
    const { steps, group, waits } = this
    if (!steps.some((step) => path.step === undefined || isSameStep(step, path.step))) return undefined
    const resting = new Set(notDue)
    const isUnanswered = (alert: Alert, { fingerprint } = alert.labels): boolean =>
      !isResolvedAt(alert, now) && !resting.has(fingerprint) && !this.#sources.acknowledgements.find(fingerprint, now)
    return {
      steps,
      since: resumedSince(waits.wait, now, group.route.groupInterval) ?? now,
      requested: waits.wait.requests?.map(({ step }) => step) ?? [],
      // The group's version of an alert is used, because the copy in a notification has no end time.
      newWaits: alerts
        .filter((alert) => isUnanswered(alert))
        .map((alert) => waits.renotifyOf(group.get(alert.labels.fingerprint) ?? alert)),
      bypass: this.#routeReceiver.bypass,
    }
  }

  stop(): void {
    this.#isStopped = true
    this.waits.passOn()
    this.cancelTimer()
    for (const delivery of this.#deliveries.values()) delivery.release()
  }

  /** The steps of the group's route. */
  get steps(): readonly Step[] {
    return stepsOf(this.group.route, this.#sources.current())
  }

  /** The time at which the next step is due. Undefined if no step is left, or if the group's wait is not running. */
  get nextStepAt(): Instant | undefined {
    const since = runningSince(this.waits.wait)
    return since && this.steps.map(({ after }) => since + after).find((at) => at > this.#sources.clock.now())
  }

  /** The time of the extra flush that notifies the route's receiver before the next step, or infinity. */
  get flushBeforeStep(): Instant {
    const { nextStepAt } = this
    return nextStepAt !== undefined && this.#receiverLacksAlerts ? Math.min(nextStepAt, this.#flushBy) : this.#flushBy
  }

  get #receiverLacksAlerts(): boolean {
    return this.#routeReceiver.lacks(
      [...this.waits.unanswered.values()].filter((alert) => this.waits.progressOf(alert)),
    )
  }

  /**
   * Returns how far an alert has escalated. Undefined if the alert is resolved, or if it has no progress and is not
   * waiting with its group.
   */
  stateOf(alert: Alert): EscalatingAlert | undefined {
    const { clock, acknowledgements } = this.#sources
    const { group, waits } = this
    const { fingerprint } = alert.labels
    const progress = waits.progressOf(alert)
    const isWaiting = progress ? runningSince(progress) !== undefined : waits.unanswered.has(fingerprint)
    // The acknowledgement is looked up here, so that the API shows it before the next evaluation.
    const since =
      isWaiting && !acknowledgements.find(fingerprint) ? (runningSince(waits.wait) ?? progress?.since) : undefined
    if (isResolvedAt(alert, clock.now()) || (progress ?? since) === undefined) return undefined
    const isReached = ({ id, from }: Step): boolean =>
      from === group.route.receiver && progress?.reached.some((each) => each.id === id) === true
    const { reached = [], awaited = [] } = Object.groupBy(this.steps, (step) =>
      isReached(step) ? 'reached' : 'awaited',
    )
    return { alert, from: group.route.receiver, since, awaited, reached }
  }

  /** Like `stateOf`, with the times at which the awaited steps are expected. */
  forecastOf(alert: Alert): (EscalatingAlert & ComingSteps) | undefined {
    const state = this.stateOf(alert)
    return state && { ...state, ...this.#stepTimes.of(alert, state.awaited, state.since) }
  }

  /** Returns, for a forecast, the steps that an alert has reached. While its wait runs, also the awaited ones. */
  stepsFor(alert: Alert): readonly ForecastStep[] {
    const { reached = [], coming = [], since, silencedAt } = this.forecastOf(alert) ?? {}
    const describe = (step: Step): ForecastStep => {
      const handle = this.#deliveryOf(step)
      return { snapshot: handle.snapshot(step, since === undefined ? [] : [alert.labels.fingerprint]), handle }
    }
    const stoppedBy = silencedAt === undefined ? 'off duty' : 'planned silence'
    const awaited = (since === undefined ? [] : coming).map(
      (step): ForecastStep => ({ ...describe(step), ...(step.at === undefined ? { stoppedBy } : { dueAt: step.at }) }),
    )
    return [...reached.map(describe), ...awaited]
  }

  /**
   * Returns the steps that "Escalate now" would page for an alert. Undefined if the alert is resolved or suppressed, or
   * has reached all steps.
   * @param tried the ids of the steps that the alert has reached on other routes. The offer goes to the first step not
   * among them, if there is one.
   */
  offerFor(alert: Alert, tried: readonly string[]): StepRequest | undefined {
    const { clock, current } = this.#sources
    const { route, key, labels } = this.group
    const now = clock.now()
    const snapshot = snapshotOf({ route, key, labels, alerts: [alert] }, now)
    if (isResolvedAt(alert, now) || current().pipeline.unsuppressed(snapshot).length === 0) return undefined
    const awaited = this.stateOf(alert)?.awaited ?? this.steps
    // A step may page the route's receiver again. That is skipped, because whoever asks for help is that receiver.
    const step = awaited.find(({ id, receiver }) => !tried.includes(id) && receiver !== route.receiver) ?? awaited[0]
    if (step === undefined) return undefined
    const waited = Math.max(step.after, now - (runningSince(this.waits.wait) ?? now))
    return { step, due: awaited.filter(({ after }) => after <= waited), fingerprints: [alert.labels.fingerprint] }
  }

  /** Pages a step at once, after the route's receiver. */
  async escalateNow(request: StepRequest, requester: Requester): Promise<void> {
    // The waits are updated first. Otherwise, the next evaluation could find an acknowledgement from a moment ago,
    // restart the wait, and so undo the request.
    await this.#advanced()
    this.waits.skipTo(request, requester, this.#sources.clock.now())
    this.group.flushNow()
    await this.#advanced()
  }

  /** Returns the integrations of all steps, and of their fallbacks. */
  recipients(): readonly Recipient[] {
    return this.steps.flatMap((step) => this.recipientsOf(step))
  }

  /** Returns the integrations of a step's receiver or of whoever is on call, and of their fallbacks. */
  recipientsOf(step: Step): readonly Recipient[] {
    return this.#deliveryOf(step).recipients(step)
  }

  /** Returns the steps whose receiver or fallback has accepted a message in which this alert is firing. */
  pagedSteps(alert: Alert): readonly Step[] {
    const hasAlert = ({ deliveryStatusOf }: Recipient) => firingMessage(deliveryStatusOf(alert.labels))
    return this.steps.filter((step) => this.recipientsOf(step).some(hasAlert))
  }

  /** Evaluates the group when its timer fires. Waits first until this instance has caught up with its cluster. */
  #woken(): void {
    const { clock, currentState, startAt } = this.#sources
    const settling = currentState.prepare([])
    if (settling !== undefined) void settling.then(() => this.#woken())
    else if (clock.now() >= startAt()) void this.#evaluate()
    else {
      this.cancelTimer()
      this.wake(startAt())
    }
  }

  /**
   * Resolves with true if nothing is left to deliver.
   * @param flushed the group's own notification, if it is being flushed
   */
  async #evaluate(flushed?: Notification): Promise<boolean> {
    await this.#advanced(flushed)
    // Resolved alerts always go to the steps, because a step may have been paged before a restart.
    const hasResolved = flushed?.alerts.some((alert) => isResolvedAt(alert, flushed.now))
    const isRetrying = this.#deliveries.values().some((delivery) => delivery.isUndelivered)
    if (!hasResolved && !isRetrying && !this.#hasEscalated) return !this.#isStopped
    // After a restart, both a flush and a step may be overdue. The step waits for the flush, which evaluates again.
    if (flushed === undefined && this.group.nextFlush <= this.#sources.clock.now()) return false
    await this.#routeReceiver.headStart()
    const results = await Promise.all(
      await this.#sources.queue.add(this.#handOver(flushed !== undefined), this.group.route.receiver),
    )
    return !this.#isStopped && results.every(Boolean)
  }

  async #advanced(flushed?: Notification): Promise<void> {
    const { currentState, queue } = this.#sources
    await currentState.prepare([...this.group.alerts])
    await queue.add(this.#advance(flushed), this.group.route.receiver)
  }

  *#advance(flushed: Notification | undefined): Generator<void, void, void> {
    if (this.#isStopped) return
    this.cancelTimer()
    const { group, waits, steps } = this
    const now = this.#sources.clock.now()
    const waitedSince = runningSince(waits.wait) ?? now
    const { hasNewWait, hasEndedInhibition, changesAt, stopped } = yield* waits.observe(now, flushed)
    yield* this.#reportStopped(stopped, { since: waitedSince, now })
    this.#stepTimes.reset()
    const since = runningSince(waits.wait) ?? Number.POSITIVE_INFINITY
    const { due = [], awaited = [] } = Object.groupBy(steps, ({ after }) => (since + after <= now ? 'due' : 'awaited'))
    const reaching: (readonly Alert[])[] = []
    for (const step of due) reaching.push(yield* this.#reach(step, since))
    this.#hasEscalated ||= due.length > 0
    this.#releaseRemovedSteps()
    for (const step of steps) this.#deliveryOf(step).withdraw(step, waits.unanswered)
    const added = reaching.flat()
    const isBehind =
      this.#routeReceiver.bypassDigest(added, now) || (!flushed && added.length > 0 && this.#receiverLacksAlerts)
    if (hasEndedInhibition && steps[0])
      this.#flushBy = Math.min(this.#flushBy, due.length > 0 ? now : now + Math.floor(steps[0].after / 2))
    if (isBehind || (hasNewWait && steps.length > 0) || this.#flushBy <= now) {
      this.#flushBy = Number.POSITIVE_INFINITY
      group.flushNow()
    }
    const times = [changesAt, this.#flushBy, ...awaited.map(({ after }) => since + after)]
    // Time intervals begin and end at whole minutes, so a route that uses them is evaluated every minute.
    if (group.route.muteTimeIntervals.length + group.route.activeTimeIntervals.length > 0)
      times.push(now - (now % minute) + minute)
    this.wake(Math.min(...times))
  }

  /**
   * Says why the steps that these alerts were waiting for are not notified. No flush does: it reports only the route's
   * receiver, and a short silence may be over by then.
   */
  *#reportStopped(alerts: readonly Alert[], { since, now }: Record<'since' | 'now', Instant>): Generator<void> {
    const { bus, current, acknowledgements } = this.#sources
    const { route, key, labels } = this.group
    if (alerts.length === 0 || !bus.hasListeners('escalation stopped')) return
    const empty = snapshotOf({ route, key, labels, alerts: [] }, now)
    for (const { id, from, receiver, after } of this.steps) {
      const step = { groupKey: keyOf({ ...directPath(key), step: { from, id } }), receiver }
      const dueAt = Math.max(now, since + after)
      const waiting = alerts.filter((alert) => !this.waits.progressOf(alert)?.reached.some((each) => each.id === id))
      const report = (reason: string, stopped: EventOf<'escalation stopped'>['alerts']): void =>
        bus.emit({ type: 'escalation stopped', ...step, dueAt, reason, alerts: stopped })
      const unsuppressed = current().pipeline.preview({ ...empty, alerts: waiting }, now, report).alerts
      const acknowledged = unsuppressed.flatMap(({ labels: { fingerprint } }) => {
        const author = acknowledgements.find(fingerprint)?.createdBy
        return author === undefined ? [] : { fingerprint, by: [author] }
      })
      if (acknowledged.length > 0) report('acknowledged', acknowledged)
      yield
    }
  }

  /**
   * Records that the unanswered alerts have reached a step that is due. Skips alerts that have no progress yet, because
   * no flush has included them, and those that await their resends. Returns the alerts that this instance has yet to
   * hand to the step.
   */
  *#reach(step: Step, since: Instant): Generator<void, readonly Alert[], void> {
    const { bus, currentState } = this.#sources
    const delivery = this.#deliveryOf(step)
    const isRequested = this.waits.wait.requests?.some((request) => request.step === step.id)
    const added: Alert[] = []
    let first = 0
    for (const alert of this.waits.unanswered.values()) {
      const progress = this.waits.progressOf(alert)
      if (progress === undefined || (alert.extension && !isRequested && currentState.awaitsResend(alert))) continue
      if (!isDueAt(progress, step.id)) {
        first++
        this.waits.reach(alert, step, since)
      } else if (delivery.has(alert)) continue
      added.push(alert)
      yield
    }
    const { from, receiver } = step
    if (first > 0) bus.emit({ type: 'alerts escalated', groupKey: this.group.key, from, receiver, alerts: first })
    return added
  }

  *#handOver(isFlush: boolean): Generator<void, readonly Promise<boolean>[], void> {
    const unanswered = [...this.waits.unanswered.values()]
    // With `repeat_interval: 1h`, the route's receiver gets the repeat at 11:00 before the step does. So a step repeats
    // only at a flush, and not while the receiver's repeat waits for a digest.
    const mayRepeat = isFlush && !this.#routeReceiver.awaitsDigest(unanswered.slice(0, 1), this.steps[0]?.after ?? 0)
    const results: Promise<boolean>[] = []
    for (const step of this.steps) {
      if (this.#isStopped) break
      const alerts = unanswered.filter((alert) => isDueAt(this.waits.progressOf(alert), step.id))
      const due = new Set(alerts.map(({ labels }) => labels.fingerprint))
      const delivery = this.#deliveryOf(step)
      // The route's receiver must get an alert before a step does. Check again here: another instance may have held the
      // alert for a digest since `#reach`.
      if (
        this.#routeReceiver.bypassDigest(
          alerts.filter((alert) => !delivery.has(alert)),
          this.#sources.clock.now(),
        )
      ) {
        this.group.flushNow()
        return [Promise.resolve(false)]
      }
      // Between flushes, a step is notified of a change only if the route's receiver already has the alerts. Otherwise,
      // both wait for the next flush.
      if (isFlush || (delivery.differsFrom(due) && !this.#routeReceiver.lacks(alerts)))
        results.push(delivery.flush(step, due, { mayRepeat }))
      yield
    }
    return results
  }

  /** Ends the retries of the steps that a reload has removed. `IncidentCloser` closes their incidents. */
  #releaseRemovedSteps(): void {
    const ids = new Set(this.steps.map(({ id }) => id))
    for (const [id, delivery] of this.#deliveries) {
      if (ids.has(id)) continue
      delivery.release()
      this.#deliveries.delete(id)
    }
  }

  #deliveryOf(step: Step): StepDelivery {
    const delivery =
      this.#deliveries.get(step.id) ??
      new StepDelivery(
        { group: this.group, waits: this.waits, routeReceiver: this.#routeReceiver },
        step,
        this.#sources,
      )
    this.#deliveries.set(step.id, delivery)
    return delivery
  }
}
