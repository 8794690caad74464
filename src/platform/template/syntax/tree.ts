// The syntax tree of a template. It is plain data, and does not change after parsing.

import type { Value } from '../../../formats/go/value/value.ts'

/** A named template. */
export interface Tree {
  readonly name: string
  /** The name of the text that defines the template, or '' for a field of the configuration. */
  readonly file: string
  /** That whole text. */
  readonly source: string
  readonly body: readonly Statement[]
}

/** `offset` is the index in the source to which an error message points. */
type At<Kind extends string, Fields = unknown> = Readonly<{ kind: Kind; offset: number } & Fields>

export type Statement = Text | Print | Block | Include | At<'break' | 'continue'>

/** What stands between actions. */
export type Text = At<'text', { text: string }>

/** `{{ .Status }}`. If the pipeline sets a variable, nothing is printed. */
export type Print = At<'print', { pipeline: Pipeline }>

/** `{{ else if … }}` is a block of its own in `otherwise`. */
export type Block = At<
  'if' | 'with' | 'range',
  { pipeline: Pipeline; body: readonly Statement[]; otherwise: readonly Statement[] }
>

/** `{{ template "name" . }}` */
export type Include = At<'include', { name: string; pipeline: Pipeline | undefined }>

export type Expression = Constant | Path | Origin

/** What can have fields. */
export type Origin = At<'dot'> | At<'variable' | 'function', { name: string }> | Pipeline

/** A string, a number, `true`, `false` or `nil`. */
export type Constant = At<'constant', ConstantValue & { text: string }>

export interface ConstantValue {
  /** The value where any type is accepted. */
  readonly value: Value
  /** The value where an integer is required, if it has one. For example, `1e3` is otherwise a float. */
  readonly integer?: bigint | undefined
}

/** `.Labels.job`, `$alert.Status` or `(index .Alerts 0).Status`. A name is a field, a key or a method. */
export type Path = At<'path', { origin: Origin; names: readonly string[] }>

/** `$name := .Status | toUpper`. Only that of a `range` can have two targets. */
export type Pipeline = At<'pipeline', { targets: readonly string[]; operator: ':=' | '='; stages: readonly Stage[] }>

/** A part of a pipeline, such as `join ", "`. */
export type Stage = At<'stage', { head: Expression; args: readonly Expression[] }>

/** What an error message can point to. */
export type Site = Exclude<Statement, Block> | Expression | Stage

/** Whether a template has only white space. */
export function isBlank({ body }: Tree): boolean {
  return body.every((statement) => statement.kind === 'text' && statement.text.trim() === '')
}
