// Compiles the uses of variables. Names are resolved to slots once, so a rendering does not search for them.

import type { Value } from '../../../formats/go/value/value.ts'
import type { Scope, Variable } from '../syntax/scope.ts'
import type { Pipeline } from '../syntax/tree.ts'
import type { Evaluate, Rendering } from './rendering.ts'

/** Compiles the reading of a variable. */
export function compileVariable(name: string, scope: Scope): Evaluate {
  const variable = scope.find(name)
  return (run) => run.variables[slotOf(run, variable, name)] as Value
}

/** Returns a setter for each variable on the left of `=` or `:=`. With `:=`, also declares them. */
export function compileTargets(
  { targets, operator }: Pipeline,
  scope: Scope,
): ((run: Rendering, value: Value) => void)[] {
  return targets.map((name) => {
    const declared = operator === ':=' ? scope.declare(name) : undefined
    const variable = scope.find(name)
    return (run, value) => {
      run.variables[declared?.slot ?? slotOf(run, variable, name)] = value
    }
  })
}

/** A declaration can be skipped, as in `or true ($x := 1)`. The name then still means the earlier `$x`. */
function slotOf({ variables }: Rendering, innermost: Variable | undefined, name: string): number {
  for (let variable = innermost; variable !== undefined; variable = variable.hidden) {
    if (variables[variable.slot] !== null) return variable.slot
  }
  throw new Error(`undefined variable: ${name}`)
}
