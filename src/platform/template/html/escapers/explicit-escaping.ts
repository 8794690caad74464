// Actions that escape their value themselves, such as `{{ .Receiver | urlquery }}`. So that the value is not escaped
// twice, the function takes the place of the escaper that has the same job.

import { sprint } from '../../../../formats/go/format/printf.ts'
import { Slice, type Value } from '../../../../formats/go/value/value.ts'
import type { Evaluate, Rendering } from '../../compile/rendering.ts'
import { escapeHtml, queryEscape, textOfAll } from '../../functions/escaping.ts'
import { printed } from '../../printed.ts'
import type { Pipeline, Stage } from '../../syntax/tree.ts'
import type { ScanState } from '../scan-state.ts'
import type { Escaper } from './escaper.ts'
import { escapersFor } from './escapers-for.ts'
import { inElement, inQuotes, inTextOnly } from './markup.ts'
import { inPath, inQuery } from './url.ts'

type Name = 'html' | 'urlquery'

const functions: Readonly<Record<Name, { readonly escaper: Escaper; readonly replaces: readonly Escaper[] }>> = {
  html: { escaper: (value) => escapeHtml(printed(value)), replaces: [inElement, inTextOnly, inQuotes] },
  urlquery: { escaper: (value) => queryEscape(printed(value)), replaces: [inPath, inQuery] },
}

/** Returns which of the two functions a stage calls, if any. */
export function escapingFunction({ head }: Stage): Name | undefined {
  return head.kind === 'function' && (head.name === 'html' || head.name === 'urlquery') ? head.name : undefined
}

/**
 * Compiles the pipeline of an action. If it ends in one of the functions, the result only lists that function's
 * arguments. The call must wait, because other escapers may come first, as in `href="{{ .URL | html }}"`.
 * @param escapersAt returns the automatic escapers for a rendering's next value
 */
export function compileUnescaped(
  pipeline: Pipeline,
  compile: (pipeline: Pipeline) => Evaluate,
  escapersAt: (run: Rendering) => readonly Escaper[],
): Evaluate {
  const last = pipeline.stages.at(-1) as Stage
  const name = escapingFunction(last)
  if (name === undefined) return compile(pipeline)
  const head = { kind: 'function', offset: last.offset, name: 'list' } as const
  const listing = (earlier: readonly Stage[], args: Stage['args']): Evaluate =>
    compile({ ...pipeline, stages: [...earlier, { ...last, head, args }] })
  const earlier = pipeline.stages.slice(0, -1)
  if (earlier.length === 0 || last.args.length === 0) return listing(earlier, last.args)
  const listPiped = listing(earlier, [])
  const listWritten = listing([], last.args)
  return (run, dot) => {
    const piped = listPiped(run, dot) as Slice
    // Where `.A | html .B` replaces an escaper, Alertmanager ignores `.B`, even if it would fail.
    if (indexOfReplaced(name, escapersAt(run)) >= 0) return piped
    return new Slice(piped.type, [...(listWritten(run, dot) as Slice).items, ...piped.items])
  }
}

/** Throws an Error if a pipeline calls one of the functions where it must not. */
export function checkExplicitEscaping({ stages }: Pipeline, state: ScanState): void {
  const stage = stages.find(escapingFunction)
  const name = stage && escapingFunction(stage)
  if (name !== undefined && stage !== stages.at(-1)) {
    throw new Error(`${name} must come last in a pipeline; to pass its result on, write (${name} .Value)`)
  }
  if (name === 'html' && state.mode === 'plain' && state.quote === '') {
    throw new Error("html needs quotes around the attribute's value")
  }
}

/**
 * Returns the value and the escapers of a pipeline that calls one of the functions. Throws an Error if it must not.
 * @param listed the result of the pipeline from `compileUnescaped`
 */
export function withExplicitEscaping(
  pipeline: Pipeline,
  listed: Value,
  state: ScanState,
): readonly [Value, readonly Escaper[]] {
  checkExplicitEscaping(pipeline, state)
  const { stages } = pipeline
  const name = escapingFunction(stages.at(-1) as Stage) as Name
  const automatic = escapersFor(state)
  const { escaper } = functions[name]
  const { items } = listed as Slice
  // `html .Value` escapes even a trusted value as plain text. `.Value | html` keeps its type for earlier escapers.
  const args = stages.length === 1 ? [sprint(items)] : items
  const index = indexOfReplaced(name, automatic)
  if (index >= 0) return [args.at(-1), automatic.with(index, escaper)]
  return [textOfAll(args), [escaper, ...automatic]]
}

function indexOfReplaced(name: Name, automatic: readonly Escaper[]): number {
  return automatic.findIndex((each) => functions[name].replaces.includes(each))
}
