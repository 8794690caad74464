// Finds undefined templates and unknown fields in all branches of a template, without rendering it. It follows the type
// of the dot as far as that is certain, and says nothing about the rest. The function is pure.

import type { GoType } from '../../formats/go/value/value.ts'
import { alertsType, dataType, kvType, pairsType } from './data-types.ts'
import type { Mistake } from './html/mistake.ts'
import type { Expression, Path, Pipeline, Statement, Tree } from './syntax/tree.ts'
import type { ParsedText } from './template-set.ts'

/** Deeper blocks and calls are not looked at, because they could exhaust the stack. */
const maxDepth = 100

/** A method has no declared result, so these are the ones that templates usually go on from. */
const results: Readonly<Record<string, GoType>> = {
  Firing: alertsType,
  Resolved: alertsType,
  New: alertsType,
  SortedPairs: pairsType,
  Remove: kvType,
}

/** Undefined stands for a type that is not known. */
interface Scope {
  readonly tree: Tree
  readonly dot: GoType | undefined
  readonly variables: Map<string, GoType | undefined>
  readonly depth: number
}

/** Returns the mistakes with the texts that rendering them would give. Follows the calls of named templates. */
export function findBranchMistakes({ tree, lookup }: ParsedText): readonly Mistake[] {
  const mistakes: Mistake[] = []
  const visited = new Map<Tree, Set<GoType | undefined>>()

  function enter(tree: Tree, dot: GoType | undefined, depth: number): void {
    const dots = visited.get(tree) ?? new Set()
    if (dots.has(dot)) return
    visited.set(tree, dots.add(dot))
    walk(tree.body, { tree, dot, variables: new Map([['$', dot]]), depth })
  }

  function walk(body: readonly Statement[], outer: Scope): void {
    if (outer.depth > maxDepth) return
    const scope = nested(outer)
    for (const statement of body) {
      if (statement.kind === 'print') evaluate(statement.pipeline, scope)
      else if (statement.kind === 'include') {
        const called = lookup(statement.name)
        const dot = statement.pipeline && evaluate(statement.pipeline, scope)
        if (called) enter(called, dot, scope.depth)
        else mistakes.push({ tree: scope.tree, site: statement, reason: `template "${statement.name}" not defined` })
      } else if ('body' in statement) {
        const { kind, pipeline } = statement
        const inner = nested(scope)
        const value = evaluate(pipeline, inner)
        walk(statement.otherwise, inner)
        if (kind === 'range')
          for (const name of pipeline.targets)
            inner.variables.set(name, name === pipeline.targets.at(-1) ? value?.element : undefined)
        walk(statement.body, { ...inner, dot: { if: scope.dot, with: value, range: value?.element }[kind] })
      }
    }
  }

  function evaluate({ stages, targets }: Pipeline, scope: Scope): GoType | undefined {
    let result: GoType | undefined
    for (const { head, args } of stages) {
      const [first] = args.map((argument) => typeOf(argument, scope))
      const isIndex = head.kind === 'function' && head.name === 'index' && args.length === 2
      result = isIndex ? first?.element : typeOf(head, scope)
    }
    for (const name of targets) scope.variables.set(name, result)
    return result
  }

  function typeOf(expression: Expression, scope: Scope): GoType | undefined {
    if (scope.depth > maxDepth) return undefined
    if (expression.kind === 'dot') return scope.dot
    if (expression.kind === 'pipeline') return evaluate(expression, nested(scope))
    if (expression.kind === 'path') return follow(expression, scope)
    // A variable that is assigned again may have another type, depending on the branches before.
    const isCertain = expression.kind === 'variable' && !isAssigned(expression.name, scope.tree)
    return isCertain ? scope.variables.get(expression.name) : undefined
  }

  function follow(path: Path, scope: Scope): GoType | undefined {
    let type = typeOf(path.origin, scope)
    for (const name of path.names) {
      if (type === undefined || type.kind === 'interface') return undefined
      const field = type.fields?.find((each) => each.name === name)
      if (type.methods.has(name)) type = Object.hasOwn(results, name) ? results[name] : undefined
      else if (field !== undefined || type.kind === 'map') type = field?.type ?? type.element
      else {
        mistakes.push({ tree: scope.tree, site: path, reason: `can't evaluate field ${name} in type ${type.name}` })
        return undefined
      }
    }
    return type
  }

  enter(tree, dataType, 0)
  return mistakes
}

function nested(scope: Scope): Scope {
  return { ...scope, variables: new Map(scope.variables), depth: scope.depth + 1 }
}

function isAssigned(variable: string, { source }: Tree): boolean {
  return new RegExp(`${RegExp.escape(variable)}\\s*=`).test(source)
}
