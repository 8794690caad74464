// Executes the tree of a template, and writes its output. This file follows Go's text/template (exec.go walk).

import { sprint } from '../../formats/go/format/printf.ts'
import { goQuote } from '../../formats/go/text/quote.ts'
import { dereference, integerIn, isTrue, unwrapped } from '../../formats/go/value/inspect-value.ts'
import { elementOf, type GoFunction, GoMap, Scalar, Slice, type Value } from '../../formats/go/value/value.ts'
import { type Budget, maxTemplateDepth } from './budget.ts'
import { Evaluator } from './evaluator.ts'
import type { BranchNode, ListNode, Node, TemplateNode, Tree } from './parse/nodes.ts'
import { printed } from './printed.ts'
import { TemplateError } from './template-error.ts'

/** A template to execute, with its data and its environment. */
export interface Execution {
  readonly tree: Tree
  /** Finds the templates that {{template}} includes. */
  readonly lookup: (name: string) => Tree | undefined
  readonly functions: ReadonlyMap<string, GoFunction>
  readonly data: Value
  /** The current time, in epoch milliseconds. */
  readonly now: number
  readonly routeLabel: (name: string) => string
  readonly budget: Budget
}

/** How the execution of a list of nodes ended. Undefined if it did not end with `{{break}}` or `{{continue}}`. */
type ControlFlow = 'break' | 'continue' | undefined

/** Receives a text in parts. */
export type WriteText = (part: string) => void

/**
 * Executes a template, and returns its output.
 * @throws a TemplateError, also if the template would never end
 */
export function execute(execution: Execution): string {
  let text = ''
  executeInParts(execution, (part) => {
    text += part
  })
  return text
}

/** Like `execute`, but passes the output on during the execution, so that the memory never holds all of it. */
export function executeInParts(execution: Execution, write: WriteText): void {
  const output = new Output(execution.budget, write)
  const walk = new Executor(execution, output, 0)
  try {
    walk.list(execution.data, execution.tree.root)
  } catch (error) {
    // A RangeError means that the stack is exhausted, because templates call each other or lists are nested too deeply.
    if (error instanceof RangeError) {
      throw new TemplateError(
        `template: ${execution.tree.parseName}:1:0: executing ${goQuote(execution.tree.name)}: exceeded maximum depth or size`,
        { template: execution.tree.parseName, line: 1, column: 0 },
        { cause: error },
      )
    }
    throw error
  }
  output.end()
}

/** In characters. Most outputs are shorter, and so are a single part. */
const minPartLength = 32_768

class Output {
  readonly #budget: Budget
  readonly #write: WriteText
  /** The beginning of the next part. */
  #text = ''

  constructor(budget: Budget, write: WriteText) {
    this.#budget = budget
    this.#write = write
  }

  write(text: string): void {
    this.#text += text
    this.#budget.write(text.length)
    if (this.#text.length >= minPartLength) this.end()
  }

  end(): void {
    this.#write(this.#text.toWellFormed())
    this.#text = ''
  }
}

/** Executes one template. Each {{template}} creates another executor, since that has its own variables. */
class Executor {
  readonly #execution: Execution
  readonly #output: Output
  readonly #depth: number
  readonly #evaluator: Evaluator

  constructor(execution: Execution, output: Output, depth: number) {
    this.#execution = execution
    this.#output = output
    this.#depth = depth
    const { tree, functions, data, now, routeLabel, budget } = execution
    const context = {
      now,
      spend: (work: number): void => budget.spend(work),
      spendOnMatch: (work: number): void => budget.spendOnMatch(work),
      routeLabel,
    }
    this.#evaluator = new Evaluator(tree, data, { functions, context })
  }

  list(dot: Value, list: ListNode): ControlFlow {
    for (const node of list.nodes) {
      const leave = this.#node(dot, node)
      if (leave !== undefined) return leave
    }
    return undefined
  }

  #node(dot: Value, node: Node): ControlFlow {
    const evaluator = this.#evaluator
    evaluator.visit(node)
    switch (node.kind) {
      case 'text':
        this.#write(node.text)
        return undefined
      case 'action': {
        const value = evaluator.pipeline(dot, node.pipe)
        if (node.pipe.declarations.length > 0) return undefined
        evaluator.visit(node)
        if (typeof value === 'string') this.#write(value)
        else this.#limited(() => this.#output.write(printed(value)))
        return undefined
      }
      case 'if':
      case 'with':
        return this.#ifOrWith(dot, node)
      case 'range':
        return this.#range(dot, node)
      case 'template':
        this.#template(dot, node)
        return undefined
      case 'break':
      case 'continue':
        return node.kind
      default:
        return node satisfies never
    }
  }

