// Keeps count of the memory that the stores have taken on, and decides what else they may take. It counts estimates
// (costs.ts) instead of measuring the process, because most of an alert's memory is needed only later, at its flush.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { conditions, outsideConditions } from '../../model/conditions.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { missingHeartbeatName } from '../../model/heartbeat.ts'
import { isHeartbeatName } from '../../model/heartbeat-name.ts'
import { alertNameLabel, type LabelSet } from '../../model/labels/label-set.ts'
import { type Matcher, matchAll } from '../../model/matchers/matcher.ts'
import { MatcherIndex } from '../../model/matchers/matcher-index.ts'
import { anyName, refusalGap } from '../../model/refusal-period.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { RecordRow } from '../../platform/records/record-row.ts'
import type { RecordMeter } from '../../platform/records/record-store.ts'
import type { RowMeter } from '../../platform/storage/storage.ts'
import { type AlertMeter, endRetention } from '../alerts/alert-store.ts'
import type { UpdateContext } from '../alerts/plan-update.ts'
import type { Config } from '../config/config.ts'
import type { NamedTimer } from '../dispatch/group-timers.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import type { LogMeter } from '../notification-log/notification-log.ts'
import type { Route } from '../routing/route.ts'
import type { SilenceMeter } from '../silences/silence-limits.ts'
import { excessOf, hasRoomToEnter, isSmall, levels, type Usage } from './admission.ts'
import { AlertTally, hasSameText, type Kind, minFloodSize, type Quote } from './alert-tally.ts'
import { logEntryCost, recordCost, silenceCost, timerCost } from './costs.ts'
import { isDerived } from './derived-records.ts'
import { Refusals } from './refusals.ts'

/** Another replica's entry of this age may be about an alert that has not arrived here yet. */
const freshEntryAge: Duration = minute

/** What the capacity asks of the running server. */
export interface CapacityClient {
  /** Whether a receiver was last told that an alert fires. */
  isListed(labels: LabelSet): boolean
  needsEntry(entry: LogEntry): boolean
  needsRecord(row: RecordRow): boolean
  /** Called whenever something is added from `levels.reclaim` on. */
  onShortage(): void
}

export interface CapacityOptions {
  readonly clock: Clock
  readonly bus: EventBus
  /** How many bytes the stores may take on. */
  readonly bytes: number
}

/** `stored` is an alert that the start reads from disk. */
type Origin = UpdateContext['from'] | 'stored'

export class Capacity implements Usage {
  readonly capacity: number
  readonly refusals: Refusals
  readonly #clock: Clock
  /** Undefined before the first configuration is in force. */
  #client: CapacityClient | undefined
  #tally = new AlertTally()
  /** For the configuration that is being loaded. */
  #next: AlertTally | undefined
  #config: Pick<Config, 'heartbeats' | 'inhibitRules'> | undefined
  #isSource: ((labels: LabelSet) => boolean) | undefined
  #isHeartbeat: ((labels: LabelSet) => boolean) | undefined
  /** The cost of what people and scripts have entered: silences, acknowledgements, schedules and overrides. */
  #entered = 0
  /** The cost of the timers, log entries and records that Tocsin has made. */
  #derived = 0
  #hasStopped = false
  #shortAt: Instant = Number.NEGATIVE_INFINITY
  #lastRefusal = { at: Number.NEGATIVE_INFINITY, used: 0 }
  #invited: Alert | undefined

  constructor({ clock, bus, bytes }: CapacityOptions) {
    this.capacity = bytes
    this.#clock = clock
    this.refusals = new Refusals(bus)
  }

  /** In bytes. */
  get used(): number {
    return this.#usedWith(this.#tally)
  }

  /** The share of the capacity that is in use. */
  get share(): number {
    return this.used / this.capacity
  }

  /** Whether the stores have stopped reading their rows at the start, because these would not fit. */
  get hasStopped(): boolean {
    return this.#hasStopped
  }

  get tally(): Pick<AlertTally, 'kindOf' | 'largeKinds' | 'busiestReceivers'> {
    return this.#tally
  }

  /** Returns the routes of a counted alert, in the configuration that is in force or the one that is being loaded. */
  routesOf(root: Route, labels: LabelSet): readonly Route[] | undefined {
    return this.#tally.routesOf(root, labels) ?? this.#next?.routesOf(root, labels)
  }

  /** Whether alerts were refused lately, and not much room has become free since. */
  get isRefusing(): boolean {
    const { at, used } = this.#lastRefusal
    return this.#clock.now() - at <= refusalGap && this.used > used - this.capacity / 20
  }

  /** Whether memory is getting short and an alert belongs to a large kind, or small kinds are filling the reserve. */
  isFlood(alert: Alert | undefined): boolean {
    const { share } = this
    const kind = alert && share >= levels.selective ? this.#tally.kindOf(alert.labels) : undefined
    return kind !== undefined && (share > levels.largeKinds || !isSmall(kind, this.capacity))
  }

