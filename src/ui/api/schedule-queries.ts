// Reads and changes schedules.

import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query'
import type {
  WireOccurrence,
  WireOccurrences,
  WirePeriod,
  WirePostableSchedule,
  WireRecurrence,
  WireSchedule,
  WireSkip,
} from '../../features/schedules/schema.ts'
import { type Instant, minute } from '../../model/time/instant.ts'
import { useServices } from '../services.tsx'
import { useDebounced } from '../use-debounced.ts'
import type { ApiClient, RequestOptions } from './client.ts'
import type { QueryName } from './query-names.ts'

const root = 'api/tocsin/v1/schedules'

/** All schedules. */
export function useSchedules() {
  return useScheduleResource<readonly WireSchedule[]>(root)
}

/** Returns the next occurrence of these schedules that will silence. Undefined if there is none, or it is unknown. */
export async function fetchNextOccurrence(
  client: ApiClient,
  ids: readonly string[],
): Promise<WireOccurrence | undefined> {
  const schedules = ids.length === 0 ? [] : await client.request<readonly WireSchedule[]>(root).catch(() => [])
  return schedules
    .flatMap(({ id, next }) => (ids.includes(id) ? next : []))
    .sort((one, other) => Date.parse(one.startsAt) - Date.parse(other.startsAt))
    .find(({ state }) => state === 'planned' || state === 'pending')
}

/** The occurrences of all schedules in a period. */
export function useOccurrences(from: Instant, to: Instant) {
  const period = new URLSearchParams({ from: new Date(from).toISOString(), to: new Date(to).toISOString() })
  return useScheduleResource<WireOccurrences>(`${root}/occurrences?${period}`)
}

/** The next ten occurrences of a recurrence, which is sent when the user pauses typing. */
export function usePreview({ exceptions = [], ...texts }: WireRecurrence) {
  const { client } = useServices()
  const parameters = new URLSearchParams([...Object.entries(texts), ...exceptions.map((each) => ['exceptions', each])])
  const query = useDebounced(String(parameters), 300)
  return useQuery({
    queryKey: ['schedule-preview', query],
    queryFn: ({ signal }) => client.request<readonly WirePeriod[]>(`${root}/preview?${query}`, { signal }),
    placeholderData: keepPreviousData,
    gcTime: 0,
  })
}

/** Returns functions that change schedules. They reject with an ApiError. */
export function useScheduleChanges() {
  const { client } = useServices()
  const queries = useQueryClient()
  const change = (path: string, options: RequestOptions): Promise<unknown> =>
    client.request(path, options).finally(() => {
      for (const name of ['schedules', 'silences', 'groups'] satisfies QueryName[])
        void queries.invalidateQueries({ queryKey: [name] })
    })
  return {
    save: (body: WirePostableSchedule) => change(root, { method: 'POST', body }),
    skip: (body: WireSkip) => change(`${root}/skip`, { method: 'POST', body }),
    remove: (id: string) => change(`api/tocsin/v1/schedule/${id}`, { method: 'DELETE' }),
  }
}

function useScheduleResource<T>(path: string) {
  const { client } = useServices()
  return useQuery({
    queryKey: ['schedules' satisfies QueryName, path],
    queryFn: ({ signal }) => client.readLive<T>(path, signal),
    // No event says that an occurrence has begun or ended.
    refetchInterval: minute,
    // The form must not begin with an outdated schedule.
    gcTime: 0,
  })
}
