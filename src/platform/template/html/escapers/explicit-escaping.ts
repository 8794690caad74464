// Actions that escape their value themselves, such as `{{ .Receiver | urlquery }}`. So that the value is not escaped
// twice, the function takes the place of the escaper that has the same job.

import { sprint } from '../../../../formats/go/format/printf.ts'
import type { Slice, Value } from '../../../../formats/go/value/value.ts'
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
 * If a pipeline ends in one of the functions, returns a pipeline that only lists that function's arguments. The call
 * must wait, because other escapers may come first: in `href="{{ .URL | html }}"`, those for URLs do.
 */
export function withoutFinalEscaping(pipeline: Pipeline): Pipeline {
  const last = pipeline.stages.at(-1) as Stage
  if (escapingFunction(last) === undefined) return pipeline
  const head = { kind: 'function', offset: last.offset, name: 'list' } as const
  return { ...pipeline, stages: pipeline.stages.with(-1, { ...last, head }) }
}

/**
 * Returns the value and the escapers of a pipeline that calls one of the functions. Throws an Error if it must not.
 * @param listed the result of the pipeline from `withoutFinalEscaping`
 */
export function withExplicitEscaping(
  { stages }: Pipeline,
  listed: Value,
  state: ScanState,
): readonly [Value, readonly Escaper[]] {
  const stage = stages.find(escapingFunction) as Stage
  const name = escapingFunction(stage) as Name
  if (stage !== stages.at(-1)) throw new Error(`${name} must come last; in HTML, values are also escaped without it`)
  if (name === 'html' && state.mode === 'plain' && state.quote === '') {
    throw new Error("html needs quotes around the attribute's value")
  }

  const automatic = escapersFor(state)
  const { escaper, replaces } = functions[name]
  const { items } = listed as Slice
  // `html .Value` escapes even a trusted value as plain text. `.Value | html` keeps its type for earlier escapers.
  const args = stages.length === 1 ? [sprint(items)] : items
  const index = automatic.findIndex((each) => replaces.includes(each))
  if (index >= 0) return [args.at(-1), automatic.with(index, escaper)]
  return [textOfAll(args), [escaper, ...automatic]]
}
