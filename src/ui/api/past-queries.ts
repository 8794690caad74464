// The queries with which the pages of silences ask the history. Their data stays undefined if the history is off.

import { useQuery } from '@tanstack/react-query'
import type { WirePastAlerts, WirePastLabels } from '../../features/history/schema.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import { useServices } from '../services.tsx'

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
