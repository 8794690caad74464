// Decides whether a save leaves the time of an occurrence as it is. The server then keeps the edits of its silence, and
// the web UI warns about the others.

import type { Instant } from '../../model/time/instant.ts'
import type { WirePeriod } from './schema.ts'

/**
 * @param period the time that the schedule has given the occurrence so far
 * @param next the occurrences of the new version that have not ended
 */
export function keepsTime(period: WirePeriod, next: readonly WirePeriod[], now: Instant): boolean {
  const sameStart = next.find(({ startsAt }) => startsAt === period.startsAt)
  // An occurrence that lasts only because it was extended is in the past for both versions.
  return sameStart === undefined ? Date.parse(period.endsAt) <= now : sameStart.endsAt === period.endsAt
}
