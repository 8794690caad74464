// Finds the groups whose routes were edited while the server was down. These groups continue with their keys, as after
// a reload (plan-adoption.ts). As a result, no one is notified again, and the resolutions still close the incidents
// that were opened under these keys.

import { readGroupName } from '../routing/route-identity.ts'
import type { GroupTimer, NamedTimer } from './group-timers.ts'
import type { GroupAssignment } from './plan-adoption.ts'

/** Whether the group with this key has notified the assignment's receiver that the assignment's alert is firing. */
export type HasNotified = (groupKey: string, assignment: GroupAssignment) => boolean

/**
 * Matches each saved timer whose group no longer exists to a new group with the same receiver and labels. Returns the
 * timers by the names of the new groups.
 */
export function movedTimers(
  assignments: readonly GroupAssignment[],
  saved: Iterable<NamedTimer>,
  hasNotified: HasNotified,
): ReadonlyMap<string, GroupTimer> {
  const timers = new Map(Array.from(saved, (timer) => [timer.name, timer]))
  const newcomers = assignments.filter(({ name }) => !timers.has(name))
  for (const { name } of assignments) timers.delete(name)
  const orphans = Map.groupBy(
    timers.values().flatMap((timer) => {
      const name = readGroupName(timer.name)
      return name === undefined ? [] : [{ ...name, timer: { ...timer, groupKey: timer.groupKey ?? name.groupKey } }]
    }),
    ({ receiver, labels }) => `${receiver}:${labels}`,
  )
  const moved = new Map<string, GroupTimer>()
  // Several old timers may fit a new group. The first pass prefers one whose group has sent an alert of the new group.
  for (const fits of orphans.size === 0 ? [] : [hasNotified, () => true]) {
    for (const assignment of newcomers) {
      const { name, route, labels } = assignment
      const candidates = (!moved.has(name) && orphans.get(`${route.receiver}:${labels}`)) || []
      const found = candidates.find(({ timer }) => fits(timer.groupKey, assignment))
      if (found === undefined) continue
      moved.set(name, found.timer)
      candidates.splice(candidates.indexOf(found), 1)
    }
  }
  return moved
}
