// Converts silences to the items that the Silences page lists, and searches and sorts these items. All functions are
// pure.

import type { WireAlert, WireSilence } from '../../../../api/v2/schema.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import type { Instant } from '../../../../model/time/instant.ts'
import { matchesAll } from '../../../filter/labels.ts'
import { fromWireMatcher } from '../../../silences/wire-silence.ts'
import type { ListedState, SilenceOrder, SilenceState } from './silences-view.ts'

export interface SilenceItem {
  readonly silence: WireSilence
  readonly matchers: readonly Matcher[]
  /** Further sets of matchers, and those for receivers. See WireSilence. */
  readonly alternatives: readonly (readonly Matcher[])[]
  readonly receivers: readonly (readonly Matcher[])[]
  readonly startsAt: Instant
  readonly endsAt: Instant
  /** The text that the search looks at: matchers, creator, comment, annotations and id, in lower case. */
  readonly searchText: string
}

export function toSilenceItem(silence: WireSilence): SilenceItem {
  const matchers = silence.matchers.map(fromWireMatcher)
  const alternatives = (silence.alternativeMatchers ?? []).map((set) => set.map(fromWireMatcher))
  const receivers = (silence.receiverMatchers ?? []).map((set) => set.map(fromWireMatcher))
  const all = [matchers, ...alternatives, ...receivers].flat()
  const annotations = Object.entries(silence.annotations ?? {}).flat()
  return {
    silence,
    matchers,
    alternatives,
    receivers,
    startsAt: Date.parse(silence.startsAt),
    endsAt: Date.parse(silence.endsAt),
    searchText: [...all, ...all.flatMap(spelledOut), silence.createdBy, silence.comment, ...annotations, silence.id]
      .join('\n')
      .toLowerCase(),
  }
}

/** A pattern with more combinations of its alternatives is not spelled out further. */
const maxSpellings = 100

