// Stores the overrides, as records that all instances of a cluster share.

import * as v from 'valibot'
import type { Override, Period } from '../../model/rota.ts'
import { type Duration, day, type Instant } from '../../model/time/instant.ts'
import type { RecordChange, RecordCollection, RecordWrite } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { decoderOf, storedInstant } from '../../platform/records/stored-fields.ts'

/** How long an override is kept after its end, so that a team can look up who was on call in the last year. */
const retention: Duration = 400 * day

/** An override as it is stored. The names of the fields must not change. */
interface StoredOverride extends Override {
  /**
   * Present once someone has removed the override, and '' if that person is not known. `endsAt` is then the time of the
   * removal, or `startsAt`.
   */
  readonly removedBy?: string
  /** With `bounds`: the rotas that were within them when the override was made. */
  readonly scope?: readonly string[]
}

/**
 * From `at` on, these rotas were within the bounds of the override `id`. It is a record of its own, because rewriting
 * the override at a reload could undo its removal on another instance.
 */
interface ScopeChange {
  readonly id: string
  readonly at: Instant
  readonly scope: readonly string[]
}

export class OverrideRecords {
  readonly #unbounded: RecordCollection<StoredOverride>
  /** Release 0.16 does not open this collection. It would ignore the bounds, and apply the overrides in every rota. */
  readonly #bounded: RecordCollection<StoredOverride>
  readonly #scopeChanges: RecordCollection<ScopeChange>
  /** By the ids of the overrides, and sorted by time. Undefined after a change. */
  #changesById: ReadonlyMap<string, readonly ScopeChange[]> | undefined
  /** The ids of the overrides whose last write is under way, or has failed. */
  readonly #unwritten = new Set<string>()

  /** @param onChange called after each change, and with the override if one has changed */
  constructor(records: RecordStore, onChange: (change?: RecordChange<StoredOverride>) => void) {
    this.#unbounded = records.collection({ name: 'overrides', decode: decodeUnbounded })
    this.#bounded = records.collection({ name: 'bounded-overrides', decode: decodeBounded })
    this.#scopeChanges = records.collection({ name: 'override-scopes', decode: decodeScopeChange })
    this.#unbounded.subscribe(onChange)
    this.#bounded.subscribe(onChange)
    this.#scopeChanges.subscribe(() => {
      this.#changesById = undefined
      onChange()
    })
  }

  /** Returns an override, even one that has ended. */
  get(id: string): StoredOverride | undefined {
    return this.#unbounded.get(id) ?? this.#bounded.get(id)
  }

  /** Returns all overrides, including those that have ended. */
  values(): StoredOverride[] {
    return [...this.#unbounded.values(), ...this.#bounded.values()]
  }

  /** Adds or replaces an override. */
  async write(override: StoredOverride): RecordWrite {
    const collection = override.bounds === undefined ? this.#unbounded : this.#bounded
    this.#unwritten.add(override.id)
    const error = await collection.set(override.id, override, { expiresAt: override.endsAt + retention })
    if (error === undefined) this.#unwritten.delete(override.id)
    return error
  }

  /** A request that is repeated while the disk fails must not be confirmed, so what it relies on is written again. */
  async ensureWritten(overrides: readonly Override[]): RecordWrite {
    const ids = new Set(overrides.map(({ id }) => id)).intersection(this.#unwritten)
    const stored = [...ids].flatMap((id) => this.get(id) ?? [])
    return (await Promise.all(stored.map((each) => this.write(each)))).find(Boolean)
  }

  /** Records the rotas that are now within the bounds of each override that has not ended, if they have changed. */
  recordScopes(at: Instant, scopeOf: (override: Override) => ReadonlySet<string>): void {
    const changed = this.#bounded.values().filter((override) => {
      if (override.endsAt <= at || override.removedBy !== undefined) return false
      const last = this.#changesOf(override).at(-1) ?? override
      return scopeOf(override).symmetricDifference(new Set(last.scope)).size > 0
    })
    for (const override of changed) {
      const { id, endsAt } = override
      const change = { id, at, scope: [...scopeOf(override)] }
      void this.#scopeChanges.set(`${id}/${at}`, change, { expiresAt: endsAt + retention })
    }
  }

  /** Splits an override with bounds at the reloads that have changed its scope. */
  scopesOf(override: StoredOverride): readonly (Period & Pick<ScopeChange, 'scope'>)[] {
    const changes = [{ at: override.startsAt, scope: override.scope ?? [] }, ...this.#changesOf(override)]
    return changes
      .map(({ at, scope }, index) => ({
        startsAt: Math.max(at, override.startsAt),
        endsAt: Math.min(changes[index + 1]?.at ?? override.endsAt, override.endsAt),
        scope,
      }))
      .filter(({ startsAt, endsAt }) => startsAt < endsAt)
  }

  #changesOf({ id }: Override): readonly ScopeChange[] {
    this.#changesById ??= Map.groupBy(
      this.#scopeChanges.values().sort((one, other) => one.at - other.at),
      (change) => change.id,
    )
    return this.#changesById.get(id) ?? []
  }
}

const names = v.array(v.string())

const overrideEntries = {
  ...v.entriesFromList(['id', 'receiver', 'by', 'createdBy'], v.string()),
  ...v.entriesFromList(['comment', 'removedBy'], v.exactOptional(v.string())),
  ...v.entriesFromList(['startsAt', 'endsAt', 'createdAt'], storedInstant),
  madeFor: v.exactOptional(names),
  covered: v.exactOptional(v.array(v.object({ rota: v.string(), time: v.number(), cuts: v.number() }))),
}

const matcher = v.object({ type: v.picklist(['=', '!=', '=~', '!~']), name: v.string(), value: v.string() })

const decodeUnbounded: (json: unknown) => StoredOverride | undefined = decoderOf(v.looseObject(overrideEntries))

const decodeBounded: (json: unknown) => StoredOverride | undefined = decoderOf(
  v.looseObject({ ...overrideEntries, bounds: v.array(v.array(matcher)), scope: names }),
)

const decodeScopeChange: (json: unknown) => ScopeChange | undefined = decoderOf(
  v.looseObject({ id: v.string(), at: storedInstant, scope: names }),
)
