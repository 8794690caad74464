// Parses query strings like Go's url.ParseQuery, and converts the values of parameters like go-openapi.

import { textOf } from '../formats/go/text/go-string.ts'

/**
 * The values of each query parameter, in order. Like Go's URL.Query, this class silently ignores parameters that cannot
 * be decoded.
 */
export class Query {
  /** The values as Go strings, which distinguish invalid UTF-8 from the character U+FFFD. */
  readonly #values: ReadonlyMap<string, readonly string[]>

  private constructor(values: ReadonlyMap<string, readonly string[]>) {
    this.#values = values
  }

  /** @param url the request target, with or without a query */
  static of(url: string): Query {
    const values = new Map<string, string[]>()
    const start = url.indexOf('?')
    if (start < 0) return new Query(values)
    for (const part of url.slice(start + 1).split('&')) {
      if (part === '' || part.includes(';')) continue
      const equals = part.indexOf('=')
      const name = decode(equals < 0 ? part : part.slice(0, equals))
      const value = equals < 0 ? '' : decode(part.slice(equals + 1))
      if (name === undefined || value === undefined) continue
      values.getOrInsert(name, []).push(value)
    }
    return new Query(values)
  }

  /** Returns all values of a parameter. Each byte that is not valid UTF-8 is replaced by U+FFFD. */
  all(name: string): readonly string[] {
    return this.#values.get(name)?.map((value) => value.toWellFormed()) ?? []
  }

  /** Returns the last value of a parameter; undefined when the parameter is absent or that value is empty. */
  last(name: string): string | undefined {
    return this.lastGoString(name)?.toWellFormed()
  }

  /** Like `last`, but the value is a Go string, so it is not well-formed when the client has sent invalid UTF-8. */
  lastGoString(name: string): string | undefined {
    return this.#values.get(name)?.at(-1) || undefined
  }

  /**
   * Returns true when the parameter is absent or empty. Otherwise only `trueWords` mean true, as in go-openapi's
   * swag.ConvertBool.
   */
  flag(name: string): boolean {
    const text = this.last(name)
    return text === undefined || trueWords.has(text.toLowerCase())
  }
}

const trueWords: ReadonlySet<string> = new Set([
  'true',
  '1',
  'yes',
  'ok',
  'y',
  'on',
  'selected',
  'checked',
  't',
  'enabled',
])

/** Decodes `+` and percent escapes to a Go string. Returns undefined when an escape is invalid. */
function decode(text: string): string | undefined {
  const spaced = text.replaceAll('+', ' ')
  if (/%(?![0-9a-fA-F]{2})/.test(spaced)) return undefined
  // Node.js represents each raw byte of the URL as one character. Each escape becomes one character too, so that raw
  // bytes and escapes can be decoded as UTF-8 together.
  const bytes = spaced.replace(/%(..)/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
  return /[\x80-\xff]/.test(bytes) ? textOf(Buffer.from(bytes, 'latin1')) : bytes
}