/** Returns a matcher for each alternative of a pattern such as `db-(2|4)\.example\.org`, without its escapes. */
function spelledOut({ type, name, value }: Matcher): readonly string[] {
  const texts = [value]
  for (const text of type === '=~' ? texts : []) {
    const [, before = '', list = text, after = ''] = /^([^(]*)\((?:\?:)?([^()]*)\)(.*)$/s.exec(text) ?? []
    if (texts.length < maxSpellings && text !== list.split('|')[0])
      texts.push(...list.split('|').map((each) => before + each + after))
  }
  return texts.map((text) => text.replaceAll('\\', '')).flatMap((text) => [`${name}=${text}`, `${name}="${text}"`])
}

/**
 * Returns the state of a silence. The page computes the state itself, because it can change between two responses of
 * the server.
 */
export function stateAt({ startsAt, endsAt }: Pick<SilenceItem, 'startsAt' | 'endsAt'>, now: Instant): SilenceState {
  if (now >= endsAt) return 'expired'
  return now < startsAt ? 'pending' : 'active'
}

const indexes = new WeakMap<readonly WireAlert[], ReadonlyMap<string, readonly WireAlert[]>>()

/** Reads each response once, however many lines ask. */
function alertsBySilence(all: readonly WireAlert[]): ReadonlyMap<string, readonly WireAlert[]> {
  const known = indexes.get(all)
  if (known !== undefined) return known
  const index = new Map<string, WireAlert[]>()
  for (const alert of all) {
    for (const id of alert.status.silencedBy) {
      const own = index.get(id) ?? []
      own.push(alert)
      index.set(id, own)
    }
  }
  indexes.set(all, index)
  return index
}

/** Returns the alerts that an active silence suppresses, or that a pending one matches. */
export function alertsOf(item: SilenceItem, state: SilenceState, all: readonly WireAlert[]): readonly WireAlert[] {
  if (state !== 'pending') return alertsBySilence(all).get(item.silence.id) ?? []
  return all.filter(({ labels }) => [item.matchers, ...item.alternatives].some((set) => matchesAll(set, labels)))
}

/** Returns the next time at which a silence starts or ends, or undefined when there is none. */
export function nextStateChange(items: readonly SilenceItem[], now: Instant): Instant | undefined {
  let next = Number.POSITIVE_INFINITY
  for (const { startsAt, endsAt } of items) {
    if (startsAt > now && startsAt < next) next = startsAt
    if (endsAt > now && endsAt < next) next = endsAt
  }
  return next === Number.POSITIVE_INFINITY ? undefined : next
}

export interface SilenceQuery {
  readonly search: string
  /** The exact name of the creator. '' selects all creators. */
  readonly creator: string
  readonly state: ListedState
  readonly order: SilenceOrder
  readonly now: Instant
  /** Returns the version of a silence by which it is sorted, such as the one before it was extended. */
  readonly sortedAs?: (item: SilenceItem) => SilenceItem
  /** A search also finds a silence by the labels of the alerts that it suppresses. */
  readonly alerts?: readonly WireAlert[] | undefined
}

export interface FoundSilences {
  /** The silences that match the query, sorted by its `order`. The pending ones come last. */
  readonly items: readonly SilenceItem[]
  /** Number of silences that match the search and the creator, by state. */
  readonly counts: Readonly<Record<ListedState, number>>
}

export function findSilences(all: readonly SilenceItem[], query: SilenceQuery): FoundSilences {
  const tests = searchTerms(query.search).map((term) => testFor(term, query.alerts ?? []))
  const counts = { active: 0, expired: 0 }
  const items: SilenceItem[] = []
  for (const item of all) {
    if (query.creator !== '' && item.silence.createdBy !== query.creator) continue
    if (!tests.every((test) => test(item))) continue
    const state = stateAt(item, query.now) === 'expired' ? 'expired' : 'active'
    counts[state]++
    if (state === query.state) items.push(item)
  }
  const { sortedAs = (item) => item, now } = query
  const compare = comparatorFor(query)
  const isPlanned = (item: SilenceItem): number => Number(stateAt(item, now) === 'pending')
  return { items: items.sort((a, b) => isPlanned(a) - isPlanned(b) || compare(sortedAs(a), sortedAs(b))), counts }
}

/** A term is a part of a text that the silence shows, or a value or a label that it covers. */
function testFor(term: string, alerts: readonly WireAlert[]): (item: SilenceItem) => boolean {
  const lower = term.toLowerCase()
  const [, name, value = term] = /^([^=!~"]+)="?([^~].*?)"?$/.exec(term) ?? []
  const hasTerm = ({ labels }: WireAlert): boolean =>
    name === undefined
      ? Object.values(labels).some((each) => each.toLowerCase().includes(lower))
      : labels[name] === value
  const ids = new Set(
    alerts.flatMap((alert) => (alert.status.silencedBy.length > 0 && hasTerm(alert) ? alert.status.silencedBy : [])),
  )
  // A pattern that matches any value would be found by every search.
  const covers = (matcher: Matcher): boolean =>
    matcher.type === '=~' &&
    matcher.matches(value) &&
    (name === undefined ? !matcher.matches('\u{1f6a8}') : matcher.name === name)
  return ({ silence, searchText, matchers, alternatives }) =>
    searchText.includes(lower) || ids.has(silence.id) || [matchers, ...alternatives].some((set) => set.some(covers))
}

/**
 * Splits a search into terms at spaces and commas, except within quotes. For example, `a="b c"` is one term. Braces
 * around it are left out.
 */
export function searchTerms(search: string): readonly string[] {
  return search.replace(/^\s*\{(.*)\}\s*$/, '$1').match(/(?:"(?:[^"\\]|\\.)*"|[^\s,])+/g) ?? []
}

function comparatorFor({ order, state, alerts = [], now }: SilenceQuery): (a: SilenceItem, b: SilenceItem) => number {
  const byNextChange = (a: SilenceItem, b: SilenceItem): number => {
    if (a.startsAt > now && b.startsAt > now) return a.startsAt - b.startsAt
    return state === 'expired' ? b.endsAt - a.endsAt : a.endsAt - b.endsAt
  }
  const countOf = (item: SilenceItem): number => alertsOf(item, 'active', alerts).length
  switch (order) {
    case 'ending':
      return byNextChange
    case 'newest':
      return (a, b) => Date.parse(b.silence.updatedAt) - Date.parse(a.silence.updatedAt)
    case 'mutes':
      return (a, b) => countOf(b) - countOf(a) || byNextChange(a, b)
    case 'creator':
      return (a, b) => a.silence.createdBy.localeCompare(b.silence.createdBy) || byNextChange(a, b)
    default:
      return order satisfies never
  }
}

export interface CreatorCount {
  readonly name: string
  readonly count: number
}

/** Returns the creators of silences with the number of their silences. The creator with the most silences is first. */
export function countByCreator(all: readonly SilenceItem[]): readonly CreatorCount[] {
  const counts = new Map<string, number>()
  for (const { silence } of all) counts.set(silence.createdBy, (counts.get(silence.createdBy) ?? 0) + 1)
  return [...counts]
    .map(([name, count]) => ({ name, count }))
    .sort((a, b) => b.count - a.count || (a.name < b.name ? -1 : 1))
}
