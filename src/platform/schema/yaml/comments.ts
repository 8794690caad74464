// Finds the comments of a YAML text, which may contain secrets such as a former password.

import { CST } from 'yaml'
import type { Range } from './yaml-node.ts'

/**
 * Collects what has to be removed from a text so that it has no comments, but the same values. It reads the lexemes on
 * their way to the parser, because lexing a second time would slow down a reload.
 */
export class CommentFinder {
  readonly ranges: Range[] = []
  readonly #text: string
  #isScalarNext = false
  /** The header of a block scalar, such as `|-`, as long as only blank lines and comments have followed its text. */
  #header: string | undefined
  #isBelowBlock = false

  constructor(text: string) {
    this.#text = text
  }

  /** @param end the offset after the lexeme */
  add(lexeme: string, end: number): void {
    if (this.#isScalarNext) {
      this.#isScalarNext = false
      this.#isBelowBlock = this.#header !== undefined
      return
    }
    const type = CST.tokenType(lexeme)
    const start = end - lexeme.length
    if (type === 'scalar') this.#isScalarNext = true
    else if (type === 'comment') {
      // A block with `+` keeps the blank lines below it, so a bare `#` has to mark its end.
      const endsBlock = this.#isBelowBlock && this.#header?.includes('+') === true
      this.ranges.push({ start: endsBlock ? start + 1 : start, end })
    } else if (type === 'space') {
      // Without the comments below a block, their indentation would become a line of its text.
      if (this.#isBelowBlock && '#\r\n'.includes(this.#text.charAt(end))) this.ranges.push({ start, end })
    } else if (type !== 'newline') {
      this.#header = type === 'block-scalar-header' ? lexeme : undefined
      this.#isBelowBlock = false
    }
  }

  /** Adds all that may be a comment in the rest of the text, which the parser does not read. */
  addUnread(from: number): void {
    for (const { 0: found, index } of this.#text.slice(from).matchAll(/#[^\n]*/g))
      this.ranges.push({ start: from + index, end: from + index + found.length })
  }
}
