// Compiles calls of functions and methods, and charges the budget for the size of their arguments and results.

import { isTrue, textIn, typeName, unwrapped } from '../../../formats/go/value/inspect-value.ts'
import {
  type GoFunction,
  GoMap,
  type GoMethod,
  type GoType,
  rawValueType,
  type Signature,
  Slice,
  type Value,
} from '../../../formats/go/value/value.ts'
import { reportIfBug } from '../../bug-reports.ts'
import { BudgetError } from '../budget.ts'
import { excerpt } from '../syntax/excerpt.ts'
import type { Site } from '../syntax/tree.ts'
import { type Argument, converted } from './arguments.ts'
import type { Rendering } from './rendering.ts'

/** A compiled stage of a pipeline. `piped` is the result of the previous stage. */
export type Apply = (run: Rendering, dot: Value, piped?: Value) => Value

/** Like `Apply`, for a member of `owner`. */
export type Invoke = (run: Rendering, dot: Value, piped?: Value, owner?: Value) => Value

/** A call, as the template has it. */
export interface Call {
  readonly name: string
  /** Where an error of the callee is reported. */
  readonly site: Site
  readonly args: readonly Argument[]
  /** Whether the result of the previous stage is a further argument. */
  readonly isPiped: boolean
}

/** This many characters or items cost one step of the budget. */
export const sizePerStep = 4

/** Compiles the call of a template function. */
export function compileFunctionCall(callee: GoFunction, call: Call): Apply {
  const problem = countProblem(callee, call)
  if (problem !== undefined) return failing(problem)
  if (call.name === 'and' || call.name === 'or') return firstWithTruth(call.name === 'or', call)
  if (call.name === 'call') return rejectedCall(call)
  const { parameters, call: apply } = callee
  return invocation({ parameters, call: (_, values, run) => apply(values, run) }, call)
}

/** Compiles the call of a method. */
export function compileMethodCall(callee: GoMethod, call: Call): Invoke {
  const problem = countProblem(callee, call) ?? callee.uncallable
  return problem === undefined ? invocation(callee, call) : failing(problem)
}

function countProblem({ parameters, isVariadic }: Signature, { name, args, isPiped }: Call): string | undefined {
  const count = args.length + Number(isPiped)
  if (isVariadic ? count >= parameters.length - 1 : count === parameters.length) return undefined
  const numbers = isVariadic
    ? `at least ${parameters.length - 1} got ${args.length}`
    : `${parameters.length} got ${count}`
  return `wrong number of args for ${name}: want ${numbers}`
}

function invocation({ parameters, call }: GoMethod, { name, site, args, isPiped }: Call): Invoke {
  // The last parameter of a variadic function takes all further arguments.
  const types = Array.from({ length: args.length + Number(isPiped) }, (_, i) => parameters[i] ?? parameters.at(-1))
  return (run, dot, piped, owner) => {
    const values = new Array<Value>(types.length)
    let size = sizeOf(owner)
    for (let i = 0; i < types.length; i++) {
      const type = types[i] as GoType
      values[i] = i < args.length ? (args[i] as Argument)(run, dot, type) : converted(piped, type)
      size += sizeOf(values[i])
    }
    try {
      run.spend(size / sizePerStep)
      const result = call(owner, values, run)
      if (typeof result === 'string') run.spend(result.length / sizePerStep)
      return result
    } catch (error) {
      run.site = site
      if (error instanceof BudgetError || error instanceof RangeError) throw error
      throw new Error(`error calling ${name}: ${reportIfBug(error, 'template')}`)
    }
  }
}

function sizeOf(value: Value): number {
  if (typeof value !== 'object') return typeof value === 'string' ? value.length : 0
  if (value instanceof Slice) return value.items.length
  return value instanceof GoMap ? value.entries.size : 0
}

/** `and` and `or` return the argument that decides, and do not evaluate the following ones. */
function firstWithTruth(truth: boolean, { args, isPiped }: Call): Apply {
  return (run, dot, piped) => {
    let value: Value
    for (let i = 0; i < args.length; i++) {
      value = (args[i] as Argument)(run, dot, rawValueType)
      if (isTrue(unwrapped(value)) === truth) return value
    }
    return isPiped ? piped : value
  }
}

/** `call` needs a function as a value, which no template data has. Its message quotes the template. */
function rejectedCall({ site, args }: Call): Apply {
  const written = site.kind === 'stage' ? site.args[0] : undefined
  return (run, dot, piped) => {
    const [value] = [...args.map((argument) => unwrapped(argument(run, dot, rawValueType))), piped]
    run.site = site
    if (value === undefined) throw new Error('error calling call: call of nil')
    const shown = written ? excerpt(written) : (textIn(value) ?? `<${typeName(value)} Value>`)
    throw new Error(`error calling call: non-function ${shown} of type ${typeName(value)}`)
  }
}

function failing(message: string): Apply {
  return () => {
    throw new Error(message)
  }
}
