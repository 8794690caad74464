// Interns strings: replaces equal strings by the first of them, so that memory holds only one copy.

/** A label with more distinct values than this contains identifiers, which are not worth interning. */
const maxStrings = 1000

/** Interns strings until there are more than `maxStrings` distinct ones. After that, returns them unchanged. */
export class StringInterner {
  readonly #onInterned: (text: string) => void
  #strings: Map<string, string> | undefined = new Map()
  /** The last result. It is compared first, because equal strings often follow one another. */
  #last = ''

  /** @param onInterned called whenever a new string is interned */
  constructor(onInterned: (text: string) => void = () => {}) {
    this.#onInterned = onInterned
  }

  /** Returns the first interned string that is equal to `text`. */
  intern(text: string): string {
    if (text === this.#last) return this.#last
    this.#last = this.#strings?.get(text) ?? this.#add(text)
    return this.#last
  }

  #add(text: string): string {
    if (this.#strings === undefined) return text
    if (this.#strings.size === maxStrings) {
      this.#strings = undefined
      return text
    }
    this.#strings.set(text, text)
    this.#onInterned(text)
    return text
  }
}
