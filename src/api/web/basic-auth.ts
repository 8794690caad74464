// HTTP basic authentication with bcrypt hashes. Results are cached, because comparing a password with a hash takes
// about a tenth of a second of CPU time.

import { hash } from 'node:crypto'
import { type ComparePassword, PasswordQueue } from './password-queue.ts'

/** The maximum number of cached successful logins, and also of cached failed logins. */
const maxCached = 1000

/**
 * bcrypt reads 72 bytes of a password. Without a limit, a thousand passwords of a megabyte each could wait for their
 * comparison.
 */
const maxHeaderLength = 4096

/** The parts of a request that are needed to authenticate its client. */
export interface Login {
  /** The value of the Authorization header. */
  readonly authorization: string | undefined
  /** The address of the client. */
  readonly client: string
  /** Aborts when the client has closed its connection. */
  readonly signal: AbortSignal
}

interface Credentials {
  readonly user: string
  readonly password: string
}

export class BasicAuth {
  readonly #queue: PasswordQueue
  /**
   * The keys of successful and of failed logins. They are cached separately, so failed logins never evict successful
   * ones.
   */
  readonly #cached = { succeeded: new Set<string>(), failed: new Set<string>() }

  constructor(compare: ComparePassword) {
    this.#queue = new PasswordQueue(compare)
  }

  /**
   * Returns whether the login has the name and the password of a user. Rejects with a TooManyLoginsError if too many
   * logins are waiting, or with the reason of `signal` if the signal aborts.
   * @param hashes the bcrypt hash of each user's password; at least one
   */
  async verify(hashes: ReadonlyMap<string, string>, { authorization, client, signal }: Login): Promise<boolean> {
    const credentials = parseCredentials(authorization)
    if (credentials === undefined) return false
    const { user, password } = credentials
    const known = hashes.get(user)
    // The key includes the bcrypt hash, so cached results no longer apply after a user's password has changed.
    const key = digest([user, known ?? '', password])
    if (this.#cached.succeeded.has(key)) return true
    if (this.#cached.failed.has(key)) return false
    const matches = await this.#queue.matches({ client, password, hash: known ?? substitute(user, hashes), signal })
    const isVerified = matches && known !== undefined
    cache(isVerified ? this.#cached.succeeded : this.#cached.failed, key)
    return isVerified
  }
}

/**
 * Returns the hash with which the password of an unknown user is compared, so the response time does not reveal whether
 * a user exists. A comparison takes longer with some hashes than with others. Each unknown name therefore always gets
 * the same hash, so the response time for this name does not vary.
 */
function substitute(user: string, hashes: ReadonlyMap<string, string>): string {
  const candidates = [...hashes.values()]
  return candidates[Number.parseInt(digest([user]).slice(0, 8), 16) % candidates.length] as string
}

function digest(parts: readonly string[]): string {
  return hash('sha256', JSON.stringify(parts))
}

function cache(keys: Set<string>, key: string): void {
  if (keys.size >= maxCached) keys.delete(keys.values().next().value as string)
  keys.add(key)
}

/** Returns undefined unless the value of an Authorization header has a user name and a password. */
export function parseCredentials(authorization: string | undefined): Credentials | undefined {
  if (authorization === undefined || authorization.length > maxHeaderLength) return undefined
  const encoded = /^basic ([A-Za-z0-9+/]*={0,2})$/i.exec(authorization)?.[1]
  if (encoded === undefined) return undefined
  const text = Buffer.from(encoded, 'base64').toString()
  const colon = text.indexOf(':')
  return colon < 0 ? undefined : { user: text.slice(0, colon), password: text.slice(colon + 1) }
}
