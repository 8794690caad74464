// Calls a function or method from a template. Checks the number and the types of the arguments first.
// This file follows Go's text/template (exec.go evalCall, evalArg, validateType).

import { isTrue, textIn, typeOf, unwrapped } from '../../formats/go/value/inspect-value.ts'
import {
  acceptsNil,
  anyType,
  type CallContext,
  type GoFunction,
  GoMap,
  type GoMethod,
  type GoType,
  Interface,
  isAssignable,
  Pointer,
  rawValueType,
  Scalar,
  Slice,
  type Value,
  zeroOf,
} from '../../formats/go/value/value.ts'
import { reportIfBug } from '../bug-reports.ts'
import { BudgetError } from './budget.ts'
import { type CommandNode, describeNode, type NumberNode, type OperandNode } from './parse/nodes.ts'

/** The number of characters or list items in an argument that cost as much as one evaluation step. */
const sizePerStep = 4

/** The value that the previous command of a pipeline passes on. Undefined for the first command. */
export type Final = { readonly value: Value } | undefined

/** The functions that a template may call, and the context that they receive. */
export interface Environment {
  readonly functions: ReadonlyMap<string, GoFunction>
  readonly context: CallContext
}

/** An access to a field, variable or function. Only a function or a method may have arguments. */
export interface Access {
  readonly dot: Value
  readonly node: OperandNode
  /**
   * The operands of the command, starting with the node itself. Undefined if the node is an argument, and so has no
   * arguments of its own.
   */
  readonly operands: readonly OperandNode[] | undefined
  readonly final: Final
}

/** The template that contains the call. It evaluates the call's arguments and reports its errors. */
export interface Caller {
  readonly environment: Environment
  /** Sets the node that error messages name. */
  visit(node: CommandNode | OperandNode): void
  /** Evaluates an operand that is not a constant. */
  operand(dot: Value, node: ComputedNode): Value
  /** Evaluates a number constant. Its notation determines its type. */
  constant(node: NumberNode): Value
  fail(message: string, cause?: unknown): never
}

/** An operand whose value depends on the data. */
export type ComputedNode = Extract<OperandNode, { kind: 'field' | 'variable' | 'pipe' | 'identifier' | 'chain' }>

interface CallSite {
  readonly name: string
  /** The node that the error message names if the function itself fails. */
  readonly whole: CommandNode | OperandNode
  readonly access: Access
}

const noOperands: readonly OperandNode[] = []

export class Call {
  readonly #caller: Caller
  readonly #site: CallSite
  readonly #operands: readonly OperandNode[]

  constructor(caller: Caller, site: CallSite) {
    this.#caller = caller
    this.#site = site
    this.#operands = site.access.operands?.length === 1 ? noOperands : (site.access.operands?.slice(1) ?? noOperands)
  }

  ofFunction(called: GoFunction): Value {
    const { name } = this.#site
    this.#checkCount(called.parameters.length, called.isVariadic === true)
    if (name === 'and' || name === 'or') return this.#shortCircuit(name)
    const args = this.#arguments(called.parameters)
    const { context } = this.#caller.environment
    if (name === 'call') return this.#guarded(() => this.#callValue(args))
    return this.#guarded(() => called.call(args, context), args)
  }

  ofMethod(method: GoMethod, receiver: Value): Value {
    const { parameters } = method
    this.#checkCount(parameters.length, method.isVariadic === true)
    if (method.uncallable !== undefined) this.#caller.fail(method.uncallable)
    const args = this.#arguments(parameters)
    const { context } = this.#caller.environment
    return this.#guarded(() => method.call(receiver, args, context), [receiver, ...args])
  }

