// Reads the shifts and the overrides, and changes the overrides.

import { useQuery } from '@tanstack/react-query'
import type { WireOverride, WirePostableOverride, WireShift } from '../../../features/rotas/schema.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { RequestOptions } from '../../api/client.ts'
import { useOperation } from '../../api/queries.ts'
import type { QueryName } from '../../api/query-names.ts'
import { useServices } from '../../services.tsx'

const overridesPath = 'api/tocsin/v1/overrides'

/**
 * The shifts of all rotas in a period.
 * @param assumed lists them as if one member replaced another in this period
 */
export function useShifts(from: Instant, to: Instant, assumed?: Readonly<Record<'replace' | 'by', string>>) {
  const query = new URLSearchParams({ from: new Date(from).toISOString(), to: new Date(to).toISOString(), ...assumed })
  return useRotaResource<readonly WireShift[]>(`api/tocsin/v1/shifts?${query}`)
}

/** The overrides that have not ended. */
export function useOverrides() {
  return useRotaResource<readonly WireOverride[]>(overridesPath)
}

/** Returns a function that lists who may replace a member: the others in all of that member's rotas. */
export function useColleagues(): (member: string) => readonly string[] {
  const lists = useOperation().data?.rotas?.map(({ members }) => members) ?? []
  return (member) =>
    [...new Set(lists.filter((list) => list.includes(member)).flat())].filter((name) => name !== member)
}

/** Returns functions that change overrides. They reject with an ApiError. */
export function useOverrideChanges() {
  const { client, queries, settings } = useServices()
  const change = <T>(path: string, options: RequestOptions): Promise<T> =>
    client.request<T>(path, options).finally(() => {
      for (const name of ['rotas', 'operation'] satisfies QueryName[])
        void queries.invalidateQueries({ queryKey: [name] })
    })
  return {
    add: (body: WirePostableOverride) => change<WireOverride>(overridesPath, { method: 'POST', body }),
    remove: (id: string) =>
      change(`${overridesPath}?${new URLSearchParams({ id, author: settings.creator.value })}`, { method: 'DELETE' }),
  }
}

function useRotaResource<T>(path: string) {
  const { client } = useServices()
  return useQuery({
    queryKey: ['rotas' satisfies QueryName, path],
    queryFn: ({ signal }) => client.readLive<T>(path, signal),
  })
}
