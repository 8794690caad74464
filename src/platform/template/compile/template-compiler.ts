// Compiles the statements of a template to closures, so that a rendering does not have to inspect the tree.

import { sprint } from '../../../formats/go/format/printf.ts'
import { dereference, integerIn, isTrue } from '../../../formats/go/value/inspect-value.ts'
import { elementOf, GoMap, Scalar, Slice, type Value } from '../../../formats/go/value/value.ts'
import { Scope } from '../syntax/scope.ts'
import type { Block, Include, Pipeline, Print, Statement, Tree } from '../syntax/tree.ts'
import { type Bindings, compilePipeline } from './compile-pipeline.ts'
import type { Evaluate, Perform } from './rendering.ts'
import { compileTargets } from './variables.ts'

interface Context extends Bindings {
  /** Compiles an action's pipeline into what `Rendering.writeValue` needs, if that is not simply its result. */
  readonly compileValue?: (pipeline: Pipeline, compile: (pipeline: Pipeline) => Evaluate) => Evaluate
  /** Adds a check to a branch of a block. `alternative` is the block's other branch. */
  readonly checkBranch?: (branch: Perform, alternative: readonly Statement[]) => Perform
}

/** Returns a function that compiles each template at its first use, and remembers the result. */
export function templateCompiler(options: Omit<Context, 'scope'>): (tree: Tree) => Perform {
  const compiled = new WeakMap<Tree, Perform>()
  return (tree) =>
    compiled.getOrInsertComputed(tree, () => compileSequence(tree.body, { ...options, scope: new Scope() }))
}

function compileSequence(statements: readonly Statement[], context: Context): Perform {
  const outerVariables = context.scope.size
  const steps: Perform[] = []
  for (const statement of statements) steps.push(compileStatement(statement, context))
  context.scope.shrinkTo(outerVariables)
  if (steps.length === 1) return steps[0] as Perform
  return (run, dot) => {
    for (let i = 0; i < steps.length; i++) {
      const jump = (steps[i] as Perform)(run, dot)
      if (jump !== undefined) return jump
    }
    return undefined
  }
}

function compileStatement(statement: Statement, context: Context): Perform {
  switch (statement.kind) {
    case 'text':
      return (run) => {
        run.site = statement
        run.writeText(statement)
      }
    case 'print':
      return compilePrint(statement, context)
    case 'include':
      return compileInclude(statement, context)
    case 'break':
    case 'continue':
      return (run) => {
        run.site = statement
        return statement.kind
      }
    case 'if':
    case 'with':
    case 'range': {
      const outerVariables = context.scope.size
      const compile = statement.kind === 'range' ? compileLoop : compileChoice
      const perform = compile(statement, compilePipeline(statement.pipeline, context), context)
      context.scope.shrinkTo(outerVariables)
      return perform
    }
  }
}

function compilePrint(action: Print, context: Context): Perform {
  const { pipeline } = action
  const prints = pipeline.targets.length === 0
  const compile = (part: Pipeline): Evaluate => compilePipeline(part, context)
  const evaluate = prints && context.compileValue ? context.compileValue(pipeline, compile) : compile(pipeline)
  return (run, dot) => {
    const value = evaluate(run, dot)
    if (!prints) return
    run.site = action
    run.writeValue(value, action)
  }
}

function compileInclude(action: Include, context: Context): Perform {
  const data = action.pipeline && compilePipeline(action.pipeline, context)
  return (run, dot) => {
    run.site = action
    // A pipeline costs a step. Without one, templates that each include the next twice could run for years.
    if (data === undefined) run.spend(1)
    run.include(action.name, data, dot)
  }
}

function compileBranch(branch: readonly Statement[], alternative: readonly Statement[], context: Context): Perform {
  const perform = compileSequence(branch, context)
  return branch.length > 0 && context.checkBranch ? context.checkBranch(perform, alternative) : perform
}

function compileChoice(block: Block, condition: Evaluate, context: Context): Perform {
  const body = compileBranch(block.body, block.otherwise, context)
  const otherwise = compileBranch(block.otherwise, block.body, context)
  const setsDot = block.kind === 'with'
  return (run, dot) => {
    const value = condition(run, dot)
    return isTrue(value) ? body(run, setsDot ? value : dot) : otherwise(run, dot)
  }
}

function compileLoop(block: Block, collection: Evaluate, context: Context): Perform {
  // The pipeline has set its variables to the whole collection, which is what `{{ else }}` sees. The body gets
  // variables of the same names for the key and the item.
  const otherwise = compileBranch(block.otherwise, block.body, context)
  const [setItem, setKey] = compileTargets(block.pipeline, context.scope).reverse()
  const body = compileBranch(block.body, block.otherwise, context)
  return (run, dot) => {
    const { length, itemAt, keyAt = BigInt } = listOf(dereference(collection(run, dot)).value, setKey !== undefined)
    // In Go, a `break` after `else` leaves this loop, but a `continue` there belongs to the enclosing one.
    if (length <= 0) return otherwise(run, dot) === 'continue' ? 'continue' : undefined
    for (let index = 0; index < length; index++) {
      run.spend(1)
      const item = itemAt(index)
      setKey?.(run, keyAt(index))
      setItem?.(run, item)
      if (body(run, item) === 'break') break
    }
    return undefined
  }
}

/** What a loop visits. By default, the key of an item is its index. */
interface List {
  readonly length: number
  readonly itemAt: (index: number) => Value
  readonly keyAt?: (index: number) => Value
}

function listOf(value: Value, needsKeys: boolean): List {
  if (value instanceof Slice) {
    return { length: value.items.length, itemAt: (index) => elementOf(value.type, value.items[index]) }
  }
  if (value instanceof GoMap) {
    const keyAt = (index: number): string => value.sortedKeys[index] as string
    return { length: value.sortedKeys.length, itemAt: (index) => value.get(keyAt(index)), keyAt }
  }
  if (value === undefined) return { length: 0, itemAt: () => undefined }
  const count = integerIn(value)
  if (count === undefined) throw new Error(`range can't iterate over ${sprint([value])}`)
  if (needsKeys) throw new Error(`can't use ${sprint([value])} to iterate over more than one variable`)
  const itemAt = value instanceof Scalar ? (index: number) => new Scalar(value.type, BigInt(index)) : BigInt
  return { length: Number(count), itemAt }
}
