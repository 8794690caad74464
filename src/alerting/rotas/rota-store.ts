// The rotas of the configuration together with the overrides, which are records that all instances of a cluster share.
// Everything that needs to know who is on call asks here.

import { randomUUID } from 'node:crypto'
import * as v from 'valibot'
import type { EventBus } from '../../model/events/event-bus.ts'
import {
  appliedOverrides,
  changesRota,
  dutyAt,
  isDuring,
  isSuperseded,
  membersOf,
  type Override,
  overridesOf,
  type Period,
  periodAt,
  type Rota,
  type Shift,
  shiftsFrom,
  withoutDeleted,
} from '../../model/rota.ts'
import { type Duration, day, type Instant, second } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { RecordCollection, RecordWrite } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { decoderOf, storedInstant } from '../../platform/records/stored-fields.ts'
import { findCircle, findMismatch, type Mismatch } from './override-rules.ts'

/** How long an override is kept after its end, so that a team can look up who was on call in the last year. */
const retention: Duration = 400 * day
/** Finding who is on call takes time for each override. */
const maxOverrides = 500
/** Forecasts ask about the next few shifts, and flushes about the present one. */
const maxCachedDuties = 8
/** Revisions count seconds from here, because a calendar has only 31 bits for them. */
const firstRevisionAt: Instant = Date.UTC(2026, 0)

export type OverrideInput = Omit<Override, 'id' | 'createdAt' | 'madeFor'>

/** An override as it is stored. The names of the fields must not change. */
interface StoredOverride extends Override {
  /**
   * Present once someone has removed the override, and '' if that person is not known. `endsAt` is then the time of the
   * removal, or `startsAt`.
   */
  readonly removedBy?: string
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

export class RotaStore {
  readonly #options: RotaStoreOptions
  readonly #records: RecordCollection<StoredOverride>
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
  /** The ids of the overrides whose last write is under way, or has failed. */
  readonly #unwritten = new Set<string>()
  #revision = 0

