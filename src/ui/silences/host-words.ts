// Describes values, and lists of hosts without their patterns. The functions are pure.

import { t } from '@lingui/core/macro'
import { machineNames } from '../../model/labels/label-ranks.ts'
import { type ListedHost, readHostList } from '../../model/matchers/host-list.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import { matcherText } from '../../model/matchers/typed-matchers.ts'
import { naturalKey } from '../natural-key.ts'

/** The labels whose values are hosts. Many alerts have one host in several of them. */
export const hostLabels: readonly string[] = [...machineNames, 'nodename']

/** The hosts of a list that may be followed by the same. */
export interface HostGroup {
  readonly hosts: readonly ListedHost[]
  /** Such as `(any port)`. Empty for exact values. */
  readonly note: string
}

/**
 * Returns the hosts of a pattern that Tocsin builds, or undefined for any other matcher. People write `db-1:.*`
 * themselves, so that is shown as they wrote it.
 */
export function suggestedHosts(matcher: Matcher): readonly ListedHost[] | undefined {
  const hosts = readHostList(matcher)
  return hosts?.some(({ suffix }) => suffix !== 'nothing' && suffix !== 'required port') ? hosts : undefined
}

/** Whether a matcher lists hosts, as exact values or on any port. */
export function listsHosts(matcher: Matcher): boolean {
  return (hostLabels.includes(matcher.name) ? readHostList : suggestedHosts)(matcher) !== undefined
}

/** Returns the name of a host with its domain, such as `db-1.dc.example`. */
export function hostName({ name, domain }: ListedHost): string {
  return valueInWords(name + domain)
}

/** Returns a value in quotes only if it could be misread without them, as in `a=""`, `a="b or c"` or `a="~b"`. */
export function valueInWords(value: string): string {
  return /^$|^[\s~=]|\s$|[,"']| (?:or|或) /.test(value) ? JSON.stringify(value) : value
}

/** Returns a text such as `db-1, db-2`. Hosts after `maxHosts` are only counted. */
export function hostNames(hosts: readonly ListedHost[], maxHosts = 10): string {
  const names = hosts.slice(0, maxHosts).map(hostName).join(', ')
  const more = hosts.length - maxHosts
  return more > 0 ? t`${names} and ${more} more` : names
}

/** Sorts hosts by their names, and groups them by what may follow these. */
export function hostGroups(hosts: readonly ListedHost[]): readonly HostGroup[] {
  const keyed = hosts.map((host) => ({ host, key: naturalKey(hostName(host)) }))
  const sorted = keyed.sort((one, other) => (one.key < other.key ? -1 : 1)).map(({ host }) => host)
  // Exact values come last, where no note follows them.
  return [...Map.groupBy(sorted, noteOf)]
    .map(([note, hosts]) => ({ note, hosts }))
    .sort((one, other) => Number(one.note === '') - Number(other.note === ''))
}

function noteOf({ domain, suffix }: ListedHost): string {
  if (suffix === 'nothing') return ''
  if (suffix === 'any domain or port') return t`(any domain or port)`
  return domain === '' ? t`(any port)` : t`(any port, domain optional)`
}

/** Like `matcherText`, but a list of hosts is `instance: db-1, db-2 (any port)`. */
export function matcherInWords(matcher: Matcher): string {
  const hosts = suggestedHosts(matcher)
  if (hosts === undefined) return matcherText(matcher)
  const groups = hostGroups(hosts).map(({ hosts, note }) => `${hostNames(hosts)} ${note}`.trim())
  return `${matcher.name}: ${groups.join('; ')}`
}
