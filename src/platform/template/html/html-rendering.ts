// Renders a template as HTML. It follows the template's own text, also through included templates, and escapes each
// value for the place that this text has reached. Values are never scanned, so their markup has no effect on it.

import type { Value } from '../../../formats/go/value/value.ts'
import { sizePerStep } from '../compile/calls.ts'
import { type Environment, type Evaluate, type Perform, Rendering } from '../compile/rendering.ts'
import type { Pipeline, Print, Statement, Text, Tree } from '../syntax/tree.ts'
import type { DocumentPosition, TextStep } from './document-position.ts'
import type { Escaper } from './escapers/escaper.ts'
import { compileUnescaped, escapingFunction, withExplicitEscaping } from './escapers/explicit-escaping.ts'
import { HtmlMistake } from './scan-html.ts'
import type { ScanState } from './scan-state.ts'

/** How many characters of a text an error message shows. */
const excerptLength = 40

/** The steps that it takes to leave a position that is not cached, besides one for each scanned character. */
const uncachedWork = 20

export class HtmlRendering extends Rendering {
  #position: DocumentPosition
  /** Where the latest tag or comment began. */
  #opening: { readonly tree: Tree; readonly text: Text; readonly index: number } | undefined

  constructor(tree: Tree, environment: Environment, start: DocumentPosition) {
    super(tree, environment)
    this.#position = start
  }

  /** Compiles the pipeline of an action, so that `writeValue` can escape its result. */
  static compileValue(pipeline: Pipeline, compile: (pipeline: Pipeline) => Evaluate): Evaluate {
    return compileUnescaped(pipeline, compile, (run) => (run as HtmlRendering).#position.afterValue().escapers)
  }

  /**
   * Makes a branch fail if it leaves a tag or a comment open, and the block's other branch would not. Otherwise, a typo
   * such as `<!-- row ->` in a loop would silently hide the alerts, up to the end of the next comment.
   */
  static checkBranch(branch: Perform, alternative: readonly Statement[]): Perform {
    return (rendering, dot) => {
      const run = rendering as HtmlRendering // No other rendering runs the templates that are compiled with this.
      const start = run.#position
      const jump = branch(run, dot)
      const hasOpened = start.isInText && !run.#position.isInText
      if (hasOpened && run.#foresee(alternative, start)?.isInText) run.#failAtOpening('a branch or loop')
      return jump
    }
  }

  override writeText(text: Text): void {
    const { output, next, lastOpening } = this.#scan(text, this.#position)
    if (lastOpening !== undefined && !next.isInText) this.#opening = { tree: this.tree, text, index: lastOpening }
    this.#position = next
    this.write(output)
  }

  override writeValue(value: Value, { pipeline }: Print): void {
    if (!this.#position.isCached) this.spend(uncachedWork)
    const { escapers, next } = this.#position.afterValue()
    const text = pipeline.stages.some(escapingFunction)
      ? this.#escaped(...withExplicitEscaping(pipeline, value, next.state))
      : this.#escaped(value, escapers)
    // After `id={{ safeHtml "<br>" }}`, the attribute still lacks its value.
    if (text !== '') this.#position = next
    this.write(text)
  }

  protected override checkEnd(): void {
    if (!this.#position.isInText) this.#failAtOpening('the HTML')
  }

  #failAtOpening(subject: string): never {
    if (this.#opening !== undefined) {
      this.tree = this.#opening.tree
      this.site = partOf(this.#opening.text, this.#opening.index, 0)
    }
    throw new Error(`${subject} ends inside ${unfinishedPart(this.#position.state)}`)
  }

  #scan(text: Text, position: DocumentPosition): TextStep {
    if (!position.isCached) this.spend(uncachedWork + text.text.length)
    try {
      return position.afterText(text)
    } catch (error) {
      if (error instanceof HtmlMistake) this.site = partOf(text, error.index, excerptLength / 2)
      throw error
    }
  }

  /**
   * Returns where statements would lead, by the first branch of each block. Undefined if they jump or recurse.
   * @param callers the templates whose inclusion has led to the statements
   */
  #foresee(
    statements: readonly Statement[],
    start: DocumentPosition,
    callers: readonly Tree[] = [],
  ): DocumentPosition | undefined {
    this.spend(statements.length)
    let position: DocumentPosition | undefined = start
    for (const statement of statements) {
      if (statement.kind === 'text') position = this.#scan(statement, position).next
      else if ('body' in statement) position = this.#foresee(statement.body, position, callers)
      else if (statement.kind === 'include') position = this.#foreseeIncluded(statement.name, position, callers)
      else if (statement.kind !== 'print') position = undefined
      else if (statement.pipeline.targets.length === 0) position = position.afterValue().next
      if (position === undefined) break
    }
    return position
  }

  #foreseeIncluded(name: string, start: DocumentPosition, callers: readonly Tree[]): DocumentPosition | undefined {
    const { tree } = this
    const included = this.lookup(name)
    if (included === undefined || callers.includes(included)) return undefined
    this.tree = included // A mistake in its text is reported there.
    const end = this.#foresee(included.body, start, [...callers, included])
    this.tree = tree
    return end
  }

  /** An escaper costs as much as the call of a function. */
  #escaped(value: Value, escapers: readonly Escaper[]): string {
    let input = value
    let text = ''
    for (let i = 0; i < escapers.length; i++) {
      this.spend(1 + (typeof input === 'string' ? input.length / sizePerStep : 0))
      text = (escapers[i] as Escaper)(input, this)
      this.spend(text.length / sizePerStep)
      input = text
    }
    return text
  }
}

/** Returns a site at an index of a text. Its excerpt begins up to `lead` characters earlier. */
function partOf({ text, offset }: Text, index: number, lead: number): Text {
  const start = Math.max(0, index - lead)
  const shown = text.slice(start, start + excerptLength).replace(/\s+/g, ' ')
  return { kind: 'text', offset: offset + index, text: shown.toWellFormed() }
}

function unfinishedPart({ mode, element, quote }: ScanState): string {
  if (quote) return `an attribute of this tag; close it with ${quote}`
  if (mode === 'comment') return 'this comment; close it with -->'
  const isInContent = quote === undefined && /^(?:text only|css|js)/.test(mode)
  if (!isInContent) return 'this tag; close it with >'
  if (mode.startsWith('js ')) return 'a string, regular expression or comment of this script'
  return `this element; close it with </${element}>`
}
