// Reads the history from the server, page by page, and adds new entries at the top.

import { useInfiniteQuery, useQueries, useQuery, useQueryClient } from '@tanstack/react-query'
import { useMemo } from 'react'
import type { WireHistory, WireHistoryEntry } from '../../../../features/history/schema.ts'
import { type Duration, minute } from '../../../../model/time/instant.ts'
import { isMisdirected } from '../../../api/client.ts'
import type { QueryName } from '../../../api/query-names.ts'
import { type Services, useServices } from '../../../services.tsx'
import { type HistoryPages, withLatest } from './history-pages.ts'
import { type HistoryView, historyParameters, writeHistoryView } from './history-view.ts'

/** How long the page remembers the results of an earlier search, so that the Back button shows them at once. */
const cacheTime: Duration = 5 * minute

export interface History {
  /** Newest first. Undefined until the first page has arrived. */
  readonly entries: readonly WireHistoryEntry[] | undefined
  /** The host name of the instance that has the entries, if there may be others. */
  readonly instance: string | undefined
  /** Whether `entries` belong to the previous view, because those of the new view have not arrived. */
  readonly isPrevious: boolean
  /** Why the last request failed. */
  readonly error: Error | null
  readonly hasOlder: boolean
  /**
   * Loads older entries, unless a request is under way. A response may have no entries although there are older ones,
   * because the server limits the time of a search.
   */
  readonly loadOlder: () => void
  readonly isLoading: boolean
}

/**
 * @param isFollowing whether new entries appear at the top. False while the user reads further down, so the text does
 * not move.
 */
export function useHistory(view: HistoryView, isFollowing: boolean): History {
  const services = useServices()
  const queries = useQueryClient()
  const key = keyOf(view)
  const pages = useInfiniteQuery({
    queryKey: ['history', key],
    queryFn: ({ pageParam, signal }) => requestPage(services, view, { cursor: pageParam, signal }),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ next }: WireHistory) => next,
    placeholderData: (previous) => previous,
    gcTime: cacheTime,
  })
  const { data, error, isPlaceholderData, isFetching, hasNextPage, fetchNextPage } = pages
  // LiveUpdates refetches this query after each change, because it reads only the newest page. The query above would
  // read all pages again.
  const latest = useQuery({
    queryKey: ['latest-history' satisfies QueryName, key],
    queryFn: async ({ signal }) => {
      // The list stays with one instance for as long as that can be reached.
      const instanceOf = queries.getQueryData<HistoryPages>(['history', key])?.pages[0]?.entries[0]?.id
      const page = await requestPage(services, view, { instanceOf, isLive: true, signal }).catch((error) =>
        isMisdirected(error) ? requestPage(services, view, { isLive: true, signal }) : Promise.reject(error),
      )
      queries.setQueryData<HistoryPages>(['history', key], (known) => withLatest(known, page))
      return null // the result is in the other query
    },
    initialData: null,
    enabled: isFollowing && !isFetching,
    gcTime: cacheTime,
  })
  const entries = useMemo(() => data?.pages.flatMap(({ entries }) => entries), [data])
  return {
    entries,
    instance: data?.pages[0]?.instance,
    isPrevious: isPlaceholderData,
    error,
    hasOlder: hasNextPage,
    loadOlder: () => {
      if (!isFetching && !latest.isFetching) void fetchNextPage()
    },
    isLoading: isFetching || latest.isFetching,
  }
}

/** Returns for each view whether it has any entries. Undefined until the server has responded. */
export function useHasResults(views: readonly HistoryView[]): readonly (boolean | undefined)[] {
  const services = useServices()
  const results = useQueries({
    queries: views.map((view) => ({
      queryKey: ['has-history', keyOf(view)],
      queryFn: ({ signal }: { readonly signal: AbortSignal }) => requestPage(services, view, { limit: 1, signal }),
      gcTime: 0,
    })),
  })
  // A response without entries but with a next page means that the search reached its time limit. The next page may
  // have entries.
  return results.map(({ data }) => data && (data.entries.length > 0 || data.next !== undefined))
}

function keyOf(view: HistoryView): string {
  return JSON.stringify(writeHistoryView(view))
}

interface PageOptions {
  readonly cursor?: string | undefined
  /** The id of an entry, whose instance has to answer. */
  readonly instanceOf?: number | undefined
  readonly limit?: number
  /** Whether `LiveUpdates` waits for the page. */
  readonly isLive?: boolean
  readonly signal: AbortSignal
}

function requestPage(
  { client, clock }: Pick<Services, 'client' | 'clock'>,
  view: HistoryView,
  { cursor, instanceOf, limit, isLive, signal }: PageOptions,
): Promise<WireHistory> {
  const parameters = historyParameters(view, clock.now())
  if (cursor !== undefined) parameters.set('cursor', cursor)
  if (instanceOf !== undefined) parameters.set('instance_of', String(instanceOf))
  if (limit !== undefined) parameters.set('limit', String(limit))
  const path = `api/tocsin/v1/history?${parameters}`
  return isLive ? client.readLive(path, signal) : client.request(path, { signal })
}
