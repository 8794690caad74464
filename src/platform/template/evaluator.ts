// Evaluates the pipelines of one template: commands, fields, methods, variables and constants.
// This file follows Go's text/template (exec.go) step by step, because error messages name the node that was evaluated
// last.

import { byteLength } from '../../formats/go/text/go-string.ts'
import { goQuote } from '../../formats/go/text/quote.ts'
import { dereference, typeOf, unwrapped } from '../../formats/go/value/inspect-value.ts'
import { complexType, GoMap, Interface, Scalar, type StructValue, type Value } from '../../formats/go/value/value.ts'
import { type Access, Call, type Caller, type ComputedNode, type Environment, type Final } from './call.ts'
import {
  type CommandNode,
  describeNode,
  type ListNode,
  type Node,
  type NumberNode,
  type OperandNode,
  type PipeNode,
  type Tree,
} from './parse/nodes.ts'
import { TemplateError } from './template-error.ts'

export class Evaluator implements Caller {
  readonly tree: Tree
  readonly environment: Environment
  /** The node that an error message names. */
  #node: Node | ListNode | CommandNode | OperandNode
  readonly #names: string[] = ['$']
  readonly #values: Value[]

  constructor(tree: Tree, dot: Value, environment: Environment) {
    this.tree = tree
    this.environment = environment
    this.#node = tree.root
    this.#values = [dot]
  }

  /** Sets the node that error messages name. */
  visit(node: Node | ListNode | CommandNode | OperandNode): void {
    this.#node = node
  }

  /**
   * The current number of declared variables. Pass it to `forget` to end the scope of variables that are declared
   * later.
   */
  get declared(): number {
    return this.#names.length
  }

  /** Ends the scope of all variables after the first `declared` ones. */
  forget(declared: number): void {
    if (this.#names.length === declared) return
    this.#names.length = declared
    this.#values.length = declared
  }

  /**
   * Sets one of the latest variables. 0 for `back` means the variable that was declared last, and 1 the variable before
   * it.
   */
  setLatest(back: number, value: Value): void {
    this.#values[this.#values.length - 1 - back] = value
  }

  /** Assigns a value to a declared variable: `$x = …`. */
  assign(name: string, value: Value): void {
    const index = this.#names.lastIndexOf(name)
    if (index < 0) this.fail(`undefined variable: ${name}`)
    this.#values[index] = value
  }

  /** Evaluates a pipeline, and declares its variables. */
  pipeline(dot: Value, pipe: PipeNode): Value {
    this.visit(pipe)
    let final: Final
    for (const command of pipe.commands) final = { value: unwrapped(this.#command(dot, command, final)) }
    for (const { identifiers } of pipe.declarations) {
      const name = identifiers[0] as string
      if (pipe.isAssign) this.assign(name, final?.value)
      else {
        this.#names.push(name)
        this.#values.push(final?.value)
      }
    }
    return final?.value
  }

  #command(dot: Value, command: CommandNode, final: Final): Value {
    this.#step()
    const { operands } = command
    const first = operands[0] as OperandNode
    switch (first.kind) {
      case 'field':
        return this.#field({ dot, node: first, operands, final })
      case 'chain':
        return this.#chain({ dot, node: first, operands, final })
      case 'variable':
        return this.#variable({ dot, node: first, operands, final })
      case 'identifier':
        return this.#call({ dot, node: first, operands, final }, command)
      case 'pipe':
        this.#refuseArguments(operands, final)
        return this.pipeline(dot, first)
    }
    this.visit(first)
    this.#refuseArguments(operands, final)
    switch (first.kind) {
      case 'bool':
      case 'string':
        return first.value
      case 'dot':
        return dot
      case 'number':
        return this.constant(first)
      case 'nil':
        return this.fail('nil is not a command')
      default:
        return first satisfies never
    }
  }

  /** Evaluates an operand that has no arguments of its own. */
  operand(dot: Value, node: ComputedNode): Value {
    // All accesses have their members in one order, and none is made by spreading. That keeps this hot code fast.
    const operands = undefined
    const final = undefined
    switch (node.kind) {
      case 'field':
        return this.#field({ dot, node, operands, final })
      case 'variable':
        return this.#variable({ dot, node, operands, final })
      case 'pipe':
        return this.pipeline(dot, node)
      case 'identifier':
        return this.#call({ dot, node, operands, final }, node)
      case 'chain':
        return this.#chain({ dot, node, operands, final })
      default:
        return node satisfies never
    }
  }

  #step(): void {
    try {
      this.environment.context.spend(1)
    } catch (error) {
      this.fail((error as Error).message, error)
    }
  }

  #refuseArguments(operands: readonly OperandNode[] | undefined, final: Final): void {
    if (operands === undefined || (operands.length <= 1 && final === undefined)) return
    this.fail(`can't give argument to non-function ${describeNode(operands[0] as OperandNode)}`)
  }

