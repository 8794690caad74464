// Reads the history from a server, oldest entries first. The API has only the opposite order, and a long history does
// not fit into memory. So a first pass notes the cursors and the ids of the pages, and a second one fetches them again.

import type { WireHistory, WireHistoryEntry } from '../../../features/history/schema.ts'
import type { ApiClient, Parameters } from './api-client.ts'

/** The most that the API allows. */
const entriesPerPage = 1000

/** Up to this many entries stay in memory after the first pass, so that a short history is fetched only once. */
const maxKeptEntries = 5000

/** A page of the first pass. */
export interface HistoryPage {
  readonly ids: readonly number[]
  /** Returns the entries with these ids, oldest first, except those that the server has deleted since. */
  entries(): Promise<readonly WireHistoryEntry[]>
}

export interface FoundPages {
  /** Oldest first. No page is empty. */
  readonly pages: readonly HistoryPage[]
  /** Whether more entries match than the limit allows. */
  readonly hasOlder: boolean
}

/**
 * Finds the latest entries that match a query. The time limit of `api` applies to each request.
 * @throws CommandLineError, as do the pages
 */
export async function findPages(api: ApiClient, query: Parameters, limit: number): Promise<FoundPages> {
  const pages: HistoryPage[] = []
  let count = 0
  let cursor: string | undefined
  do {
    // One entry more than the limit shows whether the list is cut.
    const { entries, next } = await fetchPage(api, query, { cursor, limit: limit + 1 - count })
    const wanted = entries.slice(0, limit - count)
    if (wanted.length > 0)
      pages.push(count < maxKeptEntries ? keptPage(wanted) : notedPage(api, query, { cursor, ids: idsOf(wanted) }))
    count += entries.length
    cursor = next
  } while (cursor !== undefined && count <= limit)
  return { pages: pages.reverse(), hasOlder: count > limit }
}

function keptPage(entries: readonly WireHistoryEntry[]): HistoryPage {
  return { ids: idsOf(entries), entries: async () => entries.toReversed() }
}

/**
 * The second response may end earlier than the first: a search has a time limit, and an expiry that is recorded late
 * gets a place among older entries. Selecting by id ensures that no entry is lost or repeated.
 */
function notedPage(
  api: ApiClient,
  query: Parameters,
  { cursor: start, ids }: { readonly cursor: string | undefined; readonly ids: readonly number[] },
): HistoryPage {
  return {
    ids,
    async entries() {
      const missing = new Set(ids)
      const found: WireHistoryEntry[] = []
      let cursor = start
      do {
        const { entries, next } = await fetchPage(api, query, { cursor, limit: entriesPerPage })
        found.push(...entries.filter(({ id }) => missing.delete(id)))
        cursor = next
      } while (cursor !== undefined && missing.size > 0)
      return found.reverse()
    },
  }
}

function fetchPage(
  api: ApiClient,
  query: Parameters,
  { cursor, limit }: { readonly cursor: string | undefined; readonly limit: number },
): Promise<WireHistory> {
  api.restartTimeout()
  return api.get<WireHistory>('api/tocsin/v1/history', { key: 'entries' }, [
    ...query,
    ...(cursor === undefined ? [] : [['cursor', cursor] as const]),
    ['limit', String(Math.min(entriesPerPage, limit))],
  ])
}

function idsOf(entries: readonly WireHistoryEntry[]): readonly number[] {
  return entries.map(({ id }) => id)
}
