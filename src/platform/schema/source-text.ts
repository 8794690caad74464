// The text of a configuration file, for messages about it. Converts offsets to lines and columns, and quotes lines
// without their secrets.

import { withLineFeeds } from '../../formats/line-feeds.ts'
import { secretMark } from './secret.ts'
import type { Range } from './yaml/yaml-node.ts'

/** A position in the file. Lines and columns count from 1. Columns count characters. */
export interface Position {
  readonly line: number
  readonly column: number
}

/** The key at the start of a line, with the indentation and the dashes before it. Or the fence of a code block. */
const leadingKey = /^\ufeff?```(?:ya?ml)?|^\s*(?:- +)*(?:[a-z_]+:(?=\s|$))?/

/**
 * Matches comments, tags and anchors. They may contain secrets, but no field can mask them, because they belong to no
 * value. A comment may contain a former password. What looks like a tag or an anchor may be the start of a password
 * that begins with `!` or `&`.
 */
const outsideValues = /(?<=^|\s)(?:#.*$|[!&][^\s=~][^\s,\]}]*)/g

/**
 * The minimum length of a secret that is removed from messages. A shorter text is hardly a secret, and may occur inside
 * other words.
 */
export const minSecretLength = 3

export class SourceText {
  readonly file: string
  readonly text: string
  readonly #lineStarts: readonly number[]
  readonly #secrets: Range[] = []
  readonly #isPublic: boolean
  /** Until the text has been parsed, all of it may be a comment. */
  #comments: readonly Range[]
  #showsValues = false

  /** @param options.isPublic true for a kind of file that has no secrets, whose lines are quoted as they are */
  constructor(file: string, text: string, { isPublic = false }: { readonly isPublic?: boolean | undefined } = {}) {
    this.#isPublic = isPublic
    this.file = file
    this.text = withLineFeeds(text)
    this.#comments = [{ start: 0, end: text.length }]
    const starts = [0]
    for (let i = this.text.indexOf('\n'); i >= 0; i = this.text.indexOf('\n', i + 1)) starts.push(i + 1)
    this.#lineStarts = starts
  }

  /** Returns the line and column of an offset. */
  position(offset: number): Position {
    const index = this.#lineIndex(offset)
    const start = this.#lineStarts[index] as number
    return { line: index + 1, column: [...this.text.slice(start, offset)].length + 1 }
  }

  /** Returns the line of an offset. Unlike `position`, this is fast in very long lines. */
  lineOf(offset: number): number {
    return this.#lineIndex(offset) + 1
  }

  /** Masks a part of the text in all lines that `lineAt` returns from now on. */
  mask(range: Range): void {
    if (!this.#isPublic) this.#secrets.push(range)
  }

  /** Sets the comments that `withoutSecrets` removes: see `YamlDocument.comments`. */
  setComments(comments: readonly Range[]): void {
    this.#comments = comments
  }

  /** Removes the value at this range from a message if the value is masked. Messages may quote all other values. */
  withoutSecret(message: string, { start, end }: Range): string {
    const isMasked = this.#secrets.some((secret) => secret.start === start && secret.end === end)
    const value = this.text.slice(start, end).replace(/^(["'])(.*)\1$/s, '$2')
    return isMasked && value.length >= minSecretLength ? message.replaceAll(value, '…') : message
  }

  /**
   * Lets `lineAt` quote values. Call this only when the whole file has been decoded, because only the fields know which
   * values are secret.
   */
  showValues(): void {
    this.#showsValues = true
  }

  /**
   * Returns the line around an offset. Every masked character is replaced by a star, so that columns stay the same.
   * Secrets, comments, tags and anchors are always masked. Before `showValues` has been called, everything except the
   * key at the start of the line is masked.
   */
  lineAt(offset: number): string {
    const index = this.#lineIndex(offset)
    const start = this.#lineStarts[index] as number
    const next = this.#lineStarts[index + 1]
    const end = next === undefined ? this.text.length : next - 1
    let line = this.text.slice(start, end).replace(/\r$/, '')
    if (this.#isPublic) return line
    for (const secret of this.#secrets) {
      const from = Math.max(secret.start - start, 0)
      const to = Math.min(secret.end - start, line.length)
      if (from < to) line = line.slice(0, from) + masked(line.slice(from, to)) + line.slice(to)
    }
    if (this.#showsValues) return line.replace(outsideValues, masked)
    const key = leadingKey.exec(line)?.[0] ?? ''
    const value = line.slice(key.length)
    const blanks = value.length - value.trimStart().length
    return key + value.slice(0, blanks) + masked(value.trim())
  }

  /**
   * Returns the whole text without comments, and with `<secret>` in place of each masked value. All lines keep their
   * numbers. Call this only when the whole file has been decoded.
   */
  withoutSecrets(): string {
    let result = ''
    let end = 0
    const removed = [
      // An empty value counts as absent, so a placeholder would conflict with a key such as `url_file`.
      ...this.#secrets
        .filter(({ start, end }) => !/^(?:""|'')$/.test(this.text.slice(start, end)))
        .map((range) => ({ range, by: secretMark })),
      ...this.#comments.map((range) => ({ range, by: '' })),
    ]
    for (const { range, by } of removed.sort((a, b) => a.range.start - b.range.start)) {
      if (range.start < end) continue // A secret inside a larger one, or a comment inside a secret.
      const lineBreaks = this.text.slice(range.start, range.end).replace(/[^\n]+/g, '')
      result += this.text.slice(end, range.start) + by + lineBreaks
      end = range.end
    }
    return result + this.text.slice(end)
  }

  #lineIndex(offset: number): number {
    let low = 0
    let high = this.#lineStarts.length - 1
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if ((this.#lineStarts[middle] as number) <= offset) low = middle
      else high = middle - 1
    }
    return low
  }
}

function masked(text: string): string {
  return '*'.repeat([...text].length)
}