  #checkCount(parameters: number, isVariadic: boolean): void {
    const { name, access } = this.#site
    const given = this.#operands.length + (access.final === undefined ? 0 : 1)
    if (isVariadic) {
      if (given >= parameters - 1) return
      // For functions with a variable number of arguments, Go's message does not count the argument that comes from the
      // pipeline.
      const count = `want at least ${parameters - 1} got ${this.#operands.length}`
      this.#caller.fail(`wrong number of args for ${name}: ${count}`)
    }
    if (given !== parameters) {
      this.#caller.fail(`wrong number of args for ${name}: want ${parameters} got ${given}`)
    }
  }

  #arguments(parameters: readonly GoType[]): Value[] {
    const { dot, final } = this.#site.access
    const args: Value[] = []
    // `#checkCount` has ensured that only a variadic function has more arguments than parameters.
    const last = parameters.length - 1
    for (const operand of this.#operands)
      args.push(this.#argument(dot, parameters[Math.min(args.length, last)] as GoType, operand))
    if (final !== undefined) args.push(this.#checked(final.value, parameters[Math.min(args.length, last)] as GoType))
    return args
  }

  /** `and` and `or` stop at the first operand that decides the result. */
  #shortCircuit(name: 'and' | 'or'): Value {
    const { dot, final } = this.#site.access
    let value: Value
    for (const operand of this.#operands) {
      value = this.#argument(dot, rawValueType, operand)
      if (isTrue(unwrapped(value)) === (name === 'or')) return value
    }
    return final === undefined ? value : this.#checked(final.value, rawValueType)
  }

  /** `call` always fails, since Alertmanager's data has no functions. */
  #callValue(args: readonly Value[]): Value {
    const value = unwrapped(args[0])
    if (value === undefined) throw new Error('call of nil')
    const first = this.#operands[0]
    const name = first === undefined ? finalName(value) : describeNode(first)
    throw new Error(`non-function ${name} of type ${typeOf(value).name}`)
  }

  /** Runs a function, and converts its exceptions to template errors. */
  #guarded(run: () => Value, args: readonly Value[] = []): Value {
    const { context } = this.#caller.environment
    try {
      for (const arg of args) context.spend(sizeOf(arg) / sizePerStep)
      const result = run()
      if (typeof result === 'string') context.spend(result.length / sizePerStep)
      return result
    } catch (error) {
      // A RangeError means that the stack is exhausted, so there is no room to build a template error here.
      if (error instanceof RangeError) throw error
      this.#caller.visit(this.#site.whole)
      if (error instanceof BudgetError) return this.#caller.fail(error.message)
      if (!(error instanceof Error)) throw error
      return this.#caller.fail(`error calling ${this.#site.name}: ${reportIfBug(error, 'template')}`, error)
    }
  }

  #argument(dot: Value, type: GoType, node: OperandNode): Value {
    this.#caller.visit(node)
    switch (node.kind) {
      case 'dot':
        return this.#checked(dot, type)
      case 'nil':
        if (!acceptsNil(type)) this.#caller.fail(`cannot assign nil to ${type.name}`)
        return type === rawValueType || type === anyType ? undefined : zeroOf(type)
      case 'bool':
      case 'string':
      case 'number':
        return this.#literal(type, node)
    }
    return this.#checked(this.#caller.operand(dot, node), type)
  }

  /** Converts a constant to the type of the parameter. */
  #literal(type: GoType, node: Extract<OperandNode, { kind: 'bool' | 'string' | 'number' }>): Value {
    const expected = (what: string): never => this.#caller.fail(`expected ${what}; found ${describeNode(node)}`)
    const typed = (value: Value): Value => {
      return type.methods.size > 0 ? new Scalar(type, value as string | bigint) : value
    }
    if (type === anyType || type === rawValueType)
      return node.kind === 'number' ? this.#caller.constant(node) : node.value
    switch (type.kind) {
      case 'string':
        return node.kind === 'string' ? node.value : expected('string')
      case 'bool':
        return node.kind === 'bool' ? node.value : expected('bool')
      case 'float64':
        return node.kind === 'number' && node.float !== undefined ? node.float : expected('float')
      case 'int':
      case 'int64':
        return node.kind === 'number' && node.int !== undefined ? typed(node.int) : expected('integer')
    }
    return this.#caller.fail(`can't handle ${describeNode(node)} for arg of type ${type.name}`)
  }

  /** Returns the value if it fits the parameter, and fails otherwise. */
  #checked(value: Value, type: GoType): Value {
    if (type === rawValueType) return value
    if (value === undefined) {
      if (type === anyType) return undefined
      return acceptsNil(type) ? zeroOf(type) : this.#caller.fail(`invalid value; expected ${type.name}`)
    }
    if (type === anyType) return unwrapped(value)
    if (isAssignable(typeOf(value), type)) return value
    let found: Exclude<Value, undefined> = value
    if (value instanceof Interface && value.value !== undefined) {
      found = value.value as Exclude<Value, undefined>
      if (isAssignable(typeOf(found), type)) return found
    }
    if (found instanceof Pointer && found.target !== undefined && isAssignable(found.target.type, type)) {
      return found.target
    }
    return this.#caller.fail(`wrong type for value; expected ${type.name}; got ${typeOf(found).name}`)
  }
}

/** Formats a value like Go's reflect package, for the error message of `call`. */
function finalName(value: Exclude<Value, undefined>): string {
  return textIn(value) ?? `<${typeOf(value).name} Value>`
}

function sizeOf(value: Value): number {
  if (typeof value === 'string') return value.length
  if (value instanceof Slice) return value.items.length
  return value instanceof GoMap ? value.entries.size : 0
}
