// Finds out when a silence was meant to apply before someone expired it. Only the history still knows.

import { useQuery } from '@tanstack/react-query'
import type { WireSilence } from '../../../api/v2/schema.ts'
import type { WireHistory } from '../../../features/history/schema.ts'
import { useServices } from '../../services.tsx'
import { wasEndedEarly } from '../../silences/wire-silence.ts'
import type { PlannedPeriod } from './draft.ts'

/** `planned` is undefined if the silence has not been ended early, or if the history does not have it. */
export function usePlannedPeriod(silence: WireSilence): {
  readonly isLoading: boolean
  readonly planned: PlannedPeriod | undefined
} {
  const { client } = useServices()
  const query = new URLSearchParams([
    ['text', silence.id],
    ['kind', 'silence created'],
    ['kind', 'silence changed'],
  ])
  const { data, isLoading } = useQuery({
    queryKey: ['planned-period', silence.id],
    queryFn: ({ signal }) => client.request<WireHistory>(`api/tocsin/v1/history?${query}`, { signal }),
    enabled: wasEndedEarly(silence),
  })
  const { startsAt, endsAt } = data?.entries.find((entry) => entry.silence === silence.id) ?? {}
  return {
    isLoading,
    planned: startsAt && endsAt ? { start: Date.parse(startsAt), end: Date.parse(endsAt) } : undefined,
  }
}
