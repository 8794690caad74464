// Finds the overrides that may have been entered because of others, and that outlast them. The function is pure.

import type { WireOverride } from '../../../features/rotas/schema.ts'

/**
 * If Bob covers for Ann, these are Ann's covers for Bob, which may be the other half of a swap, and the overrides by
 * which Bob has passed that time on. It is a guess, so the page only offers to end them.
 */
export function relatedOverrides(
  ended: readonly WireOverride[],
  all: readonly WireOverride[],
): readonly WireOverride[] {
  const open = all.filter((each) => !ended.includes(each) && !each.outOfBounds)
  // A set's iteration includes what is added meanwhile, so this follows a shift through any number of members.
  const passedOn = new Set(ended)
  for (const { by, startsAt, endsAt } of passedOn)
    for (const each of open)
      if (each.receiver === by && each.startsAt < endsAt && startsAt < each.endsAt) passedOn.add(each)
  const isInReturn = ({ receiver, by }: WireOverride): boolean =>
    ended.some((each) => each.by === receiver && each.receiver === by)
  return [...new Set([...passedOn, ...open.filter(isInReturn)])].slice(ended.length)
}
