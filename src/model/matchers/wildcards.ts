// Reads a lone `*` in a typed value as a wildcard. The functions are pure.

import { quoteMeta } from '../../formats/go/text/quote-meta.ts'
import { Matcher } from './matcher.ts'
import { tryMatcher } from './matcher-sets.ts'

/**
 * Returns the matcher with each lone `*` as a wildcard, as in a shell. In a pattern, `cmp-2*` is valid, and matches
 * cmp-22 but not cmp-21, so it is corrected only if the wildcard matches more of the label's known values.
 */
export function wildcardFor({ type, name, value }: Matcher, known: () => readonly string[]): Matcher | undefined {
  const wildcardType = type.startsWith('!') ? '!~' : '=~'
  // As a pattern, the subnet `10.0.1.*` would also match 10.0.12.5.
  if (/^(?:\d+\.){1,3}\*[\d.*]*(?::[\d*]+)?$/.test(value) && (value.split('.').length > 2 || known().some(isAddress)))
    return new Matcher(wildcardType, name, wildcardMatcher(name, value).value)
  const source = withWildcards(value)
  if (source === value) return undefined
  const wildcard = type.endsWith('~') ? tryMatcher('=~', name, source) : wildcardMatcher(name, value)
  if (wildcard === undefined) return undefined
  const typed = type.endsWith('~') ? tryMatcher('=~', name, value) : undefined
  const isMeant = typed
    ? known().some((each) => wildcard.matches(each) && !typed.matches(each))
    : !known().includes(value)
  return isMeant ? new Matcher(wildcardType, name, wildcard.value) : undefined
}

/** Returns the matcher for a text in which only `*` is special. */
export function wildcardMatcher(name: string, text: string): Matcher {
  return new Matcher('=~', name, text.split('*').map(quoteMeta).join('.*'))
}

function isAddress(value: string): boolean {
  return /^(?:\d+\.){3}\d/.test(value)
}

/** Turns each lone `*` into `.*`. A star after a dot, a class, a group or an escape is that of a regular expression. */
export function withWildcards(value: string): string {
  return value.replace(/(?<![.\])\\]|\\[a-zA-Z])\*/g, '.*')
}
