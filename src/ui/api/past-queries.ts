// The queries with which the pages of silences ask the history. Their data stays undefined if the history is off.

import { useQuery } from '@tanstack/react-query'
import type { WireSilence } from '../../api/v2/schema.ts'
import type { WireHistory, WirePastAlerts, WirePastLabels } from '../../features/history/schema.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import { useServices } from '../services.tsx'
import { useSilences } from './queries.ts'

/** The past alerts that match all matchers. Fetches nothing without a matcher. */
export function usePastAlerts(matchers: readonly Matcher[]) {
  const { client } = useServices()
  const parameters = String(new URLSearchParams(matchers.map((matcher) => ['filter', String(matcher)])))
  return useQuery({
    queryKey: ['past-alerts', parameters],
    queryFn: ({ signal }) => client.request<WirePastAlerts>(`api/tocsin/v1/history/alerts?${parameters}`, { signal }),
    enabled: matchers.length > 0 && parameters.length < maxParameters,
    gcTime: 0,
  })
}

/** Servers and proxies refuse longer URLs. */
const maxParameters = 6000

/**
 * The labels of past alerts. While they are being fetched, the result is the previous one.
 * @param near texts that also find old alerts
 */
export function usePastLabels(near: readonly string[]) {
  const { client } = useServices()
  const texts = [...new Set(near)].filter(({ length }) => length > 1).slice(0, 10)
  const parameters = String(new URLSearchParams(texts.map((text) => ['near', text.slice(0, 60)])))
  return useQuery({
    queryKey: ['past-labels', parameters],
    queryFn: ({ signal }) => client.request<WirePastLabels>(`api/tocsin/v1/history/labels?${parameters}`, { signal }),
    placeholderData: (previous) => previous,
    gcTime: 0,
  })
}

/** Returns the id of the silence by which an edit has replaced this one, if there is one. */
export function useSuccessor(id: string): string | undefined {
  const { client } = useServices()
  const { data: silences = [] } = useSilences()
  const { data } = useQuery({
    queryKey: ['successor', id],
    queryFn: ({ signal }) =>
      client.request<WireHistory>(
        `api/tocsin/v1/history?${new URLSearchParams({ text: id, kind: 'silence created' })}`,
        { signal },
      ),
    gcTime: 0,
  })
  const own = silences.find((silence) => silence.id === id)
  // Only the history of the instance that has made the edit knows. Elsewhere, both silences have the time of the edit.
  const isFromSameEdit = ({ updatedAt, startsAt }: WireSilence): boolean =>
    own !== undefined && [startsAt, updatedAt].includes(own.updatedAt)
  return (
    data?.entries.find(({ replaces }) => replaces === id)?.silence ??
    silences.find((other) => other.id !== id && other.status.state !== 'expired' && isFromSameEdit(other))?.id
  )
}
