// Converts silences to the items that the Silences page lists, and searches and sorts these items. All functions are
// pure.

import type { WireAlert, WireSilence } from '../../../../api/v2/schema.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { namesOn } from '../../../../model/silence-names.ts'
import type { Instant } from '../../../../model/time/instant.ts'
import { cached } from '../../../cached.ts'
import { type Labels, matchesAll } from '../../../filter/labels.ts'
import { fromWireMatcher } from '../../../silences/wire-silence.ts'
import { alertsBySilence } from './alert-index.ts'
import { searchSilences } from './silence-search.ts'
import { type SilenceTexts, silenceTexts } from './silence-texts.ts'
import type { ListedState, SilenceOrder, SilenceState } from './silences-view.ts'

export interface SilenceItem {
  readonly silence: WireSilence
  readonly matchers: readonly Matcher[]
  /** Further sets of matchers, and those for receivers. See WireSilence. */
  readonly alternatives: readonly (readonly Matcher[])[]
  readonly receivers: readonly (readonly Matcher[])[]
  readonly startsAt: Instant
  readonly endsAt: Instant
  readonly texts: SilenceTexts
}

export function toSilenceItem(silence: WireSilence): SilenceItem {
  const matchers = silence.matchers.map(fromWireMatcher)
  const alternatives = (silence.alternativeMatchers ?? []).map((set) => set.map(fromWireMatcher))
  const receivers = (silence.receiverMatchers ?? []).map((set) => set.map(fromWireMatcher))
  return {
    silence,
    matchers,
    alternatives,
    receivers,
    startsAt: Date.parse(silence.startsAt),
    endsAt: Date.parse(silence.endsAt),
    texts: silenceTexts(silence, matchers.concat(...alternatives, ...receivers)),
  }
}

/**
 * Returns the state of a silence. The page computes the state itself, because it can change between two responses of
 * the server.
 */
export function stateAt({ startsAt, endsAt }: Pick<SilenceItem, 'startsAt' | 'endsAt'>, now: Instant): SilenceState {
  if (now >= endsAt) return 'expired'
  return now < startsAt ? 'pending' : 'active'
}

/**
 * Returns the alerts that an active silence suppresses, or that a pending one matches. The server does not mark an
 * alert as silenced if that holds only for some receivers, so such a silence goes by its matchers too.
 */
export function alertsOf(item: SilenceItem, state: SilenceState, all: readonly WireAlert[]): readonly WireAlert[] {
  if (state === 'expired') return []
  if (state === 'active' && item.receivers.length === 0) return alertsBySilence(all).get(item.silence.id) ?? []
  return all.filter(({ labels }) => matchesLabels(item, labels))
}

/** Whether one of a silence's sets of matchers matches an alert. */
export function matchesLabels({ matchers, alternatives }: SilenceItem, labels: Labels): boolean {
  return [matchers, ...alternatives].some((set) => matchesAll(set, labels))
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
  /** Whether to list the `partial` results of the search too. */
  readonly hasPartial?: boolean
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
  /** Number of silences in the chosen state that only `hasPartial` lists. */
  readonly partialCount: number
  /** How many silences the list would have for each creator. */
  readonly creators: readonly CreatorCount[]
}

export function findSilences(all: readonly SilenceItem[], query: SilenceQuery): FoundSilences {
  const { meant, partial } = searchSilences(all, query.search, query.alerts ?? [])
  const listOf = (item: SilenceItem): ListedState => (stateAt(item, query.now) === 'expired' ? 'expired' : 'active')
  const byState = (some: readonly SilenceItem[]) =>
    Object.groupBy(
      some.filter(({ silence }) => query.creator === '' || namesOn(silence).includes(query.creator)),
      listOf,
    )
  const found = query.hasPartial ? [...meant, ...partial] : meant
  const listed = byState(found)
  const items = listed[query.state] ?? []
  const { sortedAs = (item) => item, now } = query
  const compare = comparatorFor(query)
  const isPlanned = (item: SilenceItem): number => Number(stateAt(item, now) === 'pending')
  return {
    items: items.sort((a, b) => isPlanned(a) - isPlanned(b) || compare(sortedAs(a), sortedAs(b))),
    counts: { active: listed.active?.length ?? 0, expired: listed.expired?.length ?? 0 },
    partialCount: byState(partial)[query.state]?.length ?? 0,
    creators: countByCreator(found.filter((item) => listOf(item) === query.state)),
  }
}

function comparatorFor({ order, state, alerts = [], now }: SilenceQuery): (a: SilenceItem, b: SilenceItem) => number {
  const byNextChange = (a: SilenceItem, b: SilenceItem): number => {
    if (a.startsAt > now && b.startsAt > now) return a.startsAt - b.startsAt
    return state === 'expired' ? b.endsAt - a.endsAt : a.endsAt - b.endsAt
  }
  const countOf = cached((item: SilenceItem) => alertsOf(item, 'active', alerts).length)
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
function countByCreator(all: readonly SilenceItem[]): readonly CreatorCount[] {
  const counts = new Map<string, number>()
  for (const name of all.flatMap(({ silence }) => namesOn(silence))) counts.set(name, (counts.get(name) ?? 0) + 1)
  return [...counts]
    .map(([name, count]) => ({ name, count }))
    .sort((a, b) => b.count - a.count || (a.name < b.name ? -1 : 1))
}
