// Remembers which alerts Tocsin refuses, and since when. Nothing here grows with the number of refused alerts.

import { LruMap } from 'toad-cache'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { alertNameLabel, type LabelSet } from '../../model/labels/label-set.ts'
import { anyName, type RefusalCause, type RefusalPeriod, refusalGap, shortName } from '../../model/refusal-period.ts'
import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import { groupingKeyFor, type Route } from '../routing/route.ts'

/** Further names count as `anyName`. */
const maxNames = 50

/** How often a period that goes on is announced again. */
const announcementInterval: Duration = 10 * second

/** The alerts of one evaluation arrive within this time. */
const evaluationSpan: Duration = 5 * second

interface OpenPeriod extends RefusalPeriod {
  until: Instant
  announcedAt: Instant
  /** Whether there has been room since, so that the next refusal begins a new period. */
  isOver?: boolean
}

export class Refusals {
  /** How many alerts were refused for lack of memory since the start, including resends. */
  count = 0
  /**
   * The names of which this replica may lack alerts that others have. Unlike a period, this lasts while memory is
   * short, because a client need not resend its alerts.
   */
  readonly incompleteNames = new Set<string>()
  /** Whether other replicas or the last run have had some of these alerts. */
  #lacksCopies = false
  readonly #bus: EventBus
  readonly #periods: Readonly<Record<RefusalCause, Map<string, OpenPeriod>>> = {
    memory: new Map(),
    'per-alertname-limit': new Map(),
  }
  /** By route and group: a refused alert that receivers may know from another replica, or from before the start. */
  readonly #missing = new LruMap<Alert>(200)
  /** By name: when the latest end was received that is not stored. */
  readonly #forgottenEnds = new LruMap<Instant>(maxNames)

  constructor(bus: EventBus) {
    this.#bus = bus
  }

  /** Call this for each refused alert. `alertname` may be `anyName`. */
  add(example: Alert, cause: RefusalCause, alertname: string, now: Instant): void {
    const periods = this.#periods[cause]
    if (!periods.has(alertname)) this.#endPeriods(now)
    const name = periods.has(alertname) || periods.size < maxNames ? alertname : anyName
    const known = periods.get(name)
    const period: OpenPeriod =
      known && !known.isOver && now - known.until <= refusalGap
        ? known
        : { cause, name, example: example.labels, since: now, until: now, announcedAt: 0 }
    periods.set(name, period)
    period.until = now
    if (cause === 'memory') {
      this.count++
      this.incompleteNames.add(this.incompleteNames.size < maxNames || this.incompleteNames.has(name) ? name : anyName)
    }
    if (now - period.announcedAt < announcementInterval) return
    period.announcedAt = now
    this.#bus.emit({ type: 'alerts refused', period })
  }

  /** Call this when a copy from another replica or from the disk was refused. */
  noteRefusedCopy(): void {
    this.#lacksCopies = true
  }

  /** Whether an alert that the store does not have may be firing, although a digest or a record mentions it. */
  mayLack(labels: LabelSet): boolean {
    const names = this.incompleteNames
    return this.#lacksCopies && (names.has(anyName) || names.has(labels.get(alertNameLabel)))
  }

  /** Call this when there is room again. */
  assumeComplete(): void {
    this.incompleteNames.clear()
    this.#lacksCopies = false
    for (const period of this.#periods.memory.values()) period.isOver = true
  }

  /** Returns the periods that have not ended. */
  periods(now: Instant): readonly RefusalPeriod[] {
    this.#endPeriods(now)
    return Object.values(this.#periods).flatMap((periods) => [...periods.values()])
  }

  /**
   * Notes that a group lacks a firing alert.
   * @param isKnownElsewhere false if the alert only replaces one that was
   */
  noteMissing(alert: Alert, route: Route, isKnownElsewhere: boolean): void {
    const key = keyOf(route, alert.labels)
    if (isKnownElsewhere || this.#missing.get(key) !== undefined) this.#missing.set(key, alert)
  }

  /** Call this when an alert that the store does not have has resolved. */
  noteEnd({ labels }: Alert, route: Route): void {
    const key = keyOf(route, labels)
    if (this.#missing.get(key)?.labels.fingerprint === labels.fingerprint) this.#missing.delete(key)
  }

  /** Call this when a resolved alert is left out or deleted for lack of room. */
  forgetEnd({ labels, updatedAt }: Alert): void {
    const name = shortName(labels.get(alertNameLabel))
    this.#forgottenEnds.set(name, Math.max(updatedAt.at, this.#forgottenEnds.get(name) ?? 0))
  }

  /**
   * Whether the copy of an unknown alert may have ended without a trace. `PathErrors` for /7 is in Redis as firing
   * since 10:00, and no replica has room for its end at 10:01. At 10:02 there is room again, but it must not be paged.
   */
  mayHaveEnded({ labels, updatedAt }: Alert): boolean {
    return updatedAt.at + evaluationSpan < (this.#forgottenEnds.get(shortName(labels.get(alertNameLabel))) ?? 0)
  }

  get hasMissing(): boolean {
    return this.#missing.size > 0
  }

  /** Returns an alert that a group lacks and that still fires, and forgets it. */
  takeMissing(route: Route, groupLabels: LabelSet, now: Instant): Alert | undefined {
    const key = keyOf(route, groupLabels)
    const alert = this.#missing.get(key)
    this.#missing.delete(key)
    return alert && !isResolvedAt(alert, now) ? alert : undefined
  }

  #endPeriods(now: Instant): void {
    for (const periods of Object.values(this.#periods))
      for (const [name, { until }] of periods) if (now - until > refusalGap) periods.delete(name)
  }
}

function keyOf(route: Route, labels: LabelSet): string {
  return `${route.id} ${groupingKeyFor(route, labels)}`
}
