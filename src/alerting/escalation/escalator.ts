// Keeps an `EscalatingGroup` for each group that has steps, and schedules its evaluation when its alerts, answers,
// suppressions or records change.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Requester } from '../../model/escalation.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { Group } from '../dispatch/group.ts'
import { type Route, walkRoutes } from '../routing/route.ts'
import { type EscalatingAlert, EscalatingGroup, type GroupSources } from './escalating-group.ts'
import { EscalationRecords, recordId } from './escalation-records.ts'
import type { EscalationSources } from './escalation-sources.ts'
import type { EscalationState } from './escalation-state.ts'
import { EvaluationQueue } from './evaluation-queue.ts'
import { isDueAt } from './progress.ts'
import type { ComingSteps } from './step-times.ts'
import { type Step, type StepRequest, unionOfSteps } from './steps.ts'
import { SuppressionWatch, type WatchSources } from './suppression-watch.ts'

export interface EscalatorOptions extends WatchSources, EscalationSources {
  readonly alerts: Pick<AlertStore, 'subscribe' | 'find'>
  readonly scheduler: FairScheduler
  readonly records: RecordStore
  /**
   * Whether this instance has no peers. The waits are shared, so they follow a jump of the wall clock only if this is
   * true.
   */
  readonly isAlone: () => boolean
}

export class Escalator {
  readonly #options: EscalatorOptions
  readonly #sources: GroupSources
  readonly #watch: SuppressionWatch
  readonly #groups = new Map<Group, EscalatingGroup>()
  readonly #byId = new Map<string, EscalatingGroup>()
  /** The alerts of the current batch that have begun to fire, have resolved, or expire earlier than they did. */
  readonly #changed: LabelSet[] = []
  /** Whether any route has steps. */
  #hasSteps = false

