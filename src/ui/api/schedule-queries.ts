// Reads schedules, and keeps them current.

import { keepPreviousData, type QueryClient, useQuery, useQueryClient } from '@tanstack/react-query'
import type {
  WireOccurrence,
  WireOccurrences,
  WirePeriod,
  WireRecurrence,
  WireSchedule,
} from '../../features/schedules/schema.ts'
import { type Instant, minute } from '../../model/time/instant.ts'
import { useServices } from '../services.tsx'
import { useDebounced } from '../use-debounced.ts'
import type { ApiClient } from './client.ts'
import type { QueryName } from './query-names.ts'
import { previewPath, schedulesPath } from './schedule-writes.ts'

/** All schedules. */
export function useSchedules() {
  return useScheduleResource<readonly WireSchedule[]>(schedulesPath)
}

/** Returns the next occurrence of these schedules that will silence. Undefined if there is none, or it is unknown. */
export async function fetchNextOccurrence(
  client: ApiClient,
  ids: readonly string[],
): Promise<WireOccurrence | undefined> {
  const schedules = ids.length === 0 ? [] : await client.request<readonly WireSchedule[]>(schedulesPath).catch(() => [])
  return schedules
    .flatMap(({ id, next }) => (ids.includes(id) ? next : []))
    .sort((one, other) => Date.parse(one.startsAt) - Date.parse(other.startsAt))
    .find(({ state }) => state === 'planned' || state === 'pending')
}

/** The occurrences of all schedules in a period. */
export function useOccurrences(from: Instant, to: Instant) {
  const period = new URLSearchParams({ from: new Date(from).toISOString(), to: new Date(to).toISOString() })
  return useScheduleResource<WireOccurrences>(`${schedulesPath}/occurrences?${period}`)
}

/** The next ten occurrences of a recurrence, which is sent when the user pauses typing. */
export function usePreview(recurrence: WireRecurrence) {
  const { client } = useServices()
  const path = useDebounced(previewPath(recurrence), 300)
  return useQuery({
    queryKey: ['schedule-preview', path],
    queryFn: ({ signal }) => client.request<readonly WirePeriod[]>(path, { signal }),
    placeholderData: keepPreviousData,
    gcTime: 0,
  })
}

/** Returns a function that runs a change of a schedule, and then reloads what it may have affected. */
export function useScheduleChange(): <T>(change: (client: ApiClient) => Promise<T>) => Promise<T> {
  const { client } = useServices()
  const queries = useQueryClient()
  return (change) =>
    change(client).finally(() => {
      for (const name of ['schedules', 'silences', 'groups'] satisfies QueryName[])
        void queries.invalidateQueries({ queryKey: [name] })
    })
}

/** Updates the list before it is reloaded, so that the user's next change is based on the saved version. */
export function showSavedSchedule(queries: QueryClient, saved: WireSchedule): void {
  queries.setQueryData<readonly WireSchedule[]>(['schedules' satisfies QueryName, schedulesPath], (list) =>
    list?.map((each) => (each.id === saved.id ? saved : each)),
  )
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
