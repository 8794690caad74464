// Guesses what was meant by a matcher that matches no known alert. The functions are pure.

import { nearestName } from '../nearest-name.ts'
import { withoutForeignOperators } from './foreign-operators.ts'
import { hasPatterns, hostListMatcher, hostsFor, readHostList, splitValues } from './host-list.ts'
import { Matcher } from './matcher.ts'
import { matcherForValues, tryMatcher } from './matcher-sets.ts'
import { wildcardFor, withWildcards } from './wildcards.ts'

/** The values of each label that alerts have or had. */
export type KnownLabels = ReadonlyMap<string, readonly string[]>

type MayReplace = (typed: string, value: string) => boolean

/** Only this many words are compared letter by letter, because the user is waiting. */
const maxCandidates = 1000

/** If more values go on after the typed one, a pattern is easier to read than their list. */
const maxListedValues = 3

/**
 * Returns a similar matcher: with the nearest name or value, or with `=~` for a pattern. Each value of a list is
 * corrected by itself. Returns undefined if the matcher matches what is known, or if nothing near is known, as for a
 * host that has never had an alert.
 * @param mayReplace narrows which of the near values may take the place of a typed one
 */
export function correctMatcher(
  matcher: Matcher,
  known: KnownLabels,
  mayReplace: MayReplace = () => true,
): Matcher | undefined {
  const { name, onlyValues = [] } = matcher
  const wildcard = wildcardFor(matcher, () => known.get(name) ?? [])
  if (wildcard !== undefined && (known.has(name) || nearest(name, [...known.keys()]) === undefined)) return wildcard
  if (onlyValues.length < 2) return correctWhole(matcher, known, mayReplace)
  const meant = onlyValues.flatMap((value) => {
    const corrected = correctWhole(new Matcher('=', name, value), known, mayReplace)
    const values = corrected?.name === name ? corrected.onlyValues : undefined
    // A value is no misspelling of another one in the same list.
    return values?.every((each) => !onlyValues.includes(each)) ? values : [value]
  })
  const isSame = meant.join() === onlyValues.join()
  return isSame ? correctWhole(matcher, known, mayReplace) : matcherForValues('=', name, new Set(meant))
}

function correctWhole(matcher: Matcher, known: KnownLabels, mayReplace: MayReplace): Matcher | undefined {
  const { type, name: typed, value } = matcher
  if (matcher.matches('') || known.get(typed)?.some((each) => matcher.matches(each))) return undefined
  const name = known.has(typed) ? typed : (nearest(typed, [...known.keys()]) ?? typed)
  const values = known.get(name) ?? []
  const matching = (guess: Matcher | undefined) => (values.some((each) => guess?.matches(each)) ? guess : undefined)
  const renamed = matching(tryMatcher(type, name, value))
  if (renamed !== undefined || type.startsWith('!')) return renamed
  // The nearest value to `!critical` is the one that was to be left out.
  if (/^[!~]/.test(value)) return withoutForeignOperators(`${name}${type}${value}`)?.[0]
  if (value.includes('!')) return undefined
  // A host with an optional port, or a subnet, is complete. It only has no alerts yet.
  if (type === '=~' && (/\)\?$|\\\.\.\*/.test(value) || hasPatterns(readHostList(matcher) ?? []))) return undefined
  const pattern = (source: string) => matching(tryMatcher('=~', name, source))
  const similar = nearValues(value, values)
  const near = similar.filter((each) => mayReplace(value, each))
  // A misspelled name is corrected even if the value has to stay.
  if (name !== typed && near.length === 0 && similar.length > 0) return tryMatcher(type, name, value)
  const whole = value.includes('|') ? `(${value})` : value
  // After a number, `.*` would make db-1 match db-12.
  const rest = /\d(?:\||$)/.test(value) ? '([^0-9].*)?' : '.*'
  return (
    pattern(withWildcards(value)) ??
    (type === '=' && near.length > 0 && near.length <= maxListedValues
      ? matcherForValues('=', name, new Set(near))
      : undefined) ??
    (type === '=' && near.length === 0 ? (inOtherLabel(matcher, known) ?? onAnyPort(matcher, values)) : undefined) ??
    (type === '=' && /\d$/.test(value) && near.length === 0
      ? undefined
      : (pattern(`${whole}:.*`) ?? pattern(whole + rest) ?? pattern(`.*${whole}${rest}`)))
  )
}

/** Finds a value that was given the wrong name, such as a host that was read as the name of an alert. */
function inOtherLabel({ name: typed, value }: Matcher, known: KnownLabels): Matcher | undefined {
  for (const [name, values] of known) {
    // Words such as `db` begin the values of many labels, so only the name of an alert is looked for in their
    // beginnings.
    const found = values.filter((each) => each === value || (typed === 'alertname' && goesOn(each, value)))
    if (found.length > 0 && found.length <= maxListedValues) return matcherForValues('=', name, new Set(found))
  }
  return undefined
}

/** If all known values of a label have a port, that of a new host will have one too. */
function onAnyPort({ name, value }: Matcher, values: readonly string[]): Matcher | undefined {
  const hasPort = (text: string): boolean => /:\d+$/.test(text)
  const isMissing = values.length > 0 && values.every(hasPort) && !hasPort(value)
  const hosts = isMissing ? hostsFor(splitValues(value), values) : []
  return hasPatterns(hosts) ? hostListMatcher(name, hosts) : undefined
}

function goesOn(long: string, short: string): boolean {
  return long.startsWith(short) && /[^\p{L}\p{N}]/u.test(long.charAt(short.length))
}

/**
 * Values that differ only in their numbers, such as `db-1` and `db-3`, are siblings, and not misspellings of each
 * other. Nor is `nonprod` a misspelling of `prod`.
 */
function nearValues(typed: string, values: readonly string[]): readonly string[] {
  const longer = values.filter((value) => goesOn(value, typed))
  if (longer.length > 0) return longer
  const shapeOf = (text: string): string => text.replace(/\d+/g, '0')
  const shape = shapeOf(typed)
  if (values.some((value) => shapeOf(value) === shape)) return []
  const opposite = /^(?:[-^]|(?:no[nt]?|un)[ _-]?)(.+)/i.exec(typed)?.[1]
  const others = values.filter((value) => !goesOn(shapeOf(value), shape) && value !== opposite)
  const found = nearest(typed, others) ?? values.find((value) => goesOn(typed, value) && typed[value.length] === ':')
  return found === undefined ? [] : [found]
}

function nearest(typed: string, words: readonly string[]): string | undefined {
  return nearestName(typed, words.slice(0, maxCandidates))
}
