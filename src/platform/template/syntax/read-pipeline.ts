// Turns the tokens of one action into a pipeline, such as `$name := .Labels.job | printf "%s (%d)" (len .Alerts)`.

import { goQuote } from '../../../formats/go/text/quote.ts'
import { constantValue } from './constant-value.ts'
import { excerpt } from './excerpt.ts'
import type { Scope } from './scope.ts'
import { endOf, type Token } from './split-template.ts'
import { keywords, misplaced, SyntaxMistake } from './syntax-mistake.ts'
import type { Expression, Pipeline, Stage } from './tree.ts'

/** Compiling and rendering are recursive, so the nesting of parentheses is limited. */
const maxDepth = 1000

/** The names that an action may use. */
export interface Names {
  readonly scope: Scope
  readonly isFunction: (name: string) => boolean
}

/** A pipeline whose end has not been reached. */
interface Draft extends Pick<Pipeline, 'offset' | 'targets' | 'operator'> {
  /** What error messages call the pipeline. */
  readonly construct: string
  readonly stages: { readonly offset: number; readonly parts: Expression[] }[]
  /** The parts of the current stage. Undefined at the start, and after `|`. */
  parts: Expression[] | undefined
}

/**
 * Reads a pipeline up to `}}`, and declares its variables in the scope. Throws a SyntaxMistake if it is invalid.
 * @param construct what error messages call the pipeline, such as `if`
 */
export function readPipeline(tokens: readonly Token[], construct: string, names: Names): Pipeline {
  // The next token is the last. They do not run out, because `}}` and an invalid token both end the loop.
  const rest = tokens.toReversed()
  const enclosing: Draft[] = []
  let draft = begin(rest, construct, names.scope)
  for (;;) {
    const token = rest.pop() as Token
    if (token.text === '}}') {
      if (enclosing.length === 0) return complete(draft, token)
      throw new SyntaxMistake('unclosed left paren', { offset: token.offset - (token.trims ? ' -'.length : 0) })
    }
    if (token.text === '|' && draft.parts !== undefined) {
      draft.parts = undefined
    } else if (token.text === ')' && enclosing.length > 0) {
      const inner = complete(draft, token)
      draft = enclosing.pop() as Draft
      draft.parts?.push(withFields(inner, token, rest))
    } else if (token.text === '(') {
      ensureStage(draft, token)
      if (enclosing.push(draft) > maxDepth) throw new SyntaxMistake('max expression depth exceeded', token)
      draft = begin(rest, 'parenthesized pipeline', names.scope)
    } else {
      const expression = expressionOf(token, names)
      if (expression === undefined) throw misplaced(token, draft.parts === undefined ? draft.construct : 'operand')
      ensureStage(draft, token).push(withFields(expression, token, rest))
    }
  }
}

/** Starts a pipeline, and takes a leading `$x :=`, `$x =` or `$key, $value :=` from the tokens. */
function begin(rest: Token[], construct: string, scope: Scope): Draft {
  const { offset } = rest.at(-1) as Token
  const targets: string[] = []
  let separator = ','
  while (separator === ',' && rest.at(-1)?.kind === 'variable' && /^(?:,|:?=)$/.test(rest.at(-2)?.text ?? '')) {
    const [sign, variable] = rest.splice(-2) as [Token, Token]
    targets.push(scope.declare(variable.text).name)
    separator = sign.text
    if (separator !== ',') break
    const maxTargets = construct === 'range' ? 2 : 1
    if (targets.length === maxTargets) throw new SyntaxMistake(`too many declarations in ${construct}`, sign)
    const next = rest.at(-1) as Token
    if (next.kind !== 'variable' && next.text !== '}}')
      throw new SyntaxMistake('range can only initialize variables', next)
  }
  return { construct, offset, targets, operator: separator === '=' ? '=' : ':=', stages: [], parts: undefined }
}

/** Returns the parts of the current stage. If there is none, one starts at the token. */
function ensureStage(draft: Draft, { offset }: Token): Expression[] {
  if (draft.parts === undefined) {
    draft.parts = []
    draft.stages.push({ offset, parts: draft.parts })
  }
  return draft.parts
}

function complete(draft: Draft, end: Token): Pipeline {
  const { construct, offset, targets, operator } = draft
  if (draft.stages.length === 0) throw new SyntaxMistake(`missing value for ${construct}`, end)
  const stages = draft.stages.map(({ offset, parts }, index): Stage => {
    const head = parts[0] as Expression
    if (index > 0 && (head.kind === 'constant' || head.kind === 'dot')) {
      throw new SyntaxMistake(`non executable command in pipeline stage ${index + 1}`, end)
    }
    return { kind: 'stage', offset, head, args: parts.slice(1) }
  })
  return { kind: 'pipeline', offset, targets, operator, stages }
}

function expressionOf(token: Token, { scope, isFunction }: Names): Expression | undefined {
  const { kind, text, offset } = token
  const constant = constantValue(token)
  if (constant !== undefined) return { kind: 'constant', offset, text, ...constant }
  if (kind === 'field') {
    const dot = { kind: 'dot', offset } as const
    return text === '.' ? dot : { kind: 'path', offset, origin: dot, names: [text.slice(1)] }
  }
  if (kind === 'variable') {
    if (scope.find(text) === undefined) throw new SyntaxMistake(`undefined variable ${goQuote(text)}`, token)
    return { kind, offset, name: text }
  }
  if (kind !== 'word' || keywords.has(text)) return undefined
  if (!isFunction(text)) throw new SyntaxMistake(`function ${goQuote(text)} not defined`, token)
  return { kind: 'function', offset, name: text }
}

/** Takes the fields that follow an expression's last token without a space. Other expressions need a space. */
function withFields(expression: Expression, last: Token, rest: Token[]): Expression {
  const names: string[] = []
  let end = endOf(last)
  let next = rest.at(-1) as Token
  for (; next.offset === end && next.kind === 'field' && next.text !== '.'; next = rest.at(-1) as Token) {
    names.push(next.text.slice(1))
    end = endOf(next)
    rest.pop()
  }
  const extended = names.length === 0 ? expression : pathFrom(expression, names, endOf(last))
  if (next.offset === end && !['|', ')', '}}'].includes(next.text)) throw misplaced(next, 'operand')
  return extended
}

function pathFrom(start: Expression, names: readonly string[], offset: number): Expression {
  if (start.kind === 'path') return { ...start, offset, names: start.names.concat(names) }
  if (start.kind !== 'constant' && start.kind !== 'dot') return { kind: 'path', offset, origin: start, names }
  throw new SyntaxMistake(`unexpected . after term ${goQuote(excerpt(start))}`, { offset })
}