  constructor(options: RotaStoreOptions) {
    this.#options = options
    this.#records = options.records.collection({ name: 'overrides', decode })
    this.#records.subscribe(({ value: override, previous }) => {
      this.#views.clear()
      this.#revise()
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
  configure(rotas: ReadonlyMap<string, Rota>): void {
    const now = this.#options.clock.now()
    const before = new Map(this.#rotas.keys().map((name) => [name, this.resolve(name, now)]))
    if (describe(rotas) !== describe(this.#rotas)) this.#revise()
    this.#rotas = rotas
    this.#staffed = new Map(Array.from(rotas, ([name, rota]) => [name, withoutDeleted(rota)]))
    this.#members = new Set(this.#staffed.values().flatMap(membersOf))
    this.#mismatches = new WeakMap()
    this.#views.clear()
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

  /** Returns how many overrides that were to begin with a member's shift have been removed. */
  cancellations(shift: Shift): number {
    const removed = this.#records.values().filter(({ removedBy }) => removedBy !== undefined)
    return removed.filter(({ receiver, startsAt }) => receiver === shift.receiver && startsAt === shift.startsAt).length
  }

  /**
   * Yields the shifts of a rota from a time on, which may have no end. Yields nothing for another receiver. The
   * shifts of an ended rotation may be those of deleted receivers.
   * @param assumed an override that counts as if it had just been added
   */
  *shifts(name: string, from: Instant, assumed?: Pick<Override, 'receiver' | 'by' | keyof Period>): Generator<Shift> {
    const view = this.#viewOf(name)
    if (view === undefined) return
    const added = assumed && { ...assumed, id: '', createdBy: '', createdAt: Number.MAX_SAFE_INTEGER }
    const { rota } = view.written
    const overrides = added ? overridesOf(rota, [...this.#inForce(), added]) : view.written.overrides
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
      .map((override) => ({ ...override, problem: this.#mismatchOf(override)?.problem }))
  }

  /**
   * Returns the names of the rotas in which an override puts someone else on call. There are none if its member has no
   * shift in that time.
   */
  rotasChangedBy(override: Override): readonly string[] {
    const near = this.#inForceDuring(override).filter(({ id }) => id !== override.id)
    return Array.from(this.#rotas).flatMap(([name, rota]) => (changesRota(override, rota, near) ? name : []))
  }

  /** Whether an override will have no further effect, because later ones give its time to others. */
  isSuperseded(override: Override): boolean {
    return isSuperseded(override, this.#inForceDuring(override), this.#options.clock.now())
  }

  /**
   * Adds an override, or returns why that is not possible. A start in the past counts as now. Adds nothing if `by`
   * already replaces the member for the whole period.
   */
  addOverride(input: OverrideInput): { readonly refusal: string } | AddedOverride {
    const now = this.#options.clock.now()
    const others = this.overrides()
    // Of two overrides of one member, the later one must count, even within a millisecond.
    const createdAt = Math.max(now, ...others.map((other) => other.createdAt + 1))
    const override = { ...input, startsAt: Math.max(input.startsAt, now), id: randomUUID(), createdAt }
    const mistake =
      findMismatch(override, this.#staffed)?.problem ??
      (override.endsAt <= override.startsAt ? 'an override must end after its start, and in the future' : undefined)
    if (mistake !== undefined) return { refusal: mistake }
    const near = this.#inForceDuring(override)
    const applied = appliedOverrides(override, near)
    if (applied.every((each): each is Override => each?.by === override.by) && applied[0] !== undefined)
      return { override: applied[0], written: this.#ensureWritten(applied), isKept: true }
    const refusal =
      (others.length >= maxOverrides ? `there are ${maxOverrides} overrides already: remove some` : undefined) ??
      findCircle(override, near)
    if (refusal !== undefined) return { refusal }
    return { override, written: this.#write({ ...override, madeFor: this.rotasChangedBy(override) }), isKept: false }
  }

  /** Ends an override now. Returns undefined if there is no such override, or if it has ended. */
  removeOverride(id: string, author = ''): RecordWrite | undefined {
    const override = this.#records.get(id)
    const now = this.#options.clock.now()
    if (override === undefined || override.endsAt <= now || override.removedBy !== undefined) return undefined
    return this.#write({ ...override, endsAt: Math.max(now, override.startsAt), removedBy: author })
  }

  #revise(): void {
    this.#revision = Math.max(this.#revision + 1, Math.floor((this.#options.clock.now() - firstRevisionAt) / second))
  }

  async #write(override: StoredOverride): RecordWrite {
    this.#unwritten.add(override.id)
    const error = await this.#records.set(override.id, override, { expiresAt: override.endsAt + retention })
    if (error === undefined) this.#unwritten.delete(override.id)
    return error
  }

  /** A request that is repeated while the disk fails must not be confirmed, so what it relies on is written again. */
  async #ensureWritten(overrides: readonly Override[]): RecordWrite {
    const ids = new Set(overrides.map(({ id }) => id)).intersection(this.#unwritten)
    const stored = [...ids].flatMap((id) => this.#records.get(id) ?? [])
    return (await Promise.all(stored.map((each) => this.#write(each)))).find(Boolean)
  }

  #viewOf(name: string): RotaView | undefined {
    const rota = this.#rotas.get(name)
    if (rota === undefined || this.#views.has(name)) return this.#views.get(name)
    const overrides = overridesOf(rota, this.#inForce())
    const view = {
      rota: this.#staffed.get(name) as Rota, // It has the same keys.
      overrides: overrides.filter(({ by }) => this.#members.has(by)),
      written: { rota, overrides },
      replacements: [...new Set(overrides.map(({ by }) => by))],
      duties: [],
    }
    this.#views.set(name, view)
    return view
  }

  /** Returns the overrides for as long as the configuration allows them, including those that have ended. */
  #inForce(): readonly Override[] {
    return this.#records.values().flatMap((override) => {
      const endsAt = this.#mismatchOf(override)?.from ?? override.endsAt
      return override.startsAt < endsAt ? { ...override, endsAt } : []
    })
  }

  #inForceDuring(period: Period): readonly Override[] {
    return this.#inForce().filter(({ startsAt, endsAt }) => startsAt < period.endsAt && period.startsAt < endsAt)
  }

  #mismatchOf(override: Override): Mismatch | undefined {
    if (!this.#mismatches.has(override)) this.#mismatches.set(override, findMismatch(override, this.#rotas))
    return this.#mismatches.get(override)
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

const decode: (json: unknown) => StoredOverride | undefined = decoderOf(
  v.looseObject({
    ...v.entriesFromList(['id', 'receiver', 'by', 'createdBy'], v.string()),
    ...v.entriesFromList(['comment', 'removedBy'], v.exactOptional(v.string())),
    ...v.entriesFromList(['startsAt', 'endsAt', 'createdAt'], storedInstant),
    madeFor: v.exactOptional(v.array(v.string())),
  }),
)
