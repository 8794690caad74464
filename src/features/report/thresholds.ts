// The figures in the rules of the findings. The page states them.

import { day, hour, minute } from '../../model/time/instant.ts'

export const thresholds = {
  /** Fewer cases are chance. */
  cases: 5,
  /** Many instances that fail at once are one incident. */
  occasions: 3,
  /** So are failures within this time, or within a twelfth of a short period. */
  occasionGap: 6 * hour,
  shortLife: 10 * minute,
  flapGap: 30 * minute,
  /** A day at the default `repeat_interval`. */
  repeats: 6,
  /** Whoever sets a shorter `repeat_interval` wants the repeats, for example for a dead man's switch. */
  intendedRepeat: hour,
  burstGroups: 3,
  burstLength: 5 * minute,
  silencedPercent: 95,
  /** An alert that still fires this long after its acknowledgement may have been forgotten. */
  staleAcknowledgement: 7 * day,
  /** Someone who was woken is still awake for this long. */
  awake: 15 * minute,
} as const
