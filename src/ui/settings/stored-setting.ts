// One setting in the browser's storage, which all tabs of the page share.

import { Observable } from '../observable.ts'
import { attempt } from './attempt.ts'

export class StoredSetting<T> extends Observable<T> {
  readonly #key: string
  readonly #parse: (text: string | null) => T
  readonly #format: (value: T) => string
  /** The text that this tab has last read or written. */
  #text: string | null = null

  /** @param parse converts the stored text, which is null when nothing is stored, to a value */
  constructor(key: string, parse: (text: string | null) => T, format: (value: T) => string = String) {
    super(parse(null))
    this.#key = key
    this.#parse = parse
    this.#format = format
    this.refresh()
  }

  /** Takes over what another tab has stored. */
  refresh(): void {
    // With cookies blocked, merely reading `localStorage` throws.
    attempt(() => {
      const text = localStorage.getItem(this.#key)
      if (text === this.#text) return
      this.#text = text
      super.set(this.#parse(text))
    })
  }

  override set(value: T): void {
    attempt(() => {
      const text = this.#format(value)
      localStorage.setItem(this.#key, text)
      this.#text = text
    })
    super.set(value)
  }

  /** Changes a part of the stored value, and keeps what other tabs have changed in the rest. */
  update(change: (latest: T) => T): void {
    this.refresh()
    this.set(change(this.value))
  }
}
