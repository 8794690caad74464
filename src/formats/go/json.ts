// Serializes JSON like Go's encoding/json, with sorted keys and with escapes for <, > and &. Receivers that hash a body
// therefore get the same bytes as from Alertmanager.

import { compareUtf8 } from './text/compare-utf8.ts'

/**
 * Labels as two lists: the sorted names, and the value of each name at the same index. LabelSet implements this
 * interface.
 */
export interface SortedLabels {
  readonly names: readonly string[]
  readonly values: readonly string[]
}

/** A decoded YAML or JSON document. Integers beyond 2^53 are bigints. */
export type JsonValue =
  null | boolean | number | bigint | string | readonly JsonValue[] | { readonly [key: string]: JsonValue }

/**
 * Matches ASCII text that needs no escapes, as most strings do. This test is a fast path that takes half as long as
 * `needsEscape`.
 */
const plainAscii = /^[ !#-%'-;=?-[\]-~]*$/
const needsEscape = /["\\<>&\u0000-\u001f\u2028\u2029\ud800-\udfff]/
const escaped = /["\\<>&\u0000-\u001f\u2028\u2029]/g
const shortEscapes: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
}

/** Serializes a string, including its quotes. Lone surrogates become U+FFFD. */
export function goJsonString(text: string): string {
  return `"${escapeText(text)}"`
}

/**
 * How many strings `goJsonLabels` joins at once. One array for the 100,000 labels of a hostile alert would take many
 * times the memory of the JSON.
 */
const maxPieces = 4096

/** Serializes labels as an object whose keys are the label names. */
export function goJsonLabels(labels: SortedLabels): string {
  const { names, values } = labels
  if (names.length === 0) return '{}'
  // The pieces are joined instead of appended for speed, because this loop runs for every label of every alert in a
  // notification.
  let pieces: string[] = []
  let joined = ''
  for (let i = 0; i < names.length; i++) {
    pieces.push(i === 0 ? '{"' : '","', escapeText(names[i] as string), '":"', escapeText(values[i] as string))
    if (pieces.length < maxPieces) continue
    joined += pieces.join('')
    pieces = []
  }
  pieces.push('"}')
  return joined + pieces.join('')
}

/** Serializes any value. Throws an Error for NaN and infinities, as Go does. */
export function goJson(value: JsonValue): string {
  if (value === null) return 'null'
  if (typeof value === 'string') return goJsonString(value)
  if (typeof value === 'number') return goJsonNumber(value)
  if (typeof value !== 'object') return String(value)
  if (isList(value)) return `[${value.map(goJson).join(',')}]`
  const keys = Object.keys(value).sort(compareUtf8)
  return `{${keys.map((key) => `${goJsonString(key)}:${goJson(value[key] as JsonValue)}`).join(',')}}`
}

function escapeText(text: string): string {
  if (plainAscii.test(text) || !needsEscape.test(text)) return text
  return text
    .toWellFormed()
    .replace(escaped, (char) => shortEscapes[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** JSON has no NaN and no infinity, but a configuration in YAML can. */
export class UnsupportedJsonError extends Error {}

function goJsonNumber(value: number): string {
  if (!Number.isFinite(value)) throw new UnsupportedJsonError(`json: unsupported value: ${goNumberName(value)}`)
  return Object.is(value, -0) ? '-0' : String(value)
}

function goNumberName(value: number): string {
  if (Number.isNaN(value)) return 'NaN'
  return value > 0 ? '+Inf' : '-Inf'
}

// With Array.isArray alone, TypeScript would not recognise the readonly arrays among the JSON values.
function isList(value: object): value is readonly JsonValue[] {
  return Array.isArray(value)
}
