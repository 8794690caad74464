// Checks that the members of each rota are ordinary receivers, and that `next_in` leads to a rota with rotations.

import type { DecodeContext } from '../../platform/schema/decode-context.ts'
import { type DecodedReceiver, hasIntegrations } from './schema/receiver-schema.ts'
import { startOfRotation } from './schema/rota-schema.ts'

/** @param suggest returns the hint for a name that no receiver has */
export function checkRotas(
  receivers: readonly DecodedReceiver[],
  context: DecodeContext,
  suggest: (name: string) => string,
): void {
  const byName = new Map(receivers.map((receiver) => [receiver.name, receiver]))
  for (const { name, rota } of receivers) {
    if (rota === undefined) continue
    const lastStart = Math.max(...rota.rotations.map((each) => startOfRotation(each, rota)))
    for (const rotation of rota.rotations) {
      // Whether it has ended depends on the time: see findDeletedMembers.
      const mayHaveEnded = startOfRotation(rotation, rota) < lastStart
      for (const [index, member] of rotation.receivers.entries()) {
        if (member === '' || (mayHaveEnded && !byName.has(member))) continue
        const problem = problemOfMember(member)
        if (problem) context.diagnostics.report(context.positionOfItem(rotation, 'receivers', index), ...problem)
      }
    }
    const problem = rota.nextIn === '' ? undefined : problemOfNextIn([name, rota.nextIn])
    if (problem) context.reportAt(rota, 'next_in', ...problem)
  }

  function problemOfMember(name: string): readonly [message: string, hint: string] | undefined {
    const member = byName.get(name)
    if (member === undefined)
      return [
        `there is no receiver "${name}"`,
        `${suggest(name)} If this member leaves, add a rotation without it, and keep its receiver until that begins.`,
      ]
    if (member.rota !== undefined)
      return [`"${name}" is a rota, and so cannot be a member`, 'List its members instead.']
    if (hasIntegrations(member) || context.faultyKeysOf(member).size > 0) return undefined
    return [
      `the receiver "${name}" has no integrations, so no one would be notified during its shift`,
      'Add an integration to it. For times when no one is on call, add time intervals to the route.',
    ]
  }

  function problemOfNextIn(path: readonly string[]): readonly [message: string, hint: string] | undefined {
    const name = path.at(-1) ?? ''
    const other = byName.get(name)
    if (path.indexOf(name) < path.length - 1)
      return [`next_in forms a cycle: ${path.join(' → ')}`, 'Give one of these rotas rotations instead.']
    if (other?.rota !== undefined) return other.rota.nextIn ? problemOfNextIn([...path, other.rota.nextIn]) : undefined
    // A later link is reported at the rota that has it.
    if (path.length > 2) return undefined
    return other === undefined
      ? [`there is no receiver "${name}"`, suggest(name)]
      : [`"${name}" is not a rota`, 'Use a receiver that has a `rota` key.']
  }
}
