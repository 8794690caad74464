// Finds what a save takes away from a schedule, so that the web UI and the commands can say it. The functions are pure.

import type { Instant } from '../../model/time/instant.ts'
import type { WireOccurrence, WirePeriod, WireSchedule } from './schema.ts'

/**
 * Returns the running occurrences that end at once, because the new version has none at this time.
 * @param next the occurrences of the new version
 */
export function endedOccurrences(
  before: WireSchedule,
  next: readonly WirePeriod[],
  now: Instant,
): readonly WireOccurrence[] {
  const isRunning = ({ startsAt, endsAt }: WirePeriod): boolean =>
    Date.parse(startsAt) <= now && now < Date.parse(endsAt)
  // One that lasts only because it was extended is an edit: see `keepsTime`.
  const running = before.next.filter((each) => each.state === 'active' && isRunning(each.planned ?? each))
  return next.some(isRunning) ? [] : running
}

/** Returns the skips of coming occurrences that are gone. A new skip is the nearest old one, which has moved. */
export function droppedSkips(before: WireSchedule, saved: WireSchedule, now: Instant): readonly WireOccurrence[] {
  const onlyIn = ({ skipped = [] }: WireSchedule, other: WireSchedule): WireOccurrence[] =>
    skipped.filter(({ startsAt }) => !other.skipped?.some((each) => each.startsAt === startsAt))
  const startOf = ({ startsAt }: WirePeriod): Instant => Date.parse(startsAt)
  const gone = onlyIn(before, saved)
  for (const added of onlyIn(saved, before)) {
    const distances = gone.map((each) => Math.abs(startOf(each) - startOf(added)))
    gone.splice(distances.indexOf(Math.min(...distances)), 1)
  }
  return gone.filter((each) => startOf(each) > now)
}
