// Lays out text for the width of a terminal. The wrapping is our own, because string-width takes 70 ms to load, and
// wrap-ansi either breaks URLs or leaves Chinese unwrapped.

import { eastAsianWidth } from 'get-east-asian-width'
import { alignColumns, trimmedLines } from './align-columns.ts'
import { styled } from './terminal.ts'

/** What a line must not break: a command, a time, a label with a quoted value, and anything else without a space. */
const word = / *(?:`[^`]*`|(?:from |until )?\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?= \S) |[=~]"(?:[^"\\]|\\.)*"|[^ ])+/g

/** The parts of a long word: a label, a URL, other text, or one Chinese or Japanese character with its punctuation. */
const part = /^[^，。；：=]{1,30}=.*|[!-~]*:\/\/[^，。；）]*|[^\u3000-\u9fff\uff00-\uffef]+|.[，。；：、！？）]*/gu

/** The terminal of a person who has asked for no particular format. */
export class Screen {
  readonly #width: number
  /** Whether the command line or a file sets --date.format. */
  readonly hasDateFormat: boolean

  constructor(width: number, hasDateFormat: boolean) {
    this.#width = width
    this.hasDateFormat = hasDateFormat
  }

  fits(line: string): boolean {
    return widthOf(line) <= this.#width
  }

  /**
   * Breaks a line between words. A word that is too long for a line stays whole, unless it is Chinese or Japanese.
   * @param hang by how much the further lines are indented more than the first
   */
  wrap(line: string, hang = 2): string {
    const text = line.replace(/\p{Cc}+/gu, ' ').trimEnd()
    if (this.fits(text)) return text
    const indent = ' '.repeat(text.search(/[^ ]/) + hang)
    const lines = ['']
    for (const whole of text.match(word) ?? [])
      for (const each of this.fits(indent + whole.trimStart()) ? [whole] : (whole.match(part) ?? [])) {
        const last = lines.pop() ?? ''
        if (last.trim() === '' || this.fits(last + each)) lines.push(last + each)
        else lines.push(last.trimEnd(), indent + each.trimStart())
      }
    return lines.join('\n')
  }

  /** Returns the lines of a table with a bold header, or undefined if it is too wide. */
  table(header: readonly string[], rows: readonly (readonly string[])[]): readonly string[] | undefined {
    const text = [header, ...rows].map((cells) => cells.map((cell) => cell.replace(/\p{Cc}+/gu, ' ')).join('\t'))
    // One long cell must not cause all rows to be padded to its length.
    if (!text.every((row) => this.fits(row.trimEnd()))) return undefined
    const lines = trimmedLines(alignColumns(text.join('\n'), widthOf))
    return lines.every((line) => this.fits(line)) ? lines.with(0, styled('bold', lines[0] ?? '')) : undefined
  }
}

/** Returns how many columns a text takes. A Chinese character takes two, and a combining accent or a style none. */
function widthOf(text = ''): number {
  const visible = [...text.replace(/[\p{M}\p{Cf}\p{Cs}]/gu, '')]
  return visible.reduce((sum, character) => sum + eastAsianWidth(character.codePointAt(0) ?? 0), 0)
}
