// What the members of a cluster keep in Redis, and the operations on it. All keys begin with `{tocsin:LABEL}:`. Because
// of the braces, a Redis Cluster keeps all of them on the same node. After this prefix, the keys are:
//
// - `members`: a hash with the description of each member, and when the member last said that it is alive
// - `versions:KIND` and `rows:KIND`: two hashes with the versions and the bytes of the shared rows
// - `log`: a stream with the key and the version of each changed row
// - `claim:HASH`: which member makes the attempts for a notification. HASH is the hash of the notification's key in the
//   notification log.
// - `recovery:HASH`: when an integration has last accepted a notification after a failure. HASH is the hash of the
//   integration.
//
// All methods reject with the error of the connection.

import { hash } from 'node:crypto'
import { integrationIn } from '../../alerting/notification-log/log-entry.ts'
import { type Duration, type Instant, millisecond, second } from '../../model/time/instant.ts'
import type { SharedRow, SharedTable } from '../cluster.ts'
import type { RedisConnection, Reply } from './redis-connection.ts'
import {
  checkRights,
  claim,
  deleteRows,
  keepAlive,
  leave,
  listVersions,
  readRows,
  release,
  writeRows,
} from './redis-scripts.ts'

type Kind = SharedTable['kind']

/** The version of a row in the database, and when the row expires. */
export interface StoredVersion {
  readonly version: string
  readonly expiresAt: Instant
}

export interface ChangedRow extends StoredVersion {
  readonly kind: string
  readonly key: string
}

export interface LiveMembers {
  /** True if the database did not know the member that has called `keepAlive`. */
  readonly isNew: boolean
  /** The time of the server. */
  readonly now: Instant
  /** The id of the last entry in the stream `log`. */
  readonly lastEntry: string
  /** The descriptions of all members that are alive, by name. */
  readonly members: ReadonlyMap<string, string>
}

export interface ClaimHolder {
  /** The name of the member. */
  readonly name: string
  /** Identifies the process, even if another member has the same name by mistake. */
  readonly processId: string
}

export interface ClaimAnswer {
  /**
   * 0 if the claim is granted. Otherwise, how much longer another member has it, or how much longer the pause after a
   * failed attempt lasts.
   */
  readonly refusedFor: Duration
  /** The number of failed attempts of all members since the last success. */
  readonly failures: number
  /** The name of the other member that has the claim. */
  readonly holder: string | undefined
  /** The row of the notification log, if its version differs from the one that the member has. */
  readonly row: Uint8Array | undefined
}

/** How long a member counts as alive after it has called `keepAlive`. */
export const memberLifetime: Duration = 10 * second

/**
 * How long a claim lasts if it is neither prolonged nor released. Another member takes over within five seconds after a
 * crash.
 */
const claimDuration: Duration = 4.5 * second

export class RedisDatabase {
  readonly #connection: RedisConnection
  readonly #prefix: string

  /** @param prefix what all keys begin with, before the colon */
  constructor(connection: RedisConnection, prefix: string) {
    this.#connection = connection
    this.#prefix = prefix
  }

  /** Rejects if the user lacks a right that one of the other methods needs. */
  async checkRights(): Promise<void> {
    await this.#connection.run(checkRights, this.#keys('check:hash', 'check:stream'), [])
  }

  /** Says that a member is alive. */
  async keepAlive(name: string, description: string): Promise<LiveMembers> {
    const values = [name, description, memberLifetime]
    const reply = await this.#connection.run(keepAlive, this.#keys('members', 'log'), values)
    const [isNew, now, lastEntry, members] = reply as [number, number, Buffer, readonly Buffer[]]
    return { isNew: isNew === 1, now, lastEntry: `${lastEntry}`, members: pairs(members) }
  }

  async leave(name: string): Promise<void> {
    await this.#connection.run(leave, this.#keys('members'), [name])
  }

