// Reads the shifts and the overrides, and changes the overrides.

import { skipToken, useQuery } from '@tanstack/react-query'
import type { WireOverride, WirePostableOverride, WireShift } from '../../../features/rotas/schema.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { ApiError, type RequestOptions } from '../../api/client.ts'
import { useOperation } from '../../api/queries.ts'
import type { QueryName } from '../../api/query-names.ts'
import { useServices } from '../../services.tsx'

const overridesPath = 'api/tocsin/v1/overrides'

/**
 * The shifts of all rotas in a period.
 * @param from undefined means now
 * @param assumed lists them as if one member replaced another in this period
 */
export function useShifts(from: Instant | undefined, to: Instant, assumed?: Assumption) {
  return useRotaResource<readonly WireShift[]>(shiftsPath(from, to, assumed))
}

type Assumption = Readonly<Record<'replace' | 'by', string>>

function shiftsPath(from: Instant | undefined, to: Instant, assumed: Assumption | undefined): string {
  const start = from !== undefined && { from: new Date(from).toISOString() }
  const query = new URLSearchParams({ ...start, to: new Date(to).toISOString(), ...assumed })
  return `api/tocsin/v1/shifts?${query}`
}

/** Replaces `receiver` by `by` for a period. */
export type Cover = Pick<WireOverride, 'receiver' | 'by' | 'startsAt' | 'endsAt'>

/**
 * Asks the server who would be on call for what is left of a shift, if the cover were entered. That need not be `by`,
 * who may be replaced too, or be ahead in the line of a `next_in` rota. Undefined while it is not known.
 */
export function useTakers(shift: WireShift | undefined, cover: Cover | undefined): readonly string[] | undefined {
  const { clock } = useServices()
  const from = Date.parse(cover?.startsAt ?? '')
  const to = Date.parse(cover?.endsAt ?? '')
  const { data } = useRotaResource<readonly WireShift[]>(
    cover && shiftsPath(from, to, { replace: cover.receiver, by: cover.by }),
  )
  if (shift === undefined || data === undefined) return undefined
  const start = Math.max(Date.parse(shift.startsAt), clock.now())
  const during = data.filter(
    ({ rota, startsAt, endsAt }) => rota === shift.rota && Date.parse(endsAt) > start && startsAt < shift.endsAt,
  )
  return [...new Set(during.map(({ receiver }) => receiver))]
}

/** The overrides that have not ended. */
export function useOverrides() {
  return useRotaResource<readonly WireOverride[]>(overridesPath)
}

/** The rotas that are within the user's bounds. Without bounds, these are all. */
export function useOwnRotas() {
  return useOperation().data?.rotas?.filter(({ outOfBounds }) => !outOfBounds) ?? []
}

/** Returns a function that lists whom the user may let replace a member: the others in that member's rotas. */
export function useColleagues(): (member: string) => readonly string[] {
  const lists = useOwnRotas().map(({ members }) => members)
  return (member) =>
    [...new Set(lists.filter((list) => list.includes(member)).flat())].filter((name) => name !== member)
}

/**
 * Returns a function that says whom an override for a shift has to replace. That is whoever is on call, unless an admin
 * has brought that person in from outside the user's bounds.
 */
export function useReplaced(): (shift: WireShift) => string {
  const colleaguesOf = useColleagues()
  return ({ receiver, insteadOf = receiver }) => (colleaguesOf(receiver).length > 0 ? receiver : insteadOf)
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
    /** Resolves with false if the override had ended already, for example because a colleague was quicker. */
    async remove(id: string): Promise<boolean> {
      const query = new URLSearchParams({ id, author: settings.creator.value })
      try {
        await change(`${overridesPath}?${query}`, { method: 'DELETE' })
        return true
      } catch (error) {
        if (error instanceof ApiError && error.message.startsWith('there is no such override')) return false
        throw error
      }
    },
  }
}

/** Reads nothing without a path. */
function useRotaResource<T>(path: string | undefined) {
  const { client } = useServices()
  return useQuery({
    queryKey: ['rotas' satisfies QueryName, path],
    queryFn: path === undefined ? skipToken : ({ signal }) => client.readLive<T>(path, signal),
  })
}
