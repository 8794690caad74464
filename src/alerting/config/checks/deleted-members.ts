// Finds members of rotas whose receivers were deleted too early.

import { nearestName } from '../../../model/nearest-name.ts'
import { endOfRotation } from '../../../model/rota.ts'
import { timestampOf } from '../../../model/time/timestamp.ts'
import type { Problem } from '../../../platform/schema/config-error.ts'
import type { DecodedConfig } from '../config.ts'
import { startOfRotation } from '../schema/rota-schema.ts'
import type { CheckedConfig } from './config-check.ts'

/**
 * Returns a problem for each name without a receiver in a rotation that has not ended.
 * @param severity 'warning' at the start of a server, which must also come up if its clock is behind
 */
export function findDeletedMembers(
  { config, decoded, context, now }: DecodedConfig & Pick<CheckedConfig, 'now'>,
  severity: 'error' | 'warning',
): readonly Problem[] {
  const consequence = severity === 'warning' ? '; the next member takes its shifts, and reloads are rejected' : ''
  const known = config.receivers.map(({ name }) => name)
  return decoded.receivers.flatMap(({ name, rota: written }) => {
    const rota = config.rotas.get(name)
    if (written === undefined || rota?.deleted === undefined) return []
    return written.rotations.flatMap((rotation) => {
      const start = startOfRotation(rotation, written)
      const position = rota.rotations.findIndex(({ from }) => from === start)
      const end = endOfRotation(rota, position)
      if (end <= now) return []
      return rotation.receivers.flatMap((member, index) => {
        if (!rota.deleted?.has(member)) return []
        const nearest = nearestName(member, known)
        const question = nearest === undefined ? '' : `Did you mean "${nearest}"? `
        return context.diagnostics.locate(severity, {
          range: context.positionOfItem(rotation, 'receivers', index).range,
          message: `there is no receiver "${member}"${consequence}`,
          hint: `${question}If this member leaves, keep its receiver until this rotation ends at ${timestampOf(end).text}.`,
        })
      })
    })
  })
}
