// Finds rotations whose date is probably mistyped.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { startOfRotation } from '../schema/rota-schema.ts'
import type { CheckedConfig } from './config-check.ts'

/**
 * Finds rotations that begin before the one above them. People add a rotation at the end, and with last year's date it
 * never applies.
 */
export function* checkRotationOrder({ decoded, context }: CheckedConfig): Generator<Finding> {
  for (const rota of decoded.receivers.flatMap(({ rota }) => rota ?? [])) {
    const { rotations } = rota
    const starts = rotations.map((each) => startOfRotation(each, rota))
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
