// GET, POST and DELETE /api/tocsin/v1/overrides.

import { matchersOf } from '../../alerting/rotas/rota-bounds.ts'
import type { RotaStore } from '../../alerting/rotas/rota-store.ts'
import { invalidRequest, refusal } from '../../api/api-route.ts'
import { isUserName } from '../../api/identity/identity.ts'
import { emptyResponse, errorResponse } from '../../api/response/api-response.ts'
import { notOnDisk, unwrittenChange } from '../../api/response/record-responses.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { defineRoute, type TocsinRoute } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import { type Bounds, coverageOf, type Override } from '../../model/rota.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { Services } from '../feature.ts'
import { checkAddition, checkRemoval } from './override-access.ts'
import { WireOverride, WirePostableOverride } from './schema.ts'

type CheckedOverride = Override & { readonly problem?: string | undefined }

const refusals = { 400: invalidRequest, 403: refusal("A rota is outside the role's bounds"), 500: unwrittenChange }

export function overrideRoutes(
  rotas: RotaStore,
  { clock, scheduler, capacity }: Pick<Services, 'clock' | 'scheduler' | 'capacity'>,
): readonly TocsinRoute[] {
  return [
    defineRoute({
      method: 'GET',
      path: '/overrides',
      permission: 'read',
      summary: 'List the overrides',
      responses: { 200: { description: 'Those that have not ended, by their starts', schema: w.list(WireOverride) } },
      async handle({ caller }) {
        const listing = listOverrides(rotas, (override) => listedOverride(override, rotas, caller?.grant.bounds))
        return { json: await runWithinBudget(listing, scheduler.startJob()) }
      },
    }),
    defineRoute({
      method: 'POST',
      path: '/overrides',
      permission: 'silence',
      summary: "Replace a member for a time, in every rota within the client's bounds",
      body: WirePostableOverride,
      responses: {
        200: { description: 'The new override, or with `kept` an existing one', schema: WireOverride },
        ...refusals,
      },
      async handle({ body: { receiver, by, startsAt = 0, endsAt, createdBy: claimed, comment }, caller }) {
        const createdBy = caller?.identity?.name ?? claimed
        if (!isUserName(createdBy)) return errorResponse(400, 'createdBy must be a name of 1 to 256 characters')
        const bounds = caller?.grant.bounds
        const optional = { ...(comment && { comment }), ...(bounds && { bounds }) }
        // Each deleted override leaves a tombstone.
        const noRoom = capacity.refusesToEnter(1, () => 0)
        if (noRoom !== undefined) return errorResponse(400, noRoom)
        const input = { receiver, by, startsAt: Math.max(startsAt, clock.now()), endsAt, createdBy, ...optional }
        const forbidden = checkAddition(input, rotas)
        if (forbidden !== undefined) return errorResponse(403, forbidden)
        const added = rotas.addOverride(input)
        if ('refusal' in added) return errorResponse(400, added.refusal)
        const error = await added.written
        if (error !== undefined) return notOnDisk(error)
        return { json: { ...wireOverride(added.override, rotas), ...(added.isKept && { kept: true }) } }
      },
    }),
    defineRoute({
      method: 'DELETE',
      path: '/overrides',
      permission: 'silence',
      summary: 'End an override now, or cancel one that has not begun',
      query: {
        id: w.about(w.text, 'The id of the override.'),
        author: w.optional(w.text, 'Who ends it, for the history. A login has priority.'),
      },
      responses: { 200: { description: 'It has ended' }, 404: refusal('There is no such override'), ...refusals },
      async handle({ query: { id, author }, caller }) {
        const override = rotas.getOverride(id)
        if (override === undefined) return errorResponse(404, 'there is no such override, or it has ended')
        const forbidden = checkRemoval(override, rotas, caller?.grant.bounds)
        if (forbidden !== undefined) return errorResponse(403, forbidden)
        const error = await rotas.removeOverride(override, caller?.identity?.name ?? author?.slice(0, 200))
        return error === undefined ? emptyResponse : notOnDisk(error)
      },
    }),
  ]
}

/** Converts the overrides that have not ended. Yields after each. */
export function* listOverrides<T>(
  rotas: RotaStore,
  convert: (override: CheckedOverride) => T,
): Generator<void, readonly T[], void> {
  const listed: T[] = []
  for (const override of rotas.overrides()) {
    listed.push(convert(override))
    yield
  }
  return listed
}

/**
 * Only the list says that an override is superseded. The Status page and the log say of a problem that the replaced
 * member is paged, which the later override prevents.
 */
function listedOverride(override: CheckedOverride, store: RotaStore, bounds: Bounds | undefined): WireOverride {
  const access = checkRemoval(override, store, bounds) !== undefined && { outOfBounds: true }
  const wire = { ...wireOverride(override, store), ...access }
  if (wire.rotas === undefined) return wire
  const superseding = store.rotasSuperseding(override)
  const rotas = wire.rotas.filter((name) => !superseding.includes(name))
  if (superseding.length === 0 || rotas.length > 0) return { ...wire, rotas }
  const problem = `a later override of ${override.receiver} covers this period`
  return { ...wireOverride({ ...override, problem }, store), ...access }
}

/** Converts an override, and adds its effect. */
export function wireOverride(override: CheckedOverride, rotas: RotaStore): WireOverride {
  const { id, receiver, by, startsAt, endsAt, createdBy, comment, bounds, problem } = override
  const period = { startsAt: isoTime(startsAt), endsAt: isoTime(endsAt) }
  const effect = problem === undefined ? effectOf(override, rotas) : { problem }
  const excludedRotas = rotas.rotasExcludedFrom(override)
  const limits = {
    ...(bounds && { bounds: matchersOf(bounds).map((matchers) => ({ matchers: matchers.map(String) })) }),
    ...(excludedRotas.length > 0 && { excludedRotas }),
  }
  return { id, receiver, by, ...period, createdBy, ...(comment && { comment }), ...effect, ...limits }
}

/** Returns the rotas for which an override was made, and which a reload has taken out of its bounds. */
export function lostRotas({ madeFor = [], bounds }: Override, store: RotaStore): readonly string[] {
  const within = store.rotasWithin(bounds)
  return madeFor.filter((name) => store.all.has(name) && !within.has(name))
}

function effectOf(override: Override, store: RotaStore): Pick<WireOverride, 'rotas' | 'formerRotas'> {
  const rotas = store.rotasChangedBy(override)
  const within = store.rotasWithin(override.bounds)
  // An override covers Monday to Monday, and a new rotation moves the member's week to begin on Wednesday.
  const coversLess = (name: string): boolean => {
    const rota = store.all.get(name)
    const before = override.covered?.find(({ rota }) => rota === name)
    const now = rota && before && coverageOf(rota, override)
    return before !== undefined && now !== undefined && (now.time < before.time || now.cuts > before.cuts)
  }
  const formerRotas =
    override.madeFor?.filter((name) => within.has(name) && (!rotas.includes(name) || coversLess(name))) ?? []
  return { rotas, ...(formerRotas.length > 0 && { formerRotas }) }
}