  /**
   * Whether the end of an alert may be recorded for replicas that are away. When a flood resolves, these records would
   * add a fifth to its memory, just before its largest message.
   */
  hasRoomForEnd(alert: Alert | undefined): boolean {
    return this.share < levels.crowded || !this.isFlood(alert)
  }

  readonly alerts: AlertMeter = {
    mustStop: () => this.#mustStop(),
    admit: (alert, stored, { from, now }) => this.admit(alert, stored, from, now),
    limited: (alert, now) => this.refusals.add(alert, 'per-alertname-limit', alert.labels.get(alertNameLabel), now),
    count: (alert, previous) => {
      this.#tally.count(alert, previous)
      this.#next?.count(alert, previous)
    },
  }

  readonly timers: RowMeter<NamedTimer> = this.#derivedMeter(timerCost)

  readonly log: LogMeter = {
    ...this.#derivedMeter(logEntryCost),
    admits: (entry) =>
      this.#takesAnyRow() ||
      (this.share < levels.crowded && entry.at > this.#clock.now() - freshEntryAge) ||
      this.#client?.needsEntry(entry) === true,
  }

  readonly records: RecordMeter = {
    isDerived,
    mustStop: () => this.#mustStop(),
    admits: (row) => !isDerived(row) || this.#takesAnyRow() || this.#client?.needsRecord(row) === true,
    count: (row, previous) => {
      this.#countRecord(row, 1)
      this.#countRecord(previous, -1)
    },
  }

  readonly silences: SilenceMeter = {
    count: (silence, previous) => {
      this.#entered += (silence ? silenceCost(silence) : 0) - (previous ? silenceCost(previous) : 0)
    },
    refuses: (silence, previous, countOfAuthor) =>
      this.refusesToEnter(silenceCost(silence) - (previous ? silenceCost(previous) : 0), countOfAuthor),
  }

  /**
   * Returns what to store of a received alert, or undefined if there is no room for it. A stored alert always gets its
   * update, if necessary with the annotations that it had.
   */
  admit(alert: Alert, stored: Alert | undefined, from: Origin, now: Instant): Alert | undefined {
    if (stored !== undefined && hasSameText(alert, stored)) return alert
    const quote = this.#tally.quote(alert, stored)
    if (this.used + quote.bytes > levels.reclaim * this.capacity) this.#noteShortage(now)
    if (stored !== undefined) {
      const { annotations, generatorURL } = stored
      return quote.bytes <= 0 || this.#fits(quote) ? alert : { ...alert, annotations, generatorURL }
    }
    if (isResolvedAt(alert, now) && from !== 'stored') {
      if (this.#admitsEnd(quote, now)) return alert
      this.refusals.forgetEnd(alert)
      return undefined
    }
    if (from === 'other instance' && alert !== this.#invited && this.refusals.mayHaveEnded(alert)) return undefined
    if (this.#fits(quote)) return alert
    const { kind } = quote
    this.#lastRefusal = { at: now, used: this.used }
    this.refusals.add(alert, 'memory', isSmall(kind, this.capacity) ? anyName : kind.name, now)
    if (from !== 'client') this.refusals.noteRefusedCopy()
    if (from !== 'client' || this.refusals.hasMissing)
      for (const route of this.#tally.sharedRoutesOf(quote)) this.refusals.noteMissing(alert, route, from !== 'client')
    return undefined
  }

  /** Accepts this alert whatever the usage. It takes the place of resolved ones. */
  invite(alert: Alert): void {
    this.#invited = alert
  }

  /**
   * Returns why there is no room for something that a person or a script enters, or undefined if there is.
   * @param countOfAuthor see `hasRoomToEnter`. By default, the author counts as one with many
   */
  refusesToEnter(bytes: number, countOfAuthor = (): number => Number.POSITIVE_INFINITY): string | undefined {
    const usage = { capacity: this.capacity, used: this.used + bytes }
    if (bytes <= 0 || hasRoomToEnter(this.#entered + bytes, usage, countOfAuthor)) return undefined
    if (this.#tally.bytes > 2 * this.#entered + this.capacity / 10)
      return 'there is not enough memory: alerts take most of it, see the Status tab. To quiet a flood, create one silence'
    const percent = Math.round((100 * this.#entered) / this.capacity)
    return `there is not enough memory: silences, acknowledgements and schedules take ${percent} % of the capacity, and the rest is needed for alerts. An expired silence counts until --data.retention has passed. Stop the script that creates them, or give Tocsin more memory`
  }

  /**
   * Counts the alerts for a configuration that is being loaded, one in each step. Returns false as soon as they do not
   * fit. A configuration that needs no more room than the present one always fits.
   */
  *prepare(config: Config, alerts: Iterable<Alert>): Generator<void, boolean, void> {
    const next = new AlertTally(config)
    this.#next = next
    for (const alert of alerts) {
      if (next.kindOf(alert.labels) === undefined) next.count(alert, undefined)
      if (this.#usedWith(next) > this.#limitForLoad()) {
        this.abandon()
        return false
      }
      yield
    }
    return true
  }

  /** Call this if the configuration of `prepare` is refused. */
  abandon(): void {
    this.#next = undefined
  }

  /** Counts the alerts again at once, and configures. For a start after `prepare` has failed. */
  restart(config: Config, alerts: Iterable<Alert>): void {
    this.#next = new AlertTally(config)
    for (const alert of alerts) this.#next.count(alert, undefined)
    this.configure(config)
  }

  /** Call this when the configuration of `prepare` takes effect. */
  configure(config: Config): void {
    this.#tally = this.#next ?? this.#tally
    this.#next = undefined
    this.#config = config
    this.#isSource = undefined
    this.#isHeartbeat = undefined
  }

  /** Call this once the groups of a configuration are open. */
  serve(client: CapacityClient): void {
    this.#client = client
    if (this.share > levels.reclaim || this.isRefusing) client.onShortage()
  }

  /** At the start: whether the stores have left rows on disk, or whether a flood has taken the reserve. */
  isOverfull(): boolean {
    const excess = this.#tally.largeKinds
      .values()
      .reduce((sum, { count, bytes }) => sum + bytes * (1 - minFloodSize / count), 0)
    return this.#hasStopped || excess > (levels.largeKinds + levels.sourceBonus) * this.capacity
  }

  #limitForLoad(): number {
    if (this.#config === undefined) return levels.stored * this.capacity
    return Math.max(levels.largeKinds * this.capacity, this.used + this.capacity / 100)
  }

  /** Silences are loaded however many there are, but they must not keep out every alert. */
  #usedWith({ bytes, rows }: AlertTally): number {
    return bytes + Math.min(this.#entered, levels.crowded * this.capacity) + Math.max(0, this.#derived - rows)
  }

  #fits({ alert, kind, bytes }: Quote): boolean {
    const excess = excessOf(kind, bytes, this)
    if (excess <= 0 || alert === this.#invited) return true
    const { labels } = alert
    this.#isSource ??= matchesAny(this.#config?.inhibitRules.map(({ sourceMatchers }) => sourceMatchers))
    if (excess <= levels.sourceBonus && this.#isSource(labels)) return true
    if (this.used + bytes > levels.essential * this.capacity) return false
    return isSmall(kind, this.capacity) && this.#isEssential(kind, labels)
  }

  #isEssential({ name }: Kind, labels: LabelSet): boolean {
    this.#isHeartbeat ??= matchesAny(this.#config?.heartbeats.map(({ matchers }) => matchers))
    const isOwn =
      name === missingHeartbeatName || Object.hasOwn(conditions, name) || Object.hasOwn(outsideConditions, name)
    return isOwn || isHeartbeatName(name) || this.#isHeartbeat(labels)
  }

  /**
   * Prometheus resends the end of each refused alert for 15 minutes. These ends would take the room that the flood has
   * just given up, and no one needs them.
   */
  #admitsEnd(quote: Quote, now: Instant): boolean {
    const { alert, kind, bytes } = quote
    if (this.refusals.hasMissing)
      for (const route of this.#tally.sharedRoutesOf(quote)) this.refusals.noteEnd(alert, route)
    const isRoomy = isSmall(kind, this.capacity) || this.used + bytes <= levels.halfFull * this.capacity
    if (isRoomy && now - this.#shortAt > endRetention + refusalGap) return true
    return this.#fits(quote) && this.#client?.isListed(alert.labels) === true
  }

  /** Call this when a resolved alert has left the store early, so that its resent end and older copies stay out. */
  released(alert: Alert, now: Instant): void {
    this.#shortAt = now
    this.refusals.forgetEnd(alert)
  }

  #noteShortage(now: Instant): void {
    this.#shortAt = now
    this.#client?.onShortage()
  }

  #takesAnyRow(): boolean {
    return this.share < levels.selective
  }

  #mustStop(): boolean {
    this.#hasStopped ||= this.share > levels.stored
    return this.#hasStopped
  }

  #derivedMeter<T>(costOf: (row: T) => number): RowMeter<T> {
    return {
      mustStop: () => this.#mustStop(),
      count: (row, previous) => this.#addDerived((row ? costOf(row) : 0) - (previous ? costOf(previous) : 0)),
    }
  }

  #countRecord(row: RecordRow | undefined, sign: 1 | -1): void {
    if (row === undefined) return
    if (isDerived(row)) this.#addDerived(sign * recordCost(row))
    else this.#entered += sign * recordCost(row)
  }

  #addDerived(bytes: number): void {
    this.#derived += bytes
    if (bytes > 0 && this.share > levels.reclaim) this.#client?.onShortage()
  }
}

function matchesAny(lists: readonly (readonly Matcher[])[] = []): (labels: LabelSet) => boolean {
  const index = new MatcherIndex<readonly Matcher[]>()
  for (const [order, matchers] of [...new Set(lists)].entries()) index.add(matchers, matchers, order)
  return (labels) => index.candidates(labels).some((matchers) => matchAll(matchers, labels))
}
