// GET, POST and DELETE /api/tocsin/v1/overrides.

import type { RotaStore } from '../../alerting/rotas/rota-store.ts'
import { invalidRequest, refusal } from '../../api/api-route.ts'
import type { Caller } from '../../api/identity/caller.ts'
import { isUserName } from '../../api/identity/identity.ts'
import { type ApiResponse, emptyResponse, errorResponse } from '../../api/response/api-response.ts'
import { notOnDisk, unwrittenChange } from '../../api/response/record-responses.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { defineRoute, type TocsinRoute } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import type { Override } from '../../model/rota.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { WireOverride, WirePostableOverride } from './schema.ts'

type CheckedOverride = Override & { readonly problem?: string | undefined }

const refusals = { 400: invalidRequest, 403: refusal('The role has bounds'), 500: unwrittenChange }

export function overrideRoutes(rotas: RotaStore, scheduler: FairScheduler): readonly TocsinRoute[] {
  return [
    defineRoute({
      method: 'GET',
      path: '/overrides',
      permission: 'read',
      summary: 'List the overrides',
      responses: { 200: { description: 'Those that have not ended, by their starts', schema: w.list(WireOverride) } },
      handle: async () => ({
        json: await runWithinBudget(listOverrides(rotas, markSuperseded(rotas)), scheduler.startJob()),
      }),
    }),
    defineRoute({
      method: 'POST',
      path: '/overrides',
      permission: 'silence',
      summary: 'Replace a member in every rota for a time',
      body: WirePostableOverride,
      responses: {
        200: { description: 'The new override, or with `kept` an existing one', schema: WireOverride },
        ...refusals,
      },
      async handle({ body: { receiver, by, startsAt = 0, endsAt, createdBy: claimed, comment }, caller }) {
        const bounded = refuseBounds(caller)
        if (bounded !== undefined) return bounded
        const createdBy = caller?.identity?.name ?? claimed
        if (!isUserName(createdBy)) return errorResponse(400, 'createdBy must be a name of 1 to 256 characters')
        const added = rotas.addOverride({ receiver, by, startsAt, endsAt, createdBy, ...(comment && { comment }) })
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
        const bounded = refuseBounds(caller)
        if (bounded !== undefined) return bounded
        const written = rotas.removeOverride(id, caller?.identity?.name ?? author?.slice(0, 200))
        if (written === undefined) return errorResponse(404, 'there is no such override, or it has ended')
        const error = await written
        return error === undefined ? emptyResponse : notOnDisk(error)
      },
    }),
  ]
}

/** Converts overrides, by default all that have not ended. Yields after each. */
export function* listOverrides(
  rotas: RotaStore,
  overrides: Iterable<CheckedOverride> = rotas.overrides(),
): Generator<void, readonly WireOverride[], void> {
  const listed: WireOverride[] = []
  for (const override of overrides) {
    listed.push(wireOverride(override, rotas))
    yield
  }
  return listed
}

/**
 * Only the list has this problem. The Status page and the log say of a problem that the replaced member is paged, which
 * the later override prevents.
 */
function* markSuperseded(rotas: RotaStore): Generator<CheckedOverride> {
  for (const override of rotas.overrides())
    yield override.problem === undefined && rotas.isSuperseded(override)
      ? { ...override, problem: `a later override of ${override.receiver} covers this period` }
      : override
}

export function wireOverride(override: CheckedOverride, rotas: RotaStore): WireOverride {
  const { id, receiver, by, startsAt, endsAt, createdBy, comment, problem } = override
  const period = { startsAt: isoTime(startsAt), endsAt: isoTime(endsAt) }
  const effect = problem === undefined ? effectOf(override, rotas) : { problem }
  return { id, receiver, by, ...period, createdBy, ...(comment && { comment }), ...effect }
}

function effectOf(override: Override, store: RotaStore): Pick<WireOverride, 'rotas' | 'formerRotas'> {
  const rotas = store.rotasChangedBy(override)
  const formerRotas = override.madeFor?.filter((name) => store.all.has(name) && !rotas.includes(name)) ?? []
  return { rotas, ...(formerRotas.length > 0 && { formerRotas }) }
}

function refuseBounds(caller: Caller | undefined): ApiResponse | undefined {
  if (caller?.grant.bounds === undefined) return undefined
  return errorResponse(
    403,
    'an override redirects the pages of all alerts, so it needs the role silencer without bounds',
  )
}
