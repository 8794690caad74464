// Compiles pipelines and the expressions in them to closures. A mistake such as `{{ 1 2 }}` compiles to a closure that
// throws, because it must not matter in a branch that does not run.

import { unwrapped } from '../../../formats/go/value/inspect-value.ts'
import type { GoFunction, Value } from '../../../formats/go/value/value.ts'
import { excerpt } from '../syntax/excerpt.ts'
import type { Scope } from '../syntax/scope.ts'
import type { Expression, Path, Pipeline, Site, Stage } from '../syntax/tree.ts'
import { type Argument, constantArgument, constantAsAny, converted } from './arguments.ts'
import { type Apply, type Call, compileFunctionCall } from './calls.ts'
import { compileMember } from './compile-member.ts'
import type { Evaluate } from './rendering.ts'
import { compileTargets, compileVariable } from './variables.ts'

/** What the names in an expression refer to. */
export interface Bindings {
  readonly functions: ReadonlyMap<string, GoFunction>
  readonly scope: Scope
}

/** Compiles a pipeline, and declares its variables in the scope. Each stage costs one step of the budget. */
export function compilePipeline(pipeline: Pipeline, bindings: Bindings): Evaluate {
  const { scope } = bindings
  const firstSlot = scope.size
  const stages: Apply[] = []
  for (const stage of pipeline.stages) stages.push(compileStage(stage, stages.length > 0, bindings))
  const endSlot = scope.size
  const setters = compileTargets(pipeline, scope)
  return (run, dot) => {
    run.site = pipeline
    // These variables are declared in parentheses, which may be skipped.
    for (let slot = firstSlot; slot < endSlot; slot++) run.variables[slot] = null
    let value: Value
    for (let i = 0; i < stages.length; i++) {
      run.spend(1)
      value = unwrapped((stages[i] as Apply)(run, dot, value))
    }
    for (let i = 0; i < setters.length; i++) setters[i]?.(run, value)
    return value
  }
}

function compileStage(stage: Stage, isPiped: boolean, bindings: Bindings): Apply {
  const { head } = stage
  // Variables are declared from left to right, so the head is compiled before the arguments.
  const start = head.kind === 'path' ? compileReceiver(head, bindings) : compileValue(head, bindings)
  const args: Argument[] = []
  for (const argument of stage.args) args.push(compileArgument(argument, bindings))
  if (head.kind === 'path') return compileMember(start, { name: lastName(head), site: head, args, isPiped })
  if (head.kind === 'function') return compileFunction(head, { name: head.name, site: stage, args, isPiped }, bindings)
  if (args.length === 0 && !isPiped) return start
  return (run, dot) => {
    // If the variable is undefined, that error takes precedence.
    if (head.kind === 'variable') start(run, dot)
    if (head.kind !== 'pipeline') run.site = head
    throw new Error(`can't give argument to non-function ${excerpt(head)}`)
  }
}

function compileArgument(expression: Expression, bindings: Bindings): Argument {
  if (expression.kind === 'constant') return constantArgument(expression)
  const evaluate = compileValue(expression, bindings)
  return (run, dot, type) => converted(evaluate(run, dot), type)
}

/** Compiles an expression that has no arguments. */
function compileValue(expression: Expression, bindings: Bindings): Evaluate {
  switch (expression.kind) {
    case 'dot':
      return compileDot(expression)
    case 'constant':
      return reaching(expression, () => constantAsAny(expression))
    case 'variable':
      return reaching(expression, compileVariable(expression.name, bindings.scope))
    case 'function':
      return compileFunction(expression, bareCall(expression.name, expression), bindings)
    case 'path':
      return compileMember(compileReceiver(expression, bindings), bareCall(lastName(expression), expression))
    case 'pipeline':
      return compilePipeline(expression, bindings)
  }
}

/** Compiles a path without its last name, which is the only one that can have arguments. */
function compileReceiver(path: Path, bindings: Bindings): Evaluate {
  const { origin } = path
  // The most frequent case: `.Name`.
  if (origin.kind === 'dot' && path.names.length === 1) return compileDot(path)
  const members = path.names.slice(0, -1).map((name) => compileMember((_, value) => value, bareCall(name, path)))
  let start: Evaluate | undefined
  if (origin.kind === 'variable') start = compileVariable(origin.name, bindings.scope)
  else if (origin.kind !== 'dot') start = compileValue(origin, bindings)
  return (run, dot) => {
    run.site = path
    let value = start === undefined ? dot : start(run, dot)
    for (let i = 0; i < members.length; i++) value = (members[i] as Apply)(run, value)
    return value
  }
}

function compileDot(site: Site): Evaluate {
  return (run, dot) => {
    run.site = site
    return dot
  }
}

function compileFunction(name: Site, call: Call, { functions }: Bindings): Apply {
  // The parser has rejected unknown functions.
  return reaching(name, compileFunctionCall(functions.get(call.name) as GoFunction, call))
}

function bareCall(name: string, site: Site): Call {
  return { name, site, args: [], isPiped: false }
}

function lastName({ names }: Path): string {
  return names.at(-1) as string
}

/** Makes errors point to a site, until another one is reached. */
function reaching(site: Site, apply: Apply): Apply {
  return (run, dot, piped) => {
    run.site = site
    return apply(run, dot, piped)
  }
}
