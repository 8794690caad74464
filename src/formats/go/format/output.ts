// Turns layouts into text, and limits its size. A template's budget is charged only afterwards, and a small value can
// be enormous in print: a list that contains another list twice, 100 levels deep.

/** The finished text of a value, or its elements between brackets. */
export type Layout = string | Brackets

/** The layout of a slice, a map or a struct. */
export interface Brackets {
  readonly open: string
  readonly count: number
  /** Elements are laid out one at a time, so that the limits stop a huge value early. */
  readonly element: (index: number) => Layout
  readonly separator: string
  readonly close: string
}

const maxLength = 32 * 1024 * 1024

/** Reaching the maximum length with tiny elements such as `[]` would take seconds, and a gigabyte of memory. */
const maxElements = 1_000_000

/** The result of one call of print, println or printf. */
export class Output {
  #text = ''
  #elements = 0

  get text(): string {
    return this.#text
  }

  /** Throws an Error if the output gets too large, and a RangeError if the nesting exhausts the call stack. */
  add(layout: Layout): this {
    if (typeof layout === 'string') {
      checkSize(this.#text.length + layout.length, this.#elements)
      this.#text += layout
      return this
    }
    this.#elements += layout.count
    this.add(layout.open)
    for (let index = 0; index < layout.count; index++) {
      if (index > 0) this.add(layout.separator)
      this.add(layout.element(index))
    }
    return this.add(layout.close)
  }
}

/** Throws an Error if a text with so many characters and elements must not be printed. */
export function checkSize(length: number, elements = 0): void {
  if (length > maxLength || elements > maxElements) throw new Error('the text is too long')
}

/** Puts text before and after a layout. */
export function enclosed(open: string, content: Layout, close = ''): Layout {
  if (typeof content === 'string') return open + content + close
  return { ...content, open: open + content.open, close: content.close + close }
}
