// Decides which overrides a silencer with bounds may add and remove.

import { findMismatch } from '../../alerting/rotas/override-rules.ts'
import { formatBounds, matchersOf } from '../../alerting/rotas/rota-bounds.ts'
import type { OverrideInput, RotaStore } from '../../alerting/rotas/rota-store.ts'
import { implies } from '../../model/matchers/implies.ts'
import { type Bounds, membersFrom, type Override } from '../../model/rota.ts'

/**
 * Returns why its bounds forbid an override. Both members must be in a rota within them, so that no team puts another
 * team's member on call. The store refuses what no one may do, such as naming an unknown member.
 */
export function checkAddition(override: OverrideInput, store: RotaStore): string | undefined {
  const { receiver, startsAt, bounds } = override
  const all = store.staffedWithin(undefined)
  const own = [...all].flatMap(([name, rota]) => (membersFrom(rota, startsAt).includes(receiver) ? name : []))
  if (bounds === undefined || own[0] === undefined) return undefined
  const within = store.staffedWithin(bounds)
  const refusal = `you may only override in rotas within ${formatBounds(bounds)}`
  if (!own.some((name) => within.has(name)))
    return `${refusal}: ${receiver} is in no such rota, because ${store.whyOutside(own[0], bounds)}`
  const mismatch = findMismatch(override, within)
  return mismatch && findMismatch(override, all) === undefined ? `${refusal}: ${mismatch.problem}` : undefined
}

/**
 * Returns why a silencer with these bounds may not remove an override. That does not depend on whose shift it is,
 * because a later override may put its member on call.
 */
export function checkRemoval(override: Override, store: RotaStore, bounds: Bounds | undefined): string | undefined {
  if (bounds === undefined) return undefined
  const own = matchersOf(bounds)
  if (override.bounds && matchersOf(override.bounds).every((each) => own.some((binding) => implies(each, binding))))
    return undefined
  const reached = store.rotasReachedBy(override)
  const outside = reached.find((name) => !store.rotasWithin(bounds).has(name))
  if (reached.length > 0 && outside === undefined) return undefined
  const reason = outside === undefined ? 'this one is in no such rota' : store.whyOutside(outside, bounds)
  return `you may only remove overrides that stay in rotas within ${formatBounds(bounds)}: ${reason}`
}
