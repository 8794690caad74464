// The list of logouts. A signed cookie is valid until it expires, so only this list keeps a copy of it from being used after a logout.

import { hash } from 'node:crypto'
import { LruMap } from 'toad-cache'
import type { Clock } from '../../event-loop/clock.ts'
import { isJsonObject } from '../../go/json-object.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Row, Storage, Table } from '../../storage/storage.ts'
import { StorageError } from '../../storage/storage-error.ts'
import { longestSession } from '../schema/oidc-schema.ts'

/** What a logout ends: one session of Tocsin, those that stem from one session at the provider (`sid`), or all of one user (`sub`). */
export type LogoutScope = `${'session' | 'sid' | 'sub'} ${string}`

const maxCached = 10_000

export class Logouts {
  readonly #clock: Clock
  readonly #table: Table<Row>
  /** The keys are hashes of scopes. `updatedAt` is the time of the logout. */
  readonly #rows = new Map<string, Row>()
  /** The scopes of the sessions that this process has seen. */
  readonly #seen = new LruMap<true>(3 * maxCached)
  /** When someone without credentials asked to end a scope that this process had not seen. */
  readonly #unconfirmed = new LruMap<Instant>(maxCached)
  #listener: (keys: readonly string[]) => void = () => undefined

  /** Loads the logouts from the storage. */
  constructor({ clock, storage }: { readonly clock: Clock; readonly storage: Storage }) {
    this.#clock = clock
    this.#table = storage.table<Row>('logouts', {
      survives: 'power loss',
      decode: (value, key) =>
        isJsonObject(value) && typeof value.updatedAt === 'number' ? logoutRow(key, value.updatedAt) : undefined,
      reconcile: (found) => {
        for (const row of found) if (!this.#rows.has(row.key)) this.#rows.set(row.key, row)
        return [...this.#rows.values()]
      },
    })
    for (const row of this.#table.all()) this.#rows.set(row.key, row)
  }

  /** The logouts by their keys. */
  get rows(): ReadonlyMap<string, Row> {
    return this.#rows
  }

  /** Calls `listener` with the keys of the logouts at this instance. There is one listener. */
  subscribe(listener: (keys: readonly string[]) => void): () => void {
    this.#listener = listener
    return () => this.subscribe(() => undefined)
  }

  /** Whether a genuine session with these scopes has been ended since its login. */
  hasEnded(scopes: readonly LogoutScope[], loginAt: Instant): boolean {
    return scopes.some((scope) => {
      const key = hash('sha256', scope)
      this.#seen.set(key, true)
      const times = [this.#rows.get(key)?.updatedAt, this.#unconfirmed.get(key)]
      // The id of a session is never used again, so its logout holds even if the clock was set back after the login.
      return times.some((at) => at !== undefined && (at >= loginAt || scope.startsWith('session ')))
    })
  }

  /** Ends the sessions of a scope at once. Resolves when that is on disk, or when the write has failed: the storage then repeats it. */
  async add(scope: LogoutScope): Promise<void> {
    const key = hash('sha256', scope)
    this.#seen.delete(key)
    this.#listener(await this.merge([logoutRow(key, this.#clock.now())]))
  }

  /** Takes over the logouts that are later than the known ones, and deletes expired ones. Resolves like `add`, with the changed keys. */
  async merge(received: readonly Row[]): Promise<readonly string[]> {
    const now = this.#clock.now()
    const newer = received.filter(
      (row) => row.expiresAt > now && row.updatedAt > (this.#rows.get(row.key)?.updatedAt ?? 0),
    )
    if (newer.length === 0) return []
    for (const row of newer) this.#rows.set(row.key, row)
    const expired = [...this.#rows.values()].filter(({ expiresAt }) => expiresAt <= now).map(({ key }) => key)
    for (const key of expired) this.#rows.delete(key)
    try {
      await Promise.all([this.#table.put(newer), this.#table.remove(expired)])
    } catch (error) {
      if (!(error instanceof StorageError)) throw error
    }
    return newer.map(({ key }) => key)
  }

  /** Like `add`, for a request that anyone can send. Made-up scopes take no disk space, and cannot evict real logouts. */
  async addUnauthenticated(scope: LogoutScope): Promise<void> {
    const key = hash('sha256', scope)
    if (this.#seen.get(key)) await this.add(scope)
    else this.#unconfirmed.set(key, this.#clock.now())
  }
}

/** Creates the row for a logout at the time `at`. It is retained until no earlier session can be left. */
export function logoutRow(key: string, at: Instant): Row {
  return { key, updatedAt: at, expiresAt: at + longestSession }
}
