// The ID token of each session, which some providers require at the logout (`id_token_hint`), among them Okta. In a
// cookie, it would exceed what proxies accept. It is stored and shared with the cluster instead, encrypted with a key
// that only the cookie of its session has.

import { createCipheriv, createDecipheriv, hash, randomBytes } from 'node:crypto'
import * as v from 'valibot'
import type { Instant } from '../../../model/time/instant.ts'
import type { RecordCollection } from '../../../platform/records/record-collection.ts'
import type { RecordStore } from '../../../platform/records/record-store.ts'
import { decoderOf } from '../../../platform/records/stored-fields.ts'
import type { Session } from './sessions.ts'

/** In characters. The hint is part of a URL, and servers refuse those beyond 8 kB. */
const maxTokenLength = 6000

/** Further logins replace the oldest hints. */
const maxHints = 2000

const ivSize = 12
const tagSize = 16

export class LogoutHints {
  /**
   * The initialization vector, the authentication tag and the encrypted token, in base64. The keys are hashes of the
   * ids of sessions.
   */
  readonly #hints: RecordCollection<string>

  constructor({ records }: { readonly records: RecordStore }) {
    this.#hints = records.collection({
      name: 'logout hints',
      decode: decoderOf(v.string()),
    })
  }

  /** Does not wait for the disk: without the hint, a logout still ends the session of Tocsin. */
  keep(session: Session, idToken: string, expiresAt: Instant): void {
    if (idToken.length > maxTokenLength) return
    if (this.#hints.size >= maxHints)
      for (const [oldest] of this.#hints.entries().take(1)) void this.#hints.delete(oldest)
    const iv = randomBytes(ivSize)
    const cipher = createCipheriv('aes-256-gcm', keyOf(session), iv)
    const encrypted = Buffer.concat([cipher.update(idToken), cipher.final()])
    const text = Buffer.concat([iv, cipher.getAuthTag(), encrypted]).toString('base64')
    void this.#hints.set(hash('sha256', session.id), text, { expiresAt })
  }

  /** Returns the ID token of a session, and forgets it. */
  take(session: Session): string | undefined {
    const key = hash('sha256', session.id)
    const bytes = Buffer.from(this.#hints.get(key) ?? '', 'base64')
    void this.#hints.delete(key)
    try {
      const decipher = createDecipheriv('aes-256-gcm', keyOf(session), bytes.subarray(0, ivSize))
      decipher.setAuthTag(bytes.subarray(ivSize, ivSize + tagSize))
      return Buffer.concat([decipher.update(bytes.subarray(ivSize + tagSize)), decipher.final()]).toString()
    } catch {
      // There is no hint, or it is damaged.
      return undefined
    }
  }
}

function keyOf({ id, csrfToken }: Session): Buffer {
  return hash('sha256', `logout hint ${id} ${csrfToken}`, 'buffer')
}