  /** Evaluates a number constant. Its notation determines its type. */
  constant(node: NumberNode): Value {
    this.visit(node)
    const { text, complex, float, int } = node
    if (complex !== undefined) return new Scalar(complexType, complex)
    const isCharacter = text.startsWith("'")
    const isHex = /^0[xX]/.test(text) && !/[pP]/.test(text)
    if (float !== undefined && !isCharacter && !isHex && /[.eEpP]/.test(text)) return float
    return int ?? this.fail(`${text} overflows int`)
  }

  /** Evaluates a field, such as `.A.B`. */
  #field(
    access: Access & { readonly node: { readonly kind: 'field'; readonly identifiers: readonly string[] } },
  ): Value {
    this.visit(access.node)
    return this.#fields(access.dot, access.node.identifiers, access)
  }

  /** Evaluates a variable or its field, such as `$x` or `$x.A`. */
  #variable(
    access: Access & { readonly node: { readonly kind: 'variable'; readonly identifiers: readonly string[] } },
  ): Value {
    const { node, operands, final } = access
    this.visit(node)
    const index = this.#names.lastIndexOf(node.identifiers[0] as string)
    if (index < 0) this.fail(`undefined variable: ${node.identifiers[0]}`)
    if (node.identifiers.length > 1) return this.#fields(this.#values[index], node.identifiers.slice(1), access)
    this.#refuseArguments(operands, final)
    return this.#values[index]
  }

  /** Evaluates a field of an expression, such as `(…).A`. */
  #chain(
    access: Access & {
      readonly node: { readonly kind: 'chain'; readonly node: OperandNode; readonly fields: readonly string[] }
    },
  ): Value {
    const { dot, node } = access
    this.visit(node)
    if (node.node.kind === 'nil') this.fail(`indirection through explicit nil in ${describeNode(node)}`)
    return this.#fields(this.#chainStart(dot, node.node), node.fields, access)
  }

  #chainStart(dot: Value, node: OperandNode): Value {
    this.visit(node)
    if (node.kind === 'pipe' || node.kind === 'identifier') return this.operand(dot, node)
    return this.fail(`can't evaluate command ${goQuote(describeNode(node))}`)
  }

  /** Calls a function by its name. If the function fails, the error message names the node `whole`. */
  #call(
    access: Access & { readonly node: { readonly kind: 'identifier'; readonly name: string } },
    whole: CommandNode | OperandNode,
  ): Value {
    const { name } = access.node
    this.visit(access.node)
    const called = this.environment.functions.get(name)
    if (called === undefined) return this.fail(`${goQuote(name)} is not a defined function`)
    return new Call(this, { name, whole, access }).ofFunction(called)
  }

  #fields(start: Value, names: readonly string[], access: Access): Value {
    let receiver = start
    const last = names.length - 1
    for (let i = 0; i < last; i++) {
      receiver = this.#fieldOf(receiver, names[i] as string, {
        dot: access.dot,
        node: access.node,
        operands: undefined,
        final: undefined,
      })
    }
    return this.#fieldOf(receiver, names[last] as string, access)
  }

  /** Returns the value of `.name`: the result of a method, a struct's field, or the value of a map's key. */
  #fieldOf(start: Value, name: string, access: Access): Value {
    if (start === undefined) return undefined
    const { value, isNil } = dereference(start)
    if (isNil && value instanceof Interface) this.fail(`nil pointer evaluating ${typeOf(start).name}.${name}`)
    const type = typeOf(value as Exclude<Value, undefined>)
    const method = type.methods.get(name)
    if (method !== undefined && !isNil) {
      return new Call(this, { name, whole: access.node, access }).ofMethod(method, value)
    }
    const { operands, final } = access
    const hasArguments = (operands !== undefined && operands.length > 1) || final !== undefined
    if (type.kind === 'struct') {
      const index = type.fields?.findIndex((field) => field.name === name) ?? -1
      const field = type.fields?.[index]
      if (field !== undefined) {
        if (!field.isExported) this.fail(`${name} is an unexported field of struct type ${typeOf(start).name}`)
        if (hasArguments) this.fail(`${name} has arguments but cannot be invoked as function`)
        return (value as StructValue).values[index]
      }
    }
    if (value instanceof GoMap) {
      if (hasArguments) this.fail(`${name} is not a method but has arguments`)
      return value.get(name)
    }
    return this.fail(`can't evaluate field ${name} in type ${typeOf(start).name}`)
  }

  /** Ends the rendering with an error at the node that was evaluated last. */
  fail(message: string, cause?: unknown): never {
    const { name, parseName, text } = this.tree
    const before = text.slice(0, this.#node.position)
    const lineStart = before.lastIndexOf('\n') + 1
    const line = before.split('\n').length
    const column = byteLength(before.slice(lineStart))
    const where = `${parseName}:${line}:${column}`
    throw new TemplateError(
      `template: ${where}: executing ${goQuote(name)} at <${describeNode(this.#node)}>: ${message}`,
      { template: parseName, line, column },
      { cause },
    )
  }
}
