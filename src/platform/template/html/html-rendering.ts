// Renders a template as HTML. It follows the template's own text, also through included templates, and escapes each
// value for the place that this text has reached. Values are never scanned, so they cannot change that place.

import type { Value } from '../../../formats/go/value/value.ts'
import { type Environment, Rendering } from '../compile/rendering.ts'
import type { Print, Text, Tree } from '../syntax/tree.ts'
import type { DocumentPosition } from './document-position.ts'
import type { Escaper } from './escapers/escaper.ts'
import { escapingFunction, withExplicitEscaping } from './escapers/explicit-escaping.ts'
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

  override writeText(text: Text): void {
    if (!this.#position.isCached) this.spend(uncachedWork + text.text.length)
    try {
      const { output, next, lastOpening } = this.#position.afterText(text)
      if (lastOpening !== undefined && next.state.mode !== 'text')
        this.#opening = { tree: this.tree, text, index: lastOpening }
      this.#position = next
      this.write(output)
    } catch (error) {
      if (error instanceof HtmlMistake) this.site = partOf(text, error.index, excerptLength / 2)
      throw error
    }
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
    const { state } = this.#position
    if (state.mode === 'text' || this.#opening === undefined) return
    this.tree = this.#opening.tree
    this.site = partOf(this.#opening.text, this.#opening.index, 0)
    throw new Error(`the HTML ends inside ${unfinishedPart(state)}`)
  }

  /** An escaper costs as much as the call of a function. */
  #escaped(value: Value, escapers: readonly Escaper[]): string {
    let input = value
    let text = ''
    for (let i = 0; i < escapers.length; i++) {
      this.spend(1 + (typeof input === 'string' ? input.length / 4 : 0))
      text = (escapers[i] as Escaper)(input, this)
      this.spend(text.length / 4)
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
