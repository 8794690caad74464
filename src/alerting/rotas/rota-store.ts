// The rotas of the configuration together with the overrides, which are records that all instances of a cluster share.
// Everything that needs to know who is on call asks here.

import { randomUUID } from 'node:crypto'
import type { EventBus } from '../../model/events/event-bus.ts'
import {
  appliedOverrides,
  type Bounds,
  changesRota,
  coverageOf,
  dutyAt,
  groupByMember,
  isDuring,
  isSuperseded,
  membersFrom,
  membersOf,
  type Override,
  type OverridesByMember,
  overridesOf,
  type Period,
  periodAt,
  type Rota,
  type Shift,
  shiftsFrom,
  withoutDeleted,
} from '../../model/rota.ts'
import { day, type Instant, second } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { RecordWrite } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { OverrideRecords } from './override-records.ts'
import { findCircle, findMismatch, type Mismatch } from './override-rules.ts'
import { formatBounds, keyOf, RotaBounds, type RotaConfig } from './rota-bounds.ts'

/** Finding who is on call takes time for each override. */
const maxOverrides = 500
/** Forecasts ask about the next few shifts, and flushes about the present one. */
const maxCachedDuties = 8
/** Revisions count seconds from here, because a calendar has only 31 bits for them. */
const firstRevisionAt: Instant = Date.UTC(2026, 0)

export type OverrideInput = Omit<Override, 'id' | 'createdAt' | 'madeFor' | 'covered'>

interface Refusal {
  readonly refusal: string
}

interface AddedOverride {
  readonly override: Override
  readonly written: RecordWrite
  /** Whether nothing was added. `override` is then the one that applies at the requested start. */
  readonly isKept: boolean
}

interface RotaStoreOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly records: RecordStore
  /** Whether this instance is the only one of its cluster. */
  readonly isAlone: () => boolean
}

/** A rota with the overrides that can affect it. Neither names a deleted receiver, whatever the clock says. */
interface RotaView {
  readonly rota: Rota
  readonly overrides: readonly Override[]
  /** The same with the deleted receivers, which the past still has. */
  readonly written: Pick<RotaView, 'rota' | 'overrides'>
  readonly replacements: readonly string[]
  /** Recent results of `dutyAt`, each with the period for which it is right. */
  readonly duties: (Period & { readonly duty: Shift })[]
}

interface InForce {
  readonly all: readonly Override[]
  readonly byMember: OverridesByMember
}

export class RotaStore {
  readonly #options: RotaStoreOptions
  readonly #records: OverrideRecords
  /** Undefined before the first configuration. */
  #bounds: RotaBounds | undefined
  #configuredAt: Instant = 0
  #rotas: ReadonlyMap<string, Rota> = new Map()
  /** The same rotas without their deleted members. */
  #staffed: ReadonlyMap<string, Rota> = new Map()
  /** The members of all of these. */
  #members: ReadonlySet<string> = new Set()
  /** For each override that has been looked at: why the configuration does not allow it. */
  #mismatches = new WeakMap<Override, Mismatch | undefined>()
  /** By the names of the rotas. Cleared at each change. */
  readonly #views = new Map<string, RotaView>()
  /** When a reload has last put someone else on call, by rota. */
  readonly #reloadedAt = new Map<string, Instant>()
  /** The result of `#inForce`. Cleared at each change. */
  #allowed: InForce | undefined
  #revision = 0

