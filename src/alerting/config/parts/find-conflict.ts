// Finds names that two parts define. A name stays with the part that has it, so that a change in one part cannot
// displace another.

import type { Problem } from '../../../platform/schema/config-error.ts'
import type { Definition, Part, PartVersion } from './part.ts'

/** A part that has to be refused. */
export interface Conflict {
  readonly part: Part
  readonly problem: Problem
}

/**
 * Returns the first part that defines a name of another one. A new name goes to the part that comes first.
 * @param previous the last good versions, by the names of their parts
 */
export function findConflict(parts: readonly Part[], previous: ReadonlyMap<string, PartVersion>): Conflict | undefined {
  const claims = parts.flatMap((part) => {
    const held = new Set(previous.get(part.name)?.definitions.map(describe))
    return part.definitions.map((definition) => ({ part, definition, isNew: !held.has(describe(definition)) }))
  })
  const owners = new Map<string, string>()
  for (const { part, definition } of claims.sort((a, b) => Number(a.isNew) - Number(b.isNew))) {
    const what = describe(definition)
    const owner = owners.get(what)
    owners.set(what, part.name)
    if (owner === undefined) continue
    const place = { file: part.file ?? part.name, line: definition.line, column: 1 }
    const hint = 'Rename it. Anything shared by several parts belongs in the main file.'
    return { part, problem: { severity: 'error', ...place, message: `${owner} defines ${what} already`, hint } }
  }
  return undefined
}

function describe({ kind, name }: Definition): string {
  return `the ${kind} "${name}"`
}
