// Remembers the refresh tokens with which providers have replaced the configured ones (RFC 6749, 6). Some providers
// revoke a token when it is used, and Entra ID lets each lapse after 90 days. They are secrets, so each is a file that
// only the server's user can read.

import { hash } from 'node:crypto'
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { errorMessage } from '../../../../model/error-message.ts'
import { type Instant, second } from '../../../../model/time/instant.ts'
import { ChangeQueue } from '../../../event-loop/change-queue.ts'
import { type Clock, withTimeout } from '../../../event-loop/clock.ts'
import { syncDirectory } from '../../../optional-file-calls.ts'
import type { OAuth2Grant } from '../../../schema/http-client/oauth2.ts'
import { readCredential } from '../read-credential.ts'
import { type AccessToken, TokenRefusal } from './parse-token.ts'

/** The content of a file. `at` is when the provider last issued or accepted the token. */
interface Replacement {
  readonly format: 1
  readonly token: string
  readonly at: Instant
}

export class RefreshTokens {
  readonly #clock: Clock
  /** By the names of their files. */
  readonly #replacements = new Map<string, Replacement>()
  readonly #exchanges = new ChangeQueue()
  #disk: { readonly directory: string; readonly onError: (message: string) => void } | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Reads the tokens in a folder, which need not exist, and keeps them there from now on.
   * @param onError called if a file cannot be read or written. A token that could not be written stays in memory.
   */
  async open(directory: string, onError: (message: string) => void): Promise<void> {
    this.#disk = { directory, onError }
    for (const name of await readdir(directory).catch(() => [])) {
      // A kill may leave a file behind that was not complete yet.
      if (name.endsWith('.new')) continue
      const replacement = decode(await readFile(join(directory, name), 'utf8').catch(() => ''))
      if (replacement === undefined) onError(`cannot read ${join(directory, name)}: the configured token is used`)
      else this.#replacements.set(name, replacement)
    }
  }

  /**
   * Calls `fetch` with the latest refresh token, and stores the next one before it resolves. Calls for one token run
   * one after the other, because it may be valid only once.
   */
  exchange(
    grant: OAuth2Grant,
    configured: string,
    fetch: (token: string) => Promise<AccessToken>,
  ): Promise<AccessToken> {
    const name = fileName(grant, configured)
    return this.#exchanges.run(name, async () => {
      let used = this.#replacements.get(name)?.token ?? configured
      const fetched = await fetch(used).catch((error) => {
        // After a backup was restored, for example, the configured token may be the only valid one.
        if (used === configured || !(error instanceof TokenRefusal) || error.code !== 'invalid_grant') throw error
        used = configured
        return fetch(used)
      })
      const token = fetched.refreshToken || used
      await this.#store(name, { format: 1, token, at: this.#clock.now() }, { isConfigured: token === configured })
      return fetched
    })
  }

  /** When the provider last accepted the refresh token of a grant. Undefined if that is not known. */
  async renewedAt(grant: OAuth2Grant): Promise<Instant | undefined> {
    const configured = await readRefreshToken(grant).catch(() => '')
    return this.#replacements.get(fileName(grant, configured))?.at
  }

  /**
   * Deletes the replacements of tokens that these grants no longer have. Those of other clients stay, because a
   * receiver may be missing for a while only, and its configured token may have lapsed.
   */
  async forgetChanged(grants: readonly OAuth2Grant[]): Promise<void> {
    if (this.#replacements.size === 0) return
    for (const [client, ofClient] of Map.groupBy(grants, clientOf)) {
      const read = ofClient.map(async (grant) => fileName(grant, await readRefreshToken(grant)))
      const current = await Promise.all(read).catch(() => undefined)
      for (const name of this.#replacements.keys()) {
        if (!name.startsWith(client) || current === undefined || current.includes(name)) continue
        this.#replacements.delete(name)
        await this.#onDisk((directory) => rm(join(directory, name), { force: true }))
      }
    }
  }

  /** A token that the provider has not replaced needs no file. */
  #store(name: string, replacement: Replacement, { isConfigured }: { readonly isConfigured: boolean }): Promise<void> {
    this.#replacements.set(name, replacement)
    return this.#onDisk(async (directory) => {
      const path = join(directory, name)
      if (isConfigured) return rm(path, { force: true })
      await mkdir(directory, { recursive: true, mode: 0o700 })
      await writeFile(`${path}.new`, JSON.stringify(replacement), { mode: 0o600, flush: true })
      await rename(`${path}.new`, path)
      await syncDirectory(directory)
    })
  }

  /** A disk that is full or stalls must not stop a mail, so this resolves after two seconds at the latest. */
  async #onDisk(change: (directory: string) => Promise<void>): Promise<void> {
    if (this.#disk === undefined) return
    const { directory, onError } = this.#disk
    const changed = change(directory).catch((error) => onError(errorMessage(error)))
    await withTimeout(2 * second, changed, this.#clock)
  }
}

/** Returns the configured refresh token, or '' if there is none. Throws an Error if its file is unreadable or empty. */
export async function readRefreshToken({ refreshToken, refreshTokenFile }: OAuth2Grant): Promise<string> {
  const token = await readCredential('oauth2 refresh token', refreshToken, refreshTokenFile)
  if (token === '' && refreshTokenFile) throw new Error(`oauth2: the file ${refreshTokenFile} is empty`)
  return token
}

function clientOf({ tokenUrl, clientId }: OAuth2Grant): string {
  return hash('sha256', JSON.stringify([tokenUrl, clientId])).slice(0, 16)
}

function fileName(grant: OAuth2Grant, configured: string): string {
  return `${clientOf(grant)}-${hash('sha256', configured).slice(0, 32)}`
}

function decode(text: string): Replacement | undefined {
  try {
    const { format, token, at } = JSON.parse(text)
    return format === 1 && typeof token === 'string' && typeof at === 'number' ? { format, token, at } : undefined
  } catch {
    return undefined
  }
}
