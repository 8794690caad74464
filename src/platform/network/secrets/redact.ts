// Removes secrets from the errors of notifications. Errors quote the responses of servers and proxies, and these may
// repeat the request.

import { type NamedSecret, namedSecretPattern } from './named-secret.ts'
import { secretPattern } from './secret-pattern.ts'

/** The text that replaces a secret, as in Alertmanager's errors. */
export const redacted = '<redacted>'

/**
 * Shorter secrets are not replaced. For example, replacing every `a` would make the text unreadable, and would reveal
 * the secret.
 */
const minSecretLength = 4

/** One search for all prefilters is faster than a search for each secret, unless there are more than this. */
const maxPrefilters = 16

/**
 * Replaces every occurrence of the secrets, in all usual encodings. Call this before a text is cut, because only whole
 * secrets are found.
 */
export function redact(text: string, secrets: Iterable<string | NamedSecret>): string {
  return createRedactor(secrets)(text)
}

/**
 * Removes certain secrets from a text.
 * @param path if the text is the value of a field: its path, such as `auth.keys.0`
 */
export type Redactor = (text: string, path?: string) => string

/** Like `redact`, for several texts with the same secrets. */
export function createRedactor(secrets: Iterable<string | NamedSecret>): Redactor {
  const all = [...new Set(secrets)]
  const patterns = all.filter((secret) => typeof secret !== 'string').map(namedSecretPattern)
  const redactAnywhere = redactorOfTexts(all.filter((secret) => typeof secret === 'string'))
  const redactNamed = (text: string): string => patterns.reduce(replaceMatches, text)
  return (text, path) => {
    // The items of a list have the name of the list.
    const prefix = path === undefined ? '' : `${path.replace(/(?:\.\d+)+$/, '')}=`
    return prefix !== '' && redactNamed(prefix + text) === prefix + redacted
      ? redacted
      : redactNamed(redactAnywhere(text))
  }
}

/** The replacement of a number in JSON gets quotes, so that the JSON stays valid. */
function replaceMatches(text: string, expression: RegExp): string {
  return text.replace(expression, (match: string, offset: number) => {
    const isNumber = /^-?[\d.]+$/.test(match) && /\w": ?$/.test(text.slice(Math.max(0, offset - 4), offset))
    return isNumber && /^[,}\s]/.test(text.charAt(offset + match.length)) ? `"${redacted}"` : redacted
  })
}

function redactorOfTexts(secrets: readonly string[]): Redactor {
  const patterns = secrets
    .filter((secret) => secret.length >= minSecretLength)
    // Long secrets are replaced first, because a long one, such as a URL, may contain a short one, such as a password.
    .sort((a, b) => b.length - a.length)
    .map(secretPattern)
  const prefilters = new Set(patterns.flatMap((pattern) => pattern.prefilters))
  const combined = prefilters.size <= maxPrefilters ? new RegExp([...prefilters].join('|'), 'i') : undefined
  return (text) => {
    if (combined?.test(text) === false) return text
    const lowerCase = text.toLowerCase()
    const found = patterns.filter((pattern) => pattern.mayBeIn(lowerCase))
    return found.reduce((result, { expression }) => replaceMatches(result, expression), text)
  }
}