  constructor(options: EscalatorOptions) {
    const { bus, clock } = options
    const records = new EscalationRecords(options.records, (id, isReplicated) => {
      // Delay the evaluation by a second. Otherwise, instances with different configurations would overwrite each
      // other's records in a tight loop.
      if (isReplicated) this.#byId.get(id)?.wake(clock.now() + second)
      bus.emit({ type: 'escalations changed' })
    })
    this.#options = options
    this.#sources = { ...options, records, queue: new EvaluationQueue(options.scheduler) }
    this.#watch = new SuppressionWatch(options, () => this.#wakeAll())
    bus.listen({
      'alert acknowledged': ({ fingerprint }) => this.#wakeGroupsOf(fingerprint),
      'acknowledgement ended': ({ fingerprint }) => this.#wakeGroupsOf(fingerprint),
      'alert changed': ({ alert, previous, now }) => {
        if (this.#groups.size === 0 && !records.hasWaits) return
        const isResend =
          previous && isResolvedAt(previous, now) === isResolvedAt(alert, now) && previous.endsAt.at <= alert.endsAt.at
        if (!isResend) this.#changed.push(alert.labels)
        // No evaluation runs during the start delay, so an alert that resolves and fires again is noted here.
        if (now < options.startAt() && previous && isResolvedAt(previous, now) && !isResolvedAt(alert, now))
          for (const { waits } of this.groupsOf(alert.labels)) waits.bridgeDip(previous, alert, now)
      },
    })
    // This subscriber runs after the batch has been dispatched, so the changed alerts are already in their groups.
    options.alerts.subscribe((_, now) => {
      for (const group of new Set(this.#changed.splice(0).flatMap((labels) => this.#groupsWith(labels)))) {
        const isContinued = !this.#groups.has(group) && group.route.escalate.length > 0 && records.wait(recordId(group))
        const escalating = isContinued ? this.#adopt(group) : this.#groups.get(group)
        escalating?.wake(now)
      }
    })
  }

  /** Adjusts the waits after the wall clock was changed by `by` milliseconds. */
  clockStepped(by: Duration): void {
    const isAlone = this.#options.isAlone()
    if (isAlone) this.#sources.records.clockStepped(by)
    for (const each of this.#groups.values()) {
      if (isAlone) each.waits.reload()
      each.cancelTimer()
    }
    this.#wakeAll()
  }

  /**
   * Flushes a group to its receiver with `notify`, and then to its steps. Resolves with true if nothing is left to
   * deliver.
   */
  flush(notification: Notification, group: Group, notify: () => Promise<boolean>): Promise<boolean> {
    const escalating = this.#adopt(group)
    const own = notify()
    if (escalating === undefined) return own
    return Promise.all([own, escalating.flushed(notification, own)]).then((results) => results.every(Boolean))
  }

  /** See `EscalatingGroup.escalationStateOf`. */
  escalationStateOf(notification: Notification): EscalationState | undefined {
    const { path, routeId } = notification
    if (!this.#hasSteps) return undefined
    const group = this.#options
      .current()
      .dispatcher.groupsWithKey(path.group)
      .find(({ route }) => route.id === routeId)
    return group && this.viewOf(group)?.escalationStateOf(notification)
  }

  /**
   * Returns the steps that `escalateNow` would notify for an alert: in each of its groups, the next step and those that
   * become due with it.
   */
  stepsOnRequest(alert: Alert): readonly Step[] {
    const tried = this.#triedSteps(alert)
    return this.#groupsWith(alert.labels).flatMap((group) => this.viewOf(group)?.offerFor(alert, tried)?.due ?? [])
  }

  /**
   * Pages the next step of each group of these alerts. The later steps are brought forward by the same amount of time.
   * Removes the acknowledgements of the escalated alerts, because a person who asks for help is no longer handling
   * them. Unlike another removal, this does not page the route's receiver again. Returns one request for each group
   * that had a step left.
   */
  async escalateNow(alerts: readonly Alert[], requester: Requester): Promise<readonly StepRequest[]> {
    const { currentState, acknowledgements, scheduler } = this.#options
    await currentState.prepare(alerts)
    const budget = scheduler.startJob()
    const requests = new Map<EscalatingGroup, StepRequest>()
    const removals: Promise<unknown>[] = []
    for (const alert of alerts) {
      for (const escalating of this.#groupsWith(alert.labels).flatMap((group) => this.#adopt(group) ?? [])) {
        const offer = escalating.offerFor(alert, this.#triedSteps(alert))
        if (offer === undefined) continue
        const known: StepRequest = requests.get(escalating) ?? { ...offer, fingerprints: [] }
        known.fingerprints.push(...offer.fingerprints)
        // The alerts of a group may have different next steps. Request the step with the longest `after`; the earlier
        // steps become due with it.
        const { step } = offer.step.after > known.step.after ? offer : known
        requests.set(escalating, { ...known, step, due: unionOfSteps(known.due, offer.due) })
      }
      if (budget.isExhausted) await budget.yield()
    }
    for (const fingerprint of requests.values().flatMap(({ fingerprints }) => fingerprints)) {
      removals.push(acknowledgements.passOn(fingerprint, requester.author))
      if (budget.isExhausted) await budget.yield()
    }
    await Promise.all([
      ...removals,
      ...Array.from(requests, ([escalating, request]) => escalating.escalateNow(request, requester)),
    ])
    return [...requests.values()]
  }

  stopped(group: Group): void {
    const known = this.#groups.get(group)
    if (known === undefined) return
    known.stop()
    this.#groups.delete(group)
    if (this.#byId.get(known.waits.id) === known) this.#byId.delete(known.waits.id)
    if (this.#groups.size === 0) this.#watch.stop()
  }

  /**
   * In a cluster: the receivers of all steps. Another instance may still notify them until it has reloaded its
   * configuration too.
   */
  receiversOfSteps(): readonly string[] {
    const { isAlone, current } = this.#options
    if (!this.#hasSteps || isAlone()) return []
    return [...walkRoutes(current().config.route)].flatMap(({ escalate }) => escalate.map(({ receiver }) => receiver))
  }

  /** Yields each alert whose escalation has begun, once for each of its routes. */
  *alerts(): Generator<EscalatingAlert & ComingSteps> {
    for (const each of this.#groups.values()) {
      for (const alert of each.group.alerts) {
        const state = each.forecastOf(alert)
        if (state !== undefined) yield state
      }
    }
  }

  /**
   * Returns the escalation of a group, if one is being tracked. Tracking of a group with steps begins at its first
   * flush at the latest.
   */
  of(group: Group): EscalatingGroup | undefined {
    return this.#groups.get(group)
  }

  /** Returns the tracked escalations of the groups to which an alert with these labels belongs. */
  groupsOf(labels: LabelSet): readonly EscalatingGroup[] {
    return this.#groupsWith(labels).flatMap((group) => this.#groups.get(group) ?? [])
  }

  /** Whether an alert is unanswered, and has reached a step of `route` that notifies `receiver`. */
  isDue(alert: Alert, route: Route, receiver: string): boolean {
    const escalating = this.groupsOf(alert.labels).find(({ group }) => group.route === route)
    const progress = escalating?.waits.progressOf(escalating.group.get(alert.labels.fingerprint) ?? alert)
    const { rotas, clock } = this.#options
    const isReached = escalating?.steps.some(
      (step) => rotas.leadsTo(step.receiver, receiver, clock.now()) && isDueAt(progress, step.id),
    )
    return isReached === true && !this.#options.acknowledgements.find(alert.labels.fingerprint)
  }

  /** Returns the receivers that steps have paged for an alert. */
  pagedReceivers(labels: LabelSet): readonly string[] {
    const alert = this.#options.alerts.find(labels.fingerprint)
    return alert === undefined
      ? []
      : this.groupsOf(labels).flatMap((group) => group.pagedSteps(alert).map(({ receiver }) => receiver))
  }

  /** Deletes the records that no group needs. Must not be called while this instance catches up with its cluster. */
  gc(): Promise<void> {
    const { records, queue, current, clock } = this.#sources
    const { alerts, isAlone } = this.#options
    const fires = (alert: Alert | undefined): boolean => alert !== undefined && !isResolvedAt(alert, clock.now())
    return queue.add(
      records.gc(
        () => current().dispatcher.groups(),
        // In a cluster, the record of a firing alert is kept even without a group here, because another instance may
        // have that group.
        (id, fingerprint) =>
          this.#byId.get(id)?.group.has(fingerprint) || (!isAlone() && fires(alerts.find(fingerprint))),
      ),
    )
  }

  /** Whether a group escalates whose records have this id. */
  hasGroup(id: string): boolean {
    return this.#byId.has(id)
  }

  /**
   * Returns the ids of the steps that an alert has reached on routes where its escalation has stopped, such as the
   * previous shift of a rota. Returns none if the alert escalates on only one route.
   */
  #triedSteps(alert: Alert): readonly string[] {
    const states = this.groupsOf(alert.labels).map((each) => each.stateOf(alert))
    return states.length < 2
      ? []
      : states.flatMap((state) => (state && state.since === undefined ? state.reached.map(({ id }) => id) : []))
  }

  #groupsWith(labels: LabelSet): readonly Group[] {
    if (!this.#hasSteps && this.#groups.size === 0) return []
    return this.#options.current().dispatcher.groupsOf(labels)
  }

  /**
   * Returns the tracked escalation of a group, or else a new one that is not tracked. Undefined if the group has
   * neither steps nor a wait.
   */
  viewOf(group: Group): EscalatingGroup | undefined {
    const { records } = this.#sources
    const hasSteps = group.route.escalate.length > 0
    // A group whose steps a reload has removed is still watched while it has a wait, because the next reload may bring
    // the steps back.
    const isWatched = hasSteps || (records.hasWaits && records.wait(recordId(group)) !== undefined)
    return this.#groups.get(group) ?? (isWatched ? new EscalatingGroup(group, this.#sources) : undefined)
  }

  #adopt(group: Group): EscalatingGroup | undefined {
    const adopted = this.viewOf(group)
    if (adopted === undefined || this.#groups.has(group)) return adopted
    this.#groups.set(group, adopted)
    this.#byId.set(adopted.waits.id, adopted)
    this.#watch.start()
    return adopted
  }

  /**
   * Updates the escalations for a new configuration.
   * @param adoptGroups makes the new dispatcher adopt the groups
   */
  regroup(adoptGroups: () => void): void {
    const before = [...this.#groups.values()]
    adoptGroups()
    this.#hasSteps = walkRoutes(this.#options.current().config.route).some(({ escalate }) => escalate.length > 0)
    for (const { waits, group } of [...this.#groups.values()]) if (waits.id !== recordId(group)) this.stopped(group)
    for (const group of this.#options.current().dispatcher.groups()) this.#adopt(group)
    for (const { waits } of before) if (!this.#byId.has(waits.id)) waits.pause()
    this.#wakeAll()
  }

  #wakeAll(): void {
    const now = this.#options.clock.now()
    for (const each of this.#groups.values()) each.wake(now)
  }

  #wakeGroupsOf(fingerprint: Fingerprint): void {
    const { alerts, clock } = this.#options
    const alert = alerts.find(fingerprint)
    for (const each of alert === undefined ? [] : this.groupsOf(alert.labels)) each.wake(clock.now())
  }
}
