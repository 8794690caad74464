// The template functions html, js, urlquery and urlUnescape.

import { sprint } from '../../../formats/go/format/printf.ts'
import { bytesOf, textOf } from '../../../formats/go/text/go-string.ts'
import { goQuote, isPrintable } from '../../../formats/go/text/quote.ts'
import { anyType, type GoFunction, stringType, type Value } from '../../../formats/go/value/value.ts'
import { printed } from '../printed.ts'

const operands = { parameters: [anyType], isVariadic: true }

export const escaping: Readonly<Record<string, GoFunction>> = {
  html: { ...operands, call: (args) => escapeHtml(textOfAll(args)) },
  js: { ...operands, call: (args) => escapeJs(textOfAll(args)) },
  urlquery: { ...operands, call: (args) => queryEscape(textOfAll(args)) },
  urlUnescape: { parameters: [stringType], call: ([text]) => queryUnescape(text as string) },
}

/** Converts the arguments of an escaper to a single text. */
export function textOfAll(args: readonly Value[]): string {
  return args.length === 1 ? printed(args[0]) : sprint(args.map((arg) => arg ?? '<no value>'))
}

const htmlEntities: Readonly<Record<string, string>> = {
  '\0': '\ufffd',
  '"': '&#34;',
  "'": '&#39;',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
}

export function escapeHtml(text: string): string {
  return text.replace(/[\0"'&<>]/g, (character) => htmlEntities[character] as string)
}

const jsEscapes: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  "'": "\\'",
  '"': '\\"',
  '<': '\\u003C',
  '>': '\\u003E',
  '&': '\\u0026',
  '=': '\\u003D',
}

function escapeJs(text: string): string {
  let escaped = ''
  for (const character of text) escaped += jsEscapes[character] ?? escapedForJs(character)
  return escaped
}

function escapedForJs(character: string): string {
  const code = character.codePointAt(0) as number
  if (code >= 0x20 && code < 0x7f) return character
  if (code === 0x7f || isPrintable(character)) return character
  const shown = character.isWellFormed() ? code : 0xfffd
  // U+FFFD replaces invalid bytes. It is printable, so it is not escaped.
  return shown === 0xfffd ? character : `\\u${code.toString(16).toUpperCase().padStart(4, '0')}`
}

/** Encodes a text for the query of a URL, like Go's url.QueryEscape. */
export function queryEscape(text: string): string {
  let escaped = ''
  for (const byte of bytesOf(text)) {
    const character = String.fromCharCode(byte)
    if (/[A-Za-z0-9\-_.~]/.test(character)) escaped += character
    else escaped += byte === 0x20 ? '+' : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`
  }
  return escaped
}

/** Decodes a text from the query of a URL, like Go's url.QueryUnescape. */
function queryUnescape(text: string): string {
  const bad = /%(?![0-9a-fA-F]{2})/.exec(text)
  if (bad !== null) throw new Error(`invalid URL escape ${quotedFragment(text, bad.index)}`)
  const bytes = bytesOf(text.replaceAll('+', ' '))
  const decoded: number[] = []
  for (let i = 0; i < bytes.length; i++) {
    if (bytes[i] !== 0x25) {
      decoded.push(bytes[i] as number)
      continue
    }
    decoded.push(Number.parseInt(String.fromCharCode(bytes[i + 1] as number, bytes[i + 2] as number), 16))
    i += 2
  }
  return textOf(Uint8Array.from(decoded))
}

/** Returns the invalid escape in quotes. As in Go's error message, it has three bytes. */
function quotedFragment(text: string, start: number): string {
  const bytes = bytesOf(text.slice(start, start + 3)).subarray(0, 3)
  return goQuote(textOf(bytes))
}
