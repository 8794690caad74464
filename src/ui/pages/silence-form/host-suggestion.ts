// Suggests a wider matcher for hosts that were typed as exact values. `instance=db-7` looks right, but misses the
// alerts of `db-7.dc.example:9100`. The function is pure.

import { parseHostAddress } from '../../../model/labels/host-address.ts'
import { machineNames } from '../../../model/labels/label-ranks.ts'
import {
  exactValue,
  hostListMatcher,
  hostsFor,
  type ListedHost,
  readHostList,
  splitValues,
} from '../../../model/matchers/host-list.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'

/**
 * Returns the matcher with its hosts on any port, and with `db-7, db-8` and `db-7 or db-8` as two values. Returns
 * undefined if that would change nothing, or if alerts have each value exactly as it was typed, and in no other form.
 * @param known the values that the matcher's label has or had
 */
export function suggestHosts(matcher: Matcher, known: ReadonlyMap<string, unknown>): Matcher | undefined {
  const listed = readHostList(matcher) ?? withUnescapedDots(matcher) ?? []
  const { exact = [], patterns = [] } = Object.groupBy(listed, ({ name, suffix }) =>
    suffix === 'nothing' && name !== '' ? 'exact' : 'patterns',
  )
  const values = exact.flatMap(({ name }) => (known.has(name) ? name : listedValues(name, known)))
  if (values.length === 0) return undefined
  const added = isHostLabel(matcher.name, values, known) ? hostsFor(values, known.keys()) : values.map(exactValue)
  const suggestion = hostListMatcher(matcher.name, [...patterns, ...added])
  if (suggestion.equals(hostListMatcher(matcher.name, listed))) return undefined
  const coversMore = known.keys().some((value) => !matcher.matches(value) && suggestion.matches(value))
  return coversMore || values.some((value) => !known.has(value) || !matcher.matches(value)) ? suggestion : undefined
}

/** Splits at commas, and at the "or" with which the page itself shows a list. A known value stays whole. */
function listedValues(text: string, known: ReadonlyMap<string, unknown>): readonly string[] {
  return splitValues(text).flatMap((value) =>
    known.has(value) ? value : splitValues(value.replace(/\s(?:or|或)(?:\s|$)/gi, ',')),
  )
}

/** People seldom escape the dots of `instance=~db-7.dc.example`. */
function withUnescapedDots({ type, value }: Matcher): readonly ListedHost[] | undefined {
  const values = value.split('|')
  return type === '=~' && values.every(parseHostAddress) ? values.map(exactValue) : undefined
}

function isHostLabel(name: string, typed: readonly string[], known: ReadonlyMap<string, unknown>): boolean {
  const hasPort = (value: string): boolean => !!parseHostAddress(value)?.port
  const hasDomain = (value: string): boolean => !!parseHostAddress(value)?.domain
  if (name === 'instance') return true
  const mayLackDomain = !typed.every(hasDomain)
  if (machineNames.includes(name))
    return known.keys().some((value) => hasPort(value) || (mayLackDomain && hasDomain(value)))
  return known.size > 0 && known.keys().every(hasPort)
}