  constructor(options: RotaStoreOptions) {
    this.#options = options
    this.#records = new OverrideRecords(options.records, (change) => {
      this.#clearCaches()
      this.#revise()
      const { value: override, previous } = change ?? {}
      // An instance that joins a cluster receives the overrides of a whole year, which must not be announced.
      if (override === undefined || override.endsAt < options.clock.now() - day) return
      const { removedBy } = override
      if (previous === undefined) options.bus.emit({ type: 'override changed', change: 'created', override })
      if (removedBy !== undefined && previous?.removedBy === undefined)
        options.bus.emit({ type: 'override changed', change: 'removed', override, author: removedBy || undefined })
    })
  }

  /** The rotas of the configuration, by name. */
  get all(): ReadonlyMap<string, Rota> {
    return this.#rotas
  }

  /**
   * A number that grows with each change of a rota or an override. It follows the clock, so it also grows across
   * restarts and instances.
   */
  get revision(): number {
    return this.#revision
  }

  /** Replaces the rotas with those of a new configuration. */
  configure(config: RotaConfig): void {
    const { rotas } = config
    const now = this.#options.clock.now()
    const before = new Map(this.#rotas.keys().map((name) => [name, this.resolve(name, now)]))
    if (describe(rotas) !== describe(this.#rotas)) this.#revise()
    this.#rotas = rotas
    this.#staffed = new Map(Array.from(rotas, ([name, rota]) => [name, withoutDeleted(rota)]))
    this.#members = new Set(this.#staffed.values().flatMap(membersOf))
    this.#mismatches = new WeakMap()
    this.#bounds = new RotaBounds(config, now)
    this.#configuredAt = now
    this.#clearCaches()
    this.#records.recordScopes(now, ({ bounds }) => this.rotasWithin(bounds))
    for (const [rota, previous] of before) {
      const receiver = this.resolve(rota, now)
      if (receiver === previous) continue
      // The instances of a cluster reload one after the other. Each of them would take its own reload for a new shift,
      // and page again.
      if (this.#options.isAlone()) this.#reloadedAt.set(rota, now)
      if (rotas.has(rota)) this.#options.bus.emit({ type: 'shift reassigned', rota, receiver, previous })
    }
  }

  /** Returns the member of a rota that is on call at a time. Any other receiver stands for itself. */
  resolve(receiver: string, at: Instant): string {
    return this.dutyAt(receiver, at)?.receiver ?? receiver
  }

  /**
   * Whether the notifications for `named` go to `receiver`: both are the same, or `named` is a rota in which `receiver`
   * is on call.
   */
  leadsTo(named: string, receiver: string, at: Instant): boolean {
    return named === receiver || this.resolve(named, at) === receiver
  }

  /**
   * Returns who is on call at a time, and since and until when. That is a receiver that exists, even in the past.
   * Undefined if the receiver is not a rota.
   */
  dutyAt(name: string, at: Instant): Shift | undefined {
    const view = this.#viewOf(name)
    if (view === undefined) return undefined
    const duty = view.duties.find((each) => isDuring(each, at))?.duty ?? computeDuty(view, at)
    const reloadedAt = this.#reloadedAt.get(name)
    return reloadedAt !== undefined && duty.startsAt < reloadedAt && reloadedAt <= at
      ? { ...duty, startsAt: reloadedAt }
      : duty
  }

  /** Returns whoever replaces or has replaced someone in a rota. They may be members of another rota. */
  replacementsIn(name: string): readonly string[] {
    return this.#viewOf(name)?.replacements ?? []
  }

  /** Returns how many overrides that were to begin with a member's shift in a rota have been removed. */
  cancellations(rota: string, shift: Shift): number {
    const removed = this.#records
      .values()
      .filter(({ removedBy, scope }) => removedBy !== undefined && (scope?.includes(rota) ?? true))
    return removed.filter(({ receiver, startsAt }) => receiver === shift.receiver && startsAt === shift.startsAt).length
  }

  /**
   * Yields the shifts of a rota from a time on, which may have no end. Yields nothing for another receiver. The
   * shifts of an ended rotation may be those of deleted receivers.
   * @param assumed an override that counts as if it had just been added
   */
  *shifts(
    name: string,
    from: Instant,
    assumed?: Pick<Override, 'receiver' | 'by' | 'bounds' | keyof Period>,
  ): Generator<Shift> {
    const view = this.#viewOf(name)
    if (view === undefined) return
    const added = assumed && { ...assumed, id: '', createdBy: '', createdAt: Number.MAX_SAFE_INTEGER }
    const { rota } = view.written
    const overrides =
      added && this.#appliesIn(added, name) ? this.#overridesIn(name, rota, added) : view.written.overrides
    const now = this.#options.clock.now()
    const possible = overrides.filter(({ by, endsAt }) => endsAt <= now || this.#members.has(by))
    yield* shiftsFrom(withoutDeleted(rota, now), possible, from)
  }

  /** Returns the next time after `at` at which a slot or an override begins or ends. Infinite if there are no rotas. */
  nextChange(at: Instant): Instant {
    const views = [...this.#rotas.keys()].flatMap((name) => this.#viewOf(name) ?? [])
    return Math.min(...views.map(({ rota, overrides }) => periodAt(rota, overrides, at).endsAt))
  }

  /**
   * Returns the overrides that have not ended, by their starts. `problem` says why the configuration does not let one
   * apply.
   */
  overrides(): readonly (Override & { readonly problem: string | undefined })[] {
    const now = this.#options.clock.now()
    return this.#records
      .values()
      .filter(({ endsAt, removedBy }) => endsAt > now && removedBy === undefined)
      .sort((one, other) => one.startsAt - other.startsAt || one.createdAt - other.createdAt)
      .map((override) => ({ ...override, problem: this.#problemOf(override) }))
  }

  /** Returns the rotas in which an override with these bounds applies. Without bounds, these are all. */
  rotasWithin(bounds: Bounds | undefined): ReadonlySet<string> {
    return (bounds && this.#bounds?.rotasWithin(bounds)) ?? new Set(this.#rotas.keys())
  }

  /** Returns those rotas without their deleted members. */
  staffedWithin(bounds: Bounds | undefined): ReadonlyMap<string, Rota> {
    const names = this.rotasWithin(bounds)
    return new Map(this.#staffed.entries().filter(([name]) => names.has(name)))
  }

  /** Says why a rota is not among `rotasWithin`. */
  whyOutside(rota: string, bounds: Bounds): string | undefined {
    return this.#bounds?.whyOutside(rota, bounds)
  }

  /** Returns the rotas in which an override can still take effect, whoever is on call in them. */
  rotasReachedBy(override: Override): readonly string[] {
    return [...this.#reachOf(override).keys()]
  }

  /**
   * Returns the names of the rotas in which an override puts someone else on call. There are none if its member has no
   * shift in that time.
   */
  rotasChangedBy(override: Override): readonly string[] {
    return this.#changedAmong((name) => this.#appliesIn(override, name), override)
  }

  /** Returns the rotas in which an override would put someone else on call, if they were within its bounds. */
  rotasExcludedFrom(override: Override): readonly string[] {
    return override.bounds ? this.#changedAmong((name) => !this.#appliesIn(override, name), override) : []
  }

  /** Returns the rotas in which an override has no further effect, because later ones give its time to others. */
  rotasSuperseding(override: Override): readonly string[] {
    const now = this.#options.clock.now()
    return Array.from(this.#reachOf(override)).flatMap(([name, others]) =>
      isSuperseded(override, [...others, override], now) ? name : [],
    )
  }

  /**
   * Adds an override, or returns why that is not possible. A start in the past counts as now. Adds nothing if
   * overrides with the same bounds already let `by` replace the member for the whole period.
   */
  addOverride(input: OverrideInput): Refusal | AddedOverride {
    const now = this.#options.clock.now()
    const others = this.overrides()
    // Of two overrides of one member, the later one must count, even within a millisecond.
    const createdAt = Math.max(now, ...others.map((other) => other.createdAt + 1))
    const override = { ...input, startsAt: Math.max(input.startsAt, now), id: randomUUID(), createdAt }
    const { by, bounds } = override
    const mismatch = findMismatch(override, this.staffedWithin(bounds))
    if (mismatch !== undefined) return { refusal: mismatch.problem }
    if (override.endsAt <= override.startsAt)
      return { refusal: 'an override must end after its start, and in the future' }
    const nearby = [...this.#reachOf(override).values()]
    const applied = [...new Set(nearby.flatMap((near) => appliedOverrides(override, near)))]
    const isSame = (other: Override | undefined): other is Override =>
      other?.by === by && keyOf(other.bounds) === keyOf(bounds)
    if (applied.every(isSame) && applied[0] !== undefined)
      return { override: applied[0], written: this.#records.ensureWritten(applied), isKept: true }
    // The teams must not be able to use up the overrides of an admin.
    const counted = others.filter((other) => (other.bounds === undefined) === (bounds === undefined))
    const refusal =
      (counted.length >= maxOverrides ? `there are ${maxOverrides} overrides already: remove some` : undefined) ??
      nearby
        .values()
        .map((near) => findCircle(override, near))
        .find(Boolean)
    if (refusal !== undefined) return { refusal }
    const scope = bounds && { scope: [...this.rotasWithin(bounds)] }
    const madeFor = this.rotasChangedBy(override)
    const covered = madeFor.flatMap((rota) => {
      const coverage = coverageOf(this.#rotas.get(rota) as Rota, override) // It has changed that rota.
      return coverage === undefined ? [] : { rota, ...coverage }
    })
    const written = this.#records.write({ ...override, ...scope, madeFor, covered })
    return { override, written, isKept: false }
  }

  /** Returns an override, unless it has ended or was removed. */
  getOverride(id: string): Override | undefined {
    const override = this.#records.get(id)
    return override && override.endsAt > this.#options.clock.now() && override.removedBy === undefined
      ? override
      : undefined
  }

  /** Ends an override now, or cancels one that has not begun. */
  removeOverride(override: Override, author = ''): RecordWrite {
    const endsAt = Math.max(this.#options.clock.now(), override.startsAt)
    return this.#records.write({ ...override, endsAt, removedBy: author })
  }

  #problemOf(override: Override): string | undefined {
    const { bounds, madeFor = [] } = override
    const problem = this.#mismatchOf(override)?.problem
    if (problem !== undefined || bounds === undefined) return problem
    const lost = madeFor.find((name) => this.#rotas.has(name) && !this.#appliesIn(override, name))
    if (lost === undefined || madeFor.some((name) => this.#appliesIn(override, name))) return undefined
    if (this.rotasChangedBy(override).length > 0) return undefined
    return `it applies only in rotas within ${formatBounds(bounds)}, but ${this.whyOutside(lost, bounds)}`
  }

  #appliesIn({ bounds }: Override, rota: string): boolean {
    return bounds === undefined || this.rotasWithin(bounds).has(rota)
  }

  #changedAmong(isWanted: (rota: string) => boolean, override: Override): readonly string[] {
    return this.#rotasNear(override)
      .filter(({ name, rota, others }) => isWanted(name) && changesRota(override, rota, others))
      .map(({ name }) => name)
  }

  /**
   * Returns the rotas in which an override can still take effect, because its member is in them or replaces someone
   * who is. Each comes with the other overrides that apply there in that time.
   */
  #reachOf(override: Override): ReadonlyMap<string, readonly Override[]> {
    const left = { ...override, startsAt: Math.max(override.startsAt, this.#options.clock.now()) }
    const reached = this.#rotasNear(left).filter(
      ({ name, rota, others }) =>
        this.#appliesIn(override, name) &&
        overridesOf(membersFrom(rota, left.startsAt), groupByMember([...others, left])).includes(left),
    )
    return new Map(reached.map(({ name, others }) => [name, others]))
  }

  /**
   * Returns the few rotas that an override may concern, whatever its bounds are. Each comes with the other overrides
   * that apply there during it.
   */
  #rotasNear(override: Override): readonly { name: string; rota: Rota; others: readonly Override[] }[] {
    const { id, startsAt, endsAt } = override
    const near = this.#inForce().all.filter(
      (each) => each.startsAt < endsAt && startsAt < each.endsAt && each.id !== id,
    )
    const byReplacement = Map.groupBy(near, ({ by }) => by)
    const replaced = new Set([override.receiver])
    // The loop also visits the members that it adds.
    for (const member of replaced) for (const { receiver } of byReplacement.get(member) ?? []) replaced.add(receiver)
    return Array.from(this.#rotas)
      .filter(([, { rotations }]) => rotations.some(({ receivers }) => receivers.some((each) => replaced.has(each))))
      .map(([name, rota]) => ({ name, rota, others: near.filter((other) => this.#appliesIn(other, name)) }))
  }

  #clearCaches(): void {
    this.#views.clear()
    this.#allowed = undefined
  }

  #revise(): void {
    this.#revision = Math.max(this.#revision + 1, Math.floor((this.#options.clock.now() - firstRevisionAt) / second))
  }

  #viewOf(name: string): RotaView | undefined {
    const rota = this.#rotas.get(name)
    if (rota === undefined || this.#views.has(name)) return this.#views.get(name)
    const overrides = this.#overridesIn(name, rota)
    const view = {
      rota: this.#staffed.get(name) as Rota, // It has the same keys.
      // If the clock is set back, what a past configuration allowed must not decide who is paged.
      overrides: overrides.filter((each) => this.#members.has(each.by) && this.#appliesIn(each, name)),
      written: { rota, overrides },
      replacements: [...new Set(overrides.map(({ by }) => by))],
      duties: [],
    }
    this.#views.set(name, view)
    return view
  }

  /** Returns the overrides that can affect a rota, each for as long as the rota is or was within its bounds. */
  #overridesIn(name: string, rota: Rota, added?: Override): readonly Override[] {
    const members = membersOf(rota)
    const { all, byMember } = this.#inForce()
    const candidates = overridesOf(members, added ? groupByMember([...all, added]) : byMember)
    const parts = candidates.flatMap((each) =>
      each.bounds && each !== added ? this.#partsWithinBounds(each, name) : each,
    )
    return overridesOf(members, groupByMember(parts))
  }

  /** People are paid by their past hours, so a reload decides only about the time after it. */
  #partsWithinBounds(override: Override, rota: string): readonly Override[] {
    const isWithin = this.#appliesIn(override, rota)
    return this.#records.scopesOf(override).flatMap(({ scope, ...period }) => {
      const isPast = period.endsAt <= this.#configuredAt
      const mayBeRenamed = scope.some((name) => !this.#rotas.has(name))
      const applies = isPast ? scope.includes(rota) || (isWithin && mayBeRenamed) : isWithin
      return applies ? { ...override, ...period } : []
    })
  }

  /** Returns the overrides for as long as the rotations allow them, including those that have ended. */
  #inForce(): InForce {
    if (this.#allowed !== undefined) return this.#allowed
    const all = this.#records.values().flatMap((override) => {
      const endsAt = this.#mismatchOf(override)?.from ?? override.endsAt
      return override.startsAt < endsAt ? { ...override, endsAt } : []
    })
    this.#allowed = { all, byMember: groupByMember(all) }
    return this.#allowed
  }

  #mismatchOf(override: Override): Mismatch | undefined {
    return this.#mismatches.getOrInsertComputed(override, () => findMismatch(override, this.#rotas))
  }
}

function describe(rotas: ReadonlyMap<string, Rota>): string {
  return JSON.stringify(Array.from(rotas, ([name, rota]) => [name, rota.location.name, rota.rotations, rota.position]))
}

/** Finds the duty at a time, and caches it. */
function computeDuty({ rota, overrides, duties }: RotaView, at: Instant): Shift {
  const duty = dutyAt(rota, overrides, at)
  // An infinite time only means that no change was in sight at `at`.
  const isBounded = Number.isFinite(duty.startsAt) && Number.isFinite(duty.endsAt)
  const { startsAt, endsAt } = isBounded ? duty : periodAt(rota, overrides, at)
  duties.unshift({ startsAt, endsAt, duty })
  duties.splice(maxCachedDuties)
  return duty
}