  #ifOrWith(dot: Value, node: BranchNode): ControlFlow {
    const { declared } = this.#evaluator
    const value = this.#evaluator.pipeline(dot, node.pipe)
    let leave: ControlFlow
    if (isTrue(unwrapped(value))) leave = this.list(node.kind === 'with' ? value : dot, node.list)
    else if (node.elseList !== undefined) leave = this.list(dot, node.elseList)
    this.#evaluator.forget(declared)
    return leave
  }

  #range(dot: Value, node: BranchNode): ControlFlow {
    const evaluator = this.#evaluator
    const { declared } = evaluator
    const pipeline = evaluator.pipeline(dot, node.pipe)
    const { value } = dereference(pipeline)
    const inside = evaluator.declared
    let isEmpty = true
    for (const [index, element] of this.#rounds(value, node)) {
      isEmpty = false
      this.#limited(() => this.#execution.budget.spend(1))
      this.#setVariables(node, index, element)
      evaluator.visit(node.list)
      const leave = this.list(element, node.list)
      evaluator.forget(inside)
      if (leave === 'break') break
    }
    const leave = isEmpty && node.elseList !== undefined ? this.list(dot, node.elseList) : undefined
    evaluator.forget(declared)
    return leave
  }

  /** Returns the values of a {{range}} for each iteration: the index or key, and the element. */
  *#rounds(value: Value, node: BranchNode): Iterable<readonly [Value, Value]> {
    // As in Go, nil is like an empty list.
    if (value === undefined) return
    if (value instanceof Slice) {
      for (const [index, item] of value.items.entries()) yield [BigInt(index), elementOf(value.type, item)]
      return
    }
    if (value instanceof GoMap) {
      for (const key of value.sortedKeys) yield [key, value.get(key)]
      return
    }
    const count = integerIn(value)
    if (count === undefined) this.#cannotRange(value)
    if (node.pipe.declarations.length > 1) {
      this.#evaluator.fail(`can't use ${shown(value)} to iterate over more than one variable`)
    }
    for (let i = 0n; i < count; i++) yield [undefined, value instanceof Scalar ? new Scalar(value.type, i) : i]
  }

  #cannotRange(value: Value): never {
    return this.#evaluator.fail(`range can't iterate over ${shown(value)}`)
  }

  #setVariables({ pipe }: BranchNode, index: Value, element: Value): void {
    const { declarations, isAssign } = pipe
    const [first, second] = declarations
    if (first === undefined) return
    if (isAssign) {
      this.#evaluator.assign(first.identifiers[0] as string, second === undefined ? element : index)
      if (second !== undefined) this.#evaluator.assign(second.identifiers[0] as string, element)
      return
    }
    this.#evaluator.setLatest(0, element)
    if (second !== undefined) this.#evaluator.setLatest(1, index)
  }

  #template(dot: Value, node: TemplateNode): void {
    const evaluator = this.#evaluator
    const tree = this.#execution.lookup(node.name) ?? evaluator.fail(`template ${goQuote(node.name)} not defined`)
    if (this.#depth === maxTemplateDepth) {
      evaluator.fail(`exceeded maximum template depth (${maxTemplateDepth})`)
    }
    const data = node.pipe === undefined ? undefined : evaluator.pipeline(dot, node.pipe)
    new Executor({ ...this.#execution, tree, data }, this.#output, this.#depth + 1).list(data, tree.root)
  }

  #write(text: string): void {
    this.#limited(() => this.#output.write(text))
  }

  /** Runs a function, and converts its exceptions to template errors at the current node. */
  #limited(run: () => void): void {
    try {
      run()
    } catch (error) {
      if (error instanceof TemplateError || error instanceof RangeError || !(error instanceof Error)) throw error
      this.#evaluator.fail(error.message, error)
    }
  }
}

/** Formats a value for an error message. */
function shown(value: Value): string {
  return sprint([value])
}
