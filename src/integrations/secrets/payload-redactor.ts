// Removes secrets from the payloads that are sent through one integration, for the history. Alerts and templates can
// contain secrets, and some services expect their key in the body of the request.

import { secretsIn } from '../../platform/network/secrets/find-secrets.ts'
import type { NamedSecret } from '../../platform/network/secrets/named-secret.ts'
import { createRedactor, type Redactor } from '../../platform/network/secrets/redact.ts'

/** The maximum length of the result, in characters. */
const maxLength = 16_384

/**
 * How many characters are searched for secrets. This is more than `maxLength`, because a secret that is cut in half
 * would not be recognized.
 */
const maxSearched = 65_536

interface KnownSecrets {
  readonly secrets: ReadonlySet<string | NamedSecret>
  readonly redact: Redactor
}

export class PayloadRedactor {
  readonly #config: object
  /** The secrets of the configuration. Finding them takes longer than removing them, so it happens once. */
  #known: KnownSecrets | undefined

  /** @param config contains the secrets, at any depth */
  constructor(config: object) {
    this.#config = config
  }

  /**
   * Returns the beginning of a payload as text, without secrets.
   * @param others secrets that are not in the configuration, such as those from files
   */
  redact(payload: string | Uint8Array, others: readonly string[]): string {
    const known = this.#knownSecrets()
    const isKnown = others.every((secret) => known.secrets.has(secret))
    const redact = isKnown ? known.redact : createRedactor([...known.secrets, ...others])
    const start = payload.slice(0, maxSearched)
    const text = redact(typeof start === 'string' ? start : new TextDecoder().decode(start))
    return text.length > maxLength ? `${text.slice(0, maxLength)}…` : text
  }

  /** Returns a function that calls `redact`. It keeps only the beginning of a large message in memory. */
  later(payload: string | Uint8Array, others: readonly string[]): () => string {
    const start = typeof payload === 'string' ? payload : Buffer.copyBytesFrom(payload, 0, maxSearched)
    return () => this.redact(start, others)
  }

  #knownSecrets(): KnownSecrets {
    if (this.#known !== undefined) return this.#known
    const secrets = secretsIn(this.#config)
    this.#known = { secrets, redact: createRedactor(secrets) }
    return this.#known
  }
}
