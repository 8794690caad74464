// Turns a list of hosts into one matcher, and reads such a matcher back. Hosts with the same suffix share a group, as
// in `(db-1|db-2)(\.dc\.example)?(:[0-9]+)?|web-1([.:].+)?`. The functions are pure.

import { isSameHost, parseHostAddress } from '../labels/host-address.ts'
import { machineNames } from '../labels/label-ranks.ts'
import { Matcher } from './matcher.ts'
import { matcherForValues, quoteRegexp } from './matcher-sets.ts'

/** What may follow the name of a host. Tocsin no longer suggests `required port`, but stored silences have it. */
const suffixes = {
  nothing: '',
  'optional port': '(:[0-9]+)?',
  'any domain or port': '([.:].+)?',
  'required port': ':.*',
} as const

/** One entry of a list. */
export interface ListedHost {
  /** `db-1`, or an IP address. With the suffix `nothing`, this is any value. */
  readonly name: string
  /** `.dc.example`, or empty. It is optional in a label's value, and occurs only with the suffix `optional port`. */
  readonly domain: string
  readonly suffix: keyof typeof suffixes
}

/** Returns the entry that matches only this value. */
export function exactValue(name: string): ListedHost {
  return { name, domain: '', suffix: 'nothing' }
}

/** Returns the matcher that matches what any of the entries matches. There must be at least one. */
export function hostListMatcher(label: string, hosts: readonly ListedHost[]): Matcher {
  if (!hasPatterns(hosts)) return matcherForValues('=', label, new Set(hosts.map(({ name }) => name)))
  const groups = Map.groupBy(hosts, ({ domain, suffix }) => (domain && `(${quoteRegexp(domain)})?`) + suffixes[suffix])
  const parts = [...groups].map(([suffix, group]) => {
    const names = [...new Set(group.map(({ name }) => name))].sort().map(quoteRegexp)
    return (names.length > 1 && suffix !== '' ? `(${names.join('|')})` : names.join('|')) + suffix
  })
  return new Matcher('=~', label, parts.sort().join('|'))
}

/** Whether an entry matches more than one value. */
export function hasPatterns(hosts: readonly ListedHost[]): boolean {
  return hosts.some(({ suffix }) => suffix !== 'nothing')
}

const literal = String.raw`(?:[^\\.+*?()|[\]{}^$]|\\[\\.+*?()|[\]{}^$])`
const alternatives = String.raw`${literal}+(?:\|${literal}+)*`
const anySuffix = Object.values(suffixes).map(quoteRegexp).join('|')
const group = new RegExp(
  String.raw`(?:\((${alternatives})\)|(${literal}*))(?:\((${alternatives})\)\?)?(${anySuffix})(\||$)`,
  'y',
)

/**
 * Returns the entries of a matcher that lists values or hosts, or undefined for any other matcher. Also reads
 * `db-1(\.fra|\.ams)?(:[0-9]+)?`, which stored silences have, as one entry for each domain.
 */
export function readHostList(matcher: Matcher): readonly ListedHost[] | undefined {
  const { type, name: label, value, onlyValues } = matcher
  if (onlyValues !== undefined || type !== '=~') return onlyValues?.map(exactValue)
  const hosts: ListedHost[] = []
  group.lastIndex = 0
  for (let hasMore = true; hasMore;) {
    const [isFound, several, single = '', domains, source, bar] = group.exec(value) ?? []
    const suffix = (Object.keys(suffixes) as ListedHost['suffix'][]).find((each) => suffixes[each] === source)
    if (isFound === undefined || suffix === undefined) return undefined
    for (const name of several === undefined ? [unquote(single)] : valuesOf(several))
      for (const domain of domains === undefined ? [''] : valuesOf(domains)) hosts.push({ name, domain, suffix })
    hasMore = bar === '|'
  }
  return hosts.every((host) => isValid(host, label)) ? hosts : undefined
}

function valuesOf(source: string): readonly string[] {
  return source.match(/(?:\\.|[^|])+/gs)?.map(unquote) ?? []
}

function unquote(source: string): string {
  return source.replace(/\\(.)/gs, '$1')
}

function isValid({ name, domain, suffix }: ListedHost, label: string): boolean {
  if (domain !== '' && suffix !== 'optional port') return false
  if (suffix === 'nothing') return true
  const address = parseHostAddress(name + domain)
  // `image=~"nginx:.*"` is not about ports.
  if (suffix === 'required port') return address?.port === '' && machineNames.includes(label)
  return address?.name === name && address.domain === domain
}

/**
 * Returns the entries for hosts that someone has typed, so that each is matched on any port. `db-1` gets the domains
 * with which it is known, because `db-1` in another domain is another host. If it is not known, it may have any domain.
 * A value that is no address, such as a URL, stays exact.
 * @param known the values that the label has or had
 */
export function hostsFor(typed: readonly string[], known: Iterable<string>): readonly ListedHost[] {
  const nameOf = (value: string): string | undefined => parseHostAddress(value)?.name.toLowerCase()
  const byName = Map.groupBy(known, nameOf)
  return typed.flatMap((value): readonly ListedHost[] => {
    const address = parseHostAddress(value)
    if (address === undefined) return [exactValue(value)]
    const same = byName.get(nameOf(value))?.filter((each) => isSameHost(each, value)) ?? []
    if (same.length === 0 && /^[\w-]+$/.test(value)) return [{ name: value, domain: '', suffix: 'any domain or port' }]
    const found = same.length === 0 ? [address] : same.flatMap((each) => parseHostAddress(each) ?? [])
    const names = new Set(found.map(({ name }) => name))
    const domains = new Set([...found, address].map(({ domain }) => domain).filter(Boolean))
    return [...names].flatMap((name) =>
      [...(domains.size === 0 ? [''] : domains)].map((domain) => ({ name, domain, suffix: 'optional port' })),
    )
  })
}

/** Whether both matchers list hosts of one label, and have none in common. No alert can then match both. */
export function listOtherHosts(one: Matcher, other: Matcher): boolean {
  if (one === other || one.name !== other.name) return false
  const [first, second] = [one, other].map((each) => readHostList(each)?.map(({ name }) => name.split(/[.:]/)[0]))
  return first !== undefined && second !== undefined && new Set(first).isDisjointFrom(new Set(second))
}

/** Splits a text at its commas and line breaks. A value may contain spaces. */
export function splitValues(text: string): readonly string[] {
  return [...new Set(text.split(/[,，\r\n]/).map((value) => value.trim()))].filter(Boolean)
}
