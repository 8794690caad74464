// Finds rotations whose date is probably mistyped.

import { Location } from '../../../formats/go/time/location.ts'
import { parseLocalTime } from '../../../model/time/zoned-time.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { CheckedConfig } from './config-check.ts'

/**
 * Finds rotations that begin before the one above them. People add a rotation at the end, and with last year's date it
 * never applies.
 */
export function* checkRotationOrder({ decoded, context }: CheckedConfig): Generator<Finding> {
  for (const { rotations, location = Location.utc } of decoded.receivers.flatMap(({ rota }) => rota ?? [])) {
    const starts = rotations.map(({ from }) => parseLocalTime(from, location)?.first ?? 0)
    for (const [index, rotation] of rotations.entries()) {
      if ((starts[index] ?? 0) >= (starts[index - 1] ?? 0)) continue
      yield {
        range: context.positionOf(rotation, 'from').range,
        message: 'this rotation begins before the one above it, and ends when that one begins',
        hint: 'Check its date, or list the rotations in date order.',
      }
    }
  }
}
