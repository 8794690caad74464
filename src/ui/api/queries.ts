// The queries for all data that the page reads from the server. Components share the responses, and LiveUpdates
// refetches them.

import { queryOptions, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { WireOperation } from '../../api/tocsin/operation-schema.ts'
import type { WireGroups, WireReceiverRecord, WireRoutes } from '../../api/tocsin/schema.ts'
import type { WireViews } from '../../api/tocsin/views-schema.ts'
import type { WireSilence, WireStatus } from '../../api/v2/schema.ts'
import type { WireAcknowledgementDefaults } from '../../features/acknowledgements/schema.ts'
import type { WireProblems } from '../../features/conditions/schema.ts'
import type { WireDeadLetter } from '../../features/dead-letters/schema.ts'
import type { WireExplanation } from '../../features/explain/schema.ts'
import type { WireHeartbeats } from '../../features/heartbeats/schema.ts'
import type { WireHistorySummary } from '../../features/history/schema.ts'
import type { WireRotas } from '../../features/rotas/schema.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { formatMatchers, Matcher } from '../../model/matchers/matcher.ts'
import { type Duration, type Instant, minute, second } from '../../model/time/instant.ts'
import { type Services, useServices } from '../services.tsx'
import type { ApiClient } from './client.ts'
import { ApiError, OlderServerError } from './client.ts'
import type { QueryName } from './query-names.ts'
import { reuseUnchanged } from './reuse-unchanged.ts'

interface GroupsOptions {
  /** Refetches the groups at least this often, even if nothing has changed. */
  readonly refetchInterval?: Duration
}

/**
 * The parameters of a window: the first active alerts. If the server has few enough alerts, it ignores the parameters,
 * and sends all alerts in all states.
 */
export const firstAlerts = 'window=250&silenced=false&inhibited=false&muted=false&order=severity&group_by=alertname'

const firstGroups = { queryKey: [], parameters: firstAlerts }
const allGroups = { queryKey: ['all'], parameters: '' }

/** The groups with their alerts: all of them, or only the first if there are too many. */
export function useGroups(options: GroupsOptions = {}) {
  return useGroupsQuery({ ...options, ...firstGroups })
}

/** Like `useAllGroups`, for an action that needs them once. Rejects with an ApiError. */
export function fetchAllGroups(services: Services): Promise<WireGroups> {
  return services.queries.fetchQuery(groupsQuery(services, allGroups))
}

/**
 * Makes a complete response the result of `useAllGroups`. Fetching again may bring an older one, because pages share
 * each window for a moment.
 */
export async function setAllGroups({ queries }: Services, groups: WireGroups): Promise<void> {
  const isWindow = queries.getQueryData<WireGroups>(['groups'])?.window !== undefined
  const { queryKey: own, parameters } = isWindow ? allGroups : firstGroups
  const queryKey = ['groups' satisfies QueryName, ...own]
  await queries.cancelQueries({ queryKey, exact: true })
  queries.setQueryData<LoadedGroups>(queryKey, { ...groups, parameters })
}

/**
 * All groups with all of their alerts. This is slow with many alerts, so only pages that cannot do without it should
 * use it.
 */
export function useAllGroups() {
  const first = useGroups()
  const isWindow = first.data?.window !== undefined
  const all = useGroupsQuery({ ...allGroups, isEnabled: isWindow })
  return isWindow ? all : first
}

/**
 * The groups of a window with other parameters than `firstAlerts`. While it is being fetched, the result is the
 * previous window.
 * @param parameters undefined means `firstAlerts`
 */
export function useGroupsWindow(parameters: string | undefined, options: GroupsOptions = {}) {
  const first = useGroups(options)
  const isOther = first.data?.window !== undefined && parameters !== undefined
  const other = useGroupsQuery({ ...options, queryKey: [parameters], parameters: parameters ?? '', isEnabled: isOther })
  const { data, isFetched } = isOther ? other : first
  // The query's own `isError` is false during each retry.
  const isError = data === undefined && isFetched
  const [previous, setPrevious] = useState(data)
  if (data !== undefined && data !== previous) setPrevious(data)
  return { data: data ?? (isError ? undefined : previous), isError }
}

/**
 * The labels of all alerts that a window was chosen from. They are not fetched after each change, because counting is
 * expensive for the server.
 * @param parameters those of the window. Undefined fetches nothing
 */
export function useLabelCounts(parameters: string | undefined) {
  const { client } = useServices()
  return useQuery({
    queryKey: ['label-counts', parameters],
    queryFn: async ({ signal }) =>
      (await client.request<WireGroups>(`api/tocsin/v1/groups?${parameters}&window=1&labels=true`, { signal })).window
        ?.labels ?? [],
    enabled: parameters !== undefined,
    refetchInterval: 30 * second,
    staleTime: 30 * second,
    gcTime: minute,
  })
}

/** A response, with the parameters of its request. */
export interface LoadedGroups extends WireGroups {
  readonly parameters: string
}

interface GroupsQuery extends GroupsOptions {
  /** What distinguishes the query from other queries of groups. */
  readonly queryKey: readonly (string | undefined)[]
  readonly parameters: string
  readonly isEnabled?: boolean
}

/**
 * Requests a window before a component asks for it, so that the server works while the browser renders.
 * @param parameters undefined means `firstAlerts`. Others are ignored if the page has all alerts
 */
export function prefetchGroups(services: Services, parameters?: string): void {
  const { queries } = services
  const isOther = parameters !== undefined && queries.getQueryData<WireGroups>(['groups'])?.window !== undefined
  const query = isOther ? { queryKey: [parameters], parameters } : firstGroups
  void queries.prefetchQuery(groupsQuery(services, query))
}

function useGroupsQuery(query: GroupsQuery) {
  return useQuery(groupsQuery(useServices(), query))
}

function groupsQuery(
  { client, clock }: Services,
  { queryKey, parameters, refetchInterval, isEnabled = true }: GroupsQuery,
) {
  return queryOptions<LoadedGroups>({
    queryKey: ['groups' satisfies QueryName, ...queryKey],
    enabled: isEnabled,
    refetchInterval: refetchInterval ?? false,
    // Each change of the filter makes another query, so the page cannot keep all of them.
    ...(queryKey.length > 0 && { gcTime: minute }),
    queryFn: async ({ signal }) => {
      const groups = await client.readLive<WireGroups>(`api/tocsin/v1/groups?${parameters}`, signal)
      clock.synchronize(Date.parse(groups.now))
      return { ...groups, parameters }
    },
    // The type assertions are correct, because both arguments are responses to this query.
    structuralSharing: (previous, next) => reuseUnchanged(previous as LoadedGroups | undefined, next as LoadedGroups),
  })
}

/** Why the receivers of an alert are or are not notified, and what has happened to the alert. */
export function useExplanation(fingerprint: string) {
  const { client } = useServices()
  return useQuery({
    queryKey: ['explanations' satisfies QueryName, fingerprint],
    queryFn: ({ signal }) =>
      client.readLive<WireExplanation>(`api/tocsin/v1/explain?fingerprint=${fingerprint}`, signal),
  })
}

/**
 * What happens to an alert with these labels, which need not exist.
 * @param labels undefined asks nothing
 * @param at undefined means now
 */
export function useExplanationOf(labels: LabelSet | undefined, at: Instant | undefined) {
  const { client } = useServices()
  // A matcher quotes the names of labels that need it.
  const matchers = [...(labels ?? [])].map(([name, value]) => new Matcher('=', name, value))
  const query = new URLSearchParams({ labels: formatMatchers(matchers) })
  if (at !== undefined) query.set('at', new Date(at).toISOString())
  return useQuery({
    queryKey: ['explanations' satisfies QueryName, String(query)],
    enabled: labels !== undefined,
    queryFn: ({ signal }) => client.readLive<WireExplanation>(`api/tocsin/v1/explain?${query}`, signal),
  })
}

/**
 * What has happened on the last day. It is fetched each minute instead of after each change, because counting is
 * expensive for the server.
 * @param matchers alerts that do not match all of them do not count
 * @param receiver the only receiver whose notifications count. '' means all
 */
export function useHistorySummary(matchers: readonly Matcher[], receiver = '') {
  const { client } = useServices()
  const parameters = new URLSearchParams([
    ...matchers.map((matcher) => ['filter', String(matcher)]),
    ...(receiver === '' ? [] : [['receiver', receiver]]),
  ])
  return useQuery({
    queryKey: ['history-summary', String(parameters)],
    queryFn: ({ signal }) =>
      client.request<WireHistorySummary>(`api/tocsin/v1/history/summary?${parameters}`, { signal }),
    refetchInterval: minute,
    staleTime: minute,
    placeholderData: (previous) => previous,
  })
}

/** All silences, including expired ones, in the server's order. */
export function useSilences() {
  return useResource<readonly WireSilence[]>('silences', 'api/v2/silences')
}

export function useStatus() {
  return useResource<WireStatus>('status', 'api/v2/status')
}

/** The receivers, with the last success and failure of each integration. */
export function useReceiverRecords({ isEnabled = true } = {}) {
  return useResource<readonly WireReceiverRecord[]>('receiver-records', 'api/tocsin/v1/receivers', {
    enabled: isEnabled,
  })
}

/** The notifications that were refused permanently, newest first. */
export function useDeadLetters() {
  return useResource<readonly WireDeadLetter[]>('dead-letters', 'api/tocsin/v1/dead-letters')
}

export function useRoutes() {
  return useResource<WireRoutes>('routes', 'api/tocsin/v1/routes')
}

type Operation = WireOperation & WireHeartbeats & WireRotas & WireAcknowledgementDefaults & Partial<WireProblems>

/** The state of the server's configuration and storage. */
export function useOperation() {
  return useResource<Operation>('operation', 'api/tocsin/v1/operation')
}

/** The views of the Alerts page that everyone sees. */
export function useSharedViews() {
  return useResource<WireViews>('views', 'api/tocsin/v1/views')
}

const heartbeatPollInterval: Duration = 10 * second

/**
 * Like `useOperation`, but polls if the server has heartbeats, because the live updates do not report their arrival.
 */
export function useHeartbeats() {
  const { data } = useOperation()
  const hasHeartbeats = data?.heartbeats !== undefined || data?.outboundHeartbeat !== undefined
  return useResource<Operation>('operation', 'api/tocsin/v1/operation', {
    refetchInterval: hasHeartbeats && heartbeatPollInterval,
  })
}

function useResource<T>(
  name: QueryName,
  path: string,
  options: { refetchInterval?: Duration | false; enabled?: boolean } = {},
) {
  const { client } = useServices()
  return useQuery({ queryKey: [name], queryFn: ({ signal }) => client.readLive<T>(path, signal), ...options })
}

/**
 * Whether a request failed because no silence has the id. The server responds with 404, or with 422 when the id is
 * malformed.
 */
export function isNotFound(error: Error | null): boolean {
  return error instanceof ApiError && (error.status === 404 || error.status === 422)
}

/** Returns the latest version of a silence, or of the one that continues it. Rejects with an ApiError. */
export function fetchLatestSilence(client: Pick<ApiClient, 'request'>, id: string): Promise<WireSilence> {
  return client.request<WireSilence>(`api/tocsin/v1/silence/${encodeURIComponent(id)}/latest`).catch((error: Error) => {
    // A server that lacks the route does not say that the silence is gone.
    throw isNotFound(error) && !error.message.includes('silence not found') ? new OlderServerError() : error
  })
}

export function silencePath(id: string): string {
  return `api/v2/silence/${encodeURIComponent(id)}`
}
