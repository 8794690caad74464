// Remembers where each text of a template leads from each state, so that only the first rendering has to scan it.

import type { Text } from '../syntax/tree.ts'
import type { Escaper } from './escapers/escaper.ts'
import { escapersFor } from './escapers/escapers-for.ts'
import { type Scan, scanHtml } from './scan-html.ts'
import { inText, type ScanState, stateOfValue } from './scan-state.ts'

/** What is written for a text, and the position after it. */
export type TextStep = Omit<Scan, 'state'> & { readonly next: DocumentPosition }
type ValueStep = { readonly escapers: readonly Escaper[]; readonly next: DocumentPosition }

/** A state of the scanner, with the steps that are known from it. Equal states share one position. */
export class DocumentPosition {
  readonly state: ScanState
  /** False inside a tag, a comment, or an element such as <script>. */
  readonly isInText: boolean
  /** False inside `${ }`. Braces can nest in countless ways, so these states could fill the memory. */
  readonly isCached: boolean
  readonly #all: Map<string, DocumentPosition>
  readonly #textSteps = new WeakMap<Text, TextStep>()
  #valueStep: ValueStep | undefined

  /** Without arguments, creates the start of a document, with an empty cache. */
  constructor(state: ScanState = inText, all = new Map<string, DocumentPosition>()) {
    this.state = state
    this.isInText = state.mode === 'text'
    this.isCached = state.braces === ''
    this.#all = all
    if (this.isCached) all.set(keyOf(state), this)
  }

  /** Throws an HtmlMistake if the text is malformed. */
  afterText(text: Text): TextStep {
    const known = this.#textSteps.get(text)
    if (known !== undefined) return known
    const { output, state, lastOpening } = scanHtml(text.text, this.state)
    const step = { output, lastOpening, next: this.#at(state) }
    if (this.isCached) this.#textSteps.set(text, step)
    return step
  }

  /** Throws an Error if no value may be printed here. */
  afterValue(): ValueStep {
    if (this.#valueStep !== undefined) return this.#valueStep
    const state = stateOfValue(this.state)
    const step = { escapers: escapersFor(state), next: this.#at(state) }
    if (this.isCached) this.#valueStep = step
    return step
  }

  #at(state: ScanState): DocumentPosition {
    return this.#all.get(keyOf(state)) ?? new DocumentPosition(state, this.#all)
  }
}

/** All states derive from `inText`, so their fields have the same order. */
function keyOf(state: ScanState): string {
  return JSON.stringify(Object.values(state))
}