  /** Writes the rows whose version differs from the stored one. Returns their number. */
  async write(kind: Kind, rows: readonly SharedRow[]): Promise<number> {
    const values = rows.flatMap((row) => [row.key, textOf(row), row.bytes])
    const keys = this.#keys(`versions:${kind}`, `rows:${kind}`, 'log')
    return Number(await this.#connection.run(writeRows, keys, [kind, ...values]))
  }

  /** Returns the bytes of those rows that exist. */
  async read(kind: Kind, keys: readonly string[]): Promise<readonly Uint8Array[]> {
    const hashes = this.#keys(`versions:${kind}`, `rows:${kind}`)
    const rows = (await this.#connection.run(readRows, hashes, keys)) as readonly (Buffer | null)[]
    return rows.filter((row) => row !== null)
  }

  /** Returns the versions of all rows by key, in parts. */
  async *versions(kind: Kind): AsyncGenerator<ReadonlyMap<string, StoredVersion>> {
    let cursor = '0'
    do {
      const reply = await this.#connection.run(listVersions, this.#keys(`versions:${kind}`), [cursor])
      const [next, rows] = reply as [Buffer, readonly Buffer[]]
      cursor = `${next}`
      yield new Map([...pairs(rows)].map(([key, text]) => [key, versionIn(text)]))
    } while (cursor !== '0')
  }

  /** Deletes rows, except those that have another version by now. */
  async delete(kind: Kind, rows: ReadonlyMap<string, StoredVersion>): Promise<void> {
    const values = [...rows].flatMap(([key, version]) => [key, textOf(version)])
    await this.#connection.run(deleteRows, this.#keys(`versions:${kind}`, `rows:${kind}`), values)
  }

  /**
   * Returns the rows that were changed after an entry of the stream `log`. If there are none, waits a few seconds for
   * the next change.
   */
  async changesAfter(entry: string): Promise<{ readonly lastEntry: string; readonly rows: readonly ChangedRow[] }> {
    const entries = await this.#connection.readStream(`${this.#prefix}:log`, entry)
    return {
      lastEntry: entries.at(-1)?.id ?? entry,
      rows: entries.map(({ fields: [, kind = '', , key = '', , text = ''] }) => ({ kind, key, ...versionIn(text) })),
    }
  }

  /**
   * Claims attempts to notify. Prolongs those claims that the member has already. Resolves with undefined if the
   * database does not know the member: either the database has lost its data, or the member has not called `keepAlive`
   * for too long.
   * @param known the row of each key in the notification log of this member
   * @param maxPauseAge a pause after a failure is ignored if it began longer ago
   */
  async claim(
    holder: ClaimHolder,
    known: ReadonlyMap<string, StoredVersion | undefined>,
    maxPauseAge: Duration,
  ): Promise<ReadonlyMap<string, ClaimAnswer> | undefined> {
    const log = ['versions:notification log', 'rows:notification log']
    const keys = this.#keys('members', ...log, ...[...known.keys()].flatMap(claimKeys))
    const values = [...known].flatMap(([key, version]) => [key, version === undefined ? '' : textOf(version)])
    const reply = await this.#connection.run(claim, keys, [
      holder.name,
      holderText(holder),
      claimDuration,
      ...values,
      Math.round(maxPauseAge),
    ])
    if (reply === null) return undefined
    const answers = (reply as readonly (readonly Reply[])[]).map(([refusedFor, failures, detail]) => ({
      refusedFor: Number(refusedFor) * millisecond,
      failures: Number(failures),
      holder: refusedFor === 0 ? undefined : `${detail}`.split('\n')[1],
      row: refusedFor === 0 && detail instanceof Uint8Array ? detail : undefined,
    }))
    return new Map([...known.keys()].map((key, index) => [key, answers[index] as ClaimAnswer]))
  }

  /** @param pauses for each key, the time until the next attempt after a failure, or undefined after a success */
  async release(holder: ClaimHolder, pauses: ReadonlyMap<string, Duration | undefined>): Promise<void> {
    const values = [...pauses.values()].map((pause) => (pause === undefined ? -1 : Math.max(0, Math.round(pause))))
    await this.#connection.run(release, this.#keys(...[...pauses.keys()].flatMap(claimKeys)), [
      holderText(holder),
      ...values,
    ])
  }

  #keys(...names: readonly string[]): readonly string[] {
    return names.map((name) => `${this.#prefix}:${name}`)
  }
}

/**
 * Returns the keys of a claim and of the recovery of its integration. They have hashes, because keys of the
 * notification log contain the labels of a group, and can have any length.
 */
function claimKeys(key: string): readonly [string, string] {
  const digest = (text: string): string => hash('sha256', text, 'base64url')
  return [`claim:${digest(key)}`, `recovery:${digest(integrationIn(key))}`]
}

function holderText({ processId, name }: ClaimHolder): string {
  return `${processId}\n${name}`
}

/** The version of a row as it is in the database. */
function textOf({ expiresAt, version }: StoredVersion): string {
  return `${expiresAt} ${version}`
}

function versionIn(text: string): StoredVersion {
  const end = text.indexOf(' ')
  return { expiresAt: Number(text.slice(0, end)), version: text.slice(end + 1) }
}

function pairs(items: readonly Buffer[]): ReadonlyMap<string, string> {
  const map = new Map<string, string>()
  for (let index = 0; index + 1 < items.length; index += 2) map.set(`${items[index]}`, `${items[index + 1]}`)
  return map
}
