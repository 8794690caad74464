// Finds the texts that must not appear in errors: all secrets of a configuration, and the secret parts of URLs.

import { Secret } from '../../schema/secret.ts'
import { isNamedSecret, type NamedSecret } from './named-secret.ts'

/**
 * Returns all secrets in a decoded configuration, or in a part of it. For secrets that are URLs or PEM texts, also
 * returns their parts.
 */
export function secretsIn(config: unknown): ReadonlySet<string | NamedSecret> {
  const secrets = new Set<string | NamedSecret>()
  const seen = new Set<object>()
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null || seen.has(value)) return
    seen.add(value)
    if (value instanceof Secret) for (const part of partsOf(value.reveal())) secrets.add(part)
    else if (isNamedSecret(value)) secrets.add(value)
    else for (const item of value instanceof Map ? value.values() : Object.values(value)) visit(item)
  }
  visit(config)
  return secrets
}

/** Returns a secret, and those of its parts that must not appear in errors either. */
export function partsOf(secret: string): readonly string[] {
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(secret)) return secretsOfUrl(secret)
  const lines = secret.split('\n').map((line) => line.trim())
  return lines.length === 1 ? [secret] : [secret, ...lines.filter((line) => line.length >= minKeyLength)]
}

/**
 * The path segments of a secret URL and the lines of a secret text are secrets of their own if they have at least this
 * many characters.
 */
const minKeyLength = 16

/**
 * The values in the query of a secret URL are secrets of their own if they have at least this many characters. `true`
 * is too short.
 */
const minQueryValueLength = 6

/**
 * Returns the parts of a secret URL that must not appear in errors. Many webhook URLs contain keys, and servers often
 * repeat an unknown path in their response.
 */
export function secretsOfUrl(url: string): readonly string[] {
  const [, userInfo = '', rest = ''] = /^[a-z][a-z0-9+.-]*:\/\/(?:([^/?#]*)@)?[^/?#]*([^#]*)/i.exec(url) ?? []
  const password = userInfo.slice(userInfo.indexOf(':') + 1)
  const [path = '', ...queries] = rest.split('?')
  const values = queries.flatMap((query) => query.split('&')).map((pair) => pair.slice(pair.indexOf('=') + 1))
  const parts = [
    ...path.split('/').filter(isKey),
    ...values.filter((value) => value.length >= minQueryValueLength),
    ...(userInfo === '' ? [] : [userInfo, password]),
  ]
  return [...new Set([url, rest, path, ...parts, ...parts.map(percentDecoded)])]
}

/** Whether a path segment looks like a key: it is long, or it mixes letters and digits. */
function isKey(segment: string): boolean {
  return segment.length >= minKeyLength || (segment.length >= 8 && /\d/.test(segment) && /[a-z]/i.test(segment))
}

function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
