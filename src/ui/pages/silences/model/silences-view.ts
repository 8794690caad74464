// Reads and writes the state of the Silences page in its URL, such as
// `#/silences?state=expired&search=db&creator=ann&order=newest`. The page adds the matchers in Alertmanager's `filter`
// parameter to the search.

import { parseFilters } from '../../../filter/chip.ts'
import type { SearchParams } from '../../../url-search.ts'

export type SilenceState = 'active' | 'pending' | 'expired'

/** The page has two lists. `active` has the pending silences too, so that a planned one stays in sight. */
export const listedStates = ['active', 'expired'] as const
export type ListedState = (typeof listedStates)[number]

/**
 * `ending` sorts silences by their next start or end. Expired silences are sorted by their end, the latest first.
 * `mutes` sorts by the number of silenced alerts.
 */
export const silenceOrders = ['ending', 'newest', 'mutes', 'creator'] as const
export type SilenceOrder = (typeof silenceOrders)[number]

export interface SilencesView {
  readonly state: ListedState
  readonly search: string
  /** The exact name of the creator. '' selects all creators. */
  readonly creator: string
  readonly order: SilenceOrder
}

export function readSilencesView(params: SearchParams): SilencesView {
  const last = (name: string): string => params[name]?.at(-1) ?? ''
  const filters = parseFilters(params.filter ?? []).map(({ text }) => text)
  return {
    state: listedStates.find((state) => state === last('state')) ?? 'active',
    search: [last('search'), ...filters].filter((text) => text !== '').join(' '),
    creator: last('creator'),
    order: silenceOrders.find((order) => order === last('order')) ?? 'ending',
  }
}

/** Returns the URL parameters for a view. Omits parameters with default values. */
export function writeSilencesView({ state, search, creator, order }: SilencesView): SearchParams {
  return {
    ...(state === 'active' ? {} : { state: [state] }),
    ...(search === '' ? {} : { search: [search] }),
    ...(creator === '' ? {} : { creator: [creator] }),
    ...(order === 'ending' ? {} : { order: [order] }),
  }
}
