// Reports the entries of an overlay that do not fit its main file.

import { nearestName } from '../../../model/nearest-name.ts'
import type { Diagnostics, Finding } from '../../../platform/schema/diagnostics.ts'
import type { Located } from '../../../platform/schema/yaml/yaml-node.ts'

/** Reports a key of the overlay that the main file has too, or an earlier entry of the overlay. */
export function reportSetTwice(
  key: string,
  { at, other }: Readonly<Record<'at' | 'other', Located>>,
  diagnostics: Diagnostics,
): void {
  const file = diagnostics.addedFileOf(other) === undefined ? ' of the main file' : ''
  diagnostics.report(at, `${key} is also set in line ${diagnostics.lineOf(other)}${file}`, 'Remove one of the two.')
}

/** Describes a name that is not among those of the main file. */
export function unknownReceiver(name: string, names: readonly string[]): Pick<Finding, 'message' | 'hint'> {
  const nearest = nearestName(name, names)
  const remedy = isOfResource(name)
    ? 'Its resource is gone, or Tocsin reads it as a part, which the overlay cannot refer to.'
    : 'Define it there, or remove this entry.'
  return {
    message: `the main file has no receiver "${name}"`,
    hint: nearest === undefined ? remedy : `Did you mean "${nearest}"?`,
  }
}

/**
 * Reports an entry that selects nothing. That is only a warning for a receiver that the Operator has made of an
 * AlertmanagerConfig resource: a team may change or delete its resource at any time, which must not keep the whole
 * configuration from being loaded.
 */
export function reportUnused(finding: Finding, receiver: string, diagnostics: Diagnostics): void {
  if (isOfResource(receiver)) diagnostics.warn(finding, finding.message, finding.hint)
  else diagnostics.report(finding, finding.message, finding.hint)
}

/** Such a receiver is named NAMESPACE/RESOURCE/RECEIVER. */
function isOfResource(receiver: string): boolean {
  return receiver.split('/').length >= 3
}
