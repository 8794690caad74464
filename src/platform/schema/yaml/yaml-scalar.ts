// Resolves scalars by the rules of YAML 1.1, like Go's yaml.v2: `yes` is true, `0777` is 511, and `1_000` is 1000.
// String fields use scalarText instead, which keeps the text of the file.

import { daysInMonth } from '../../../formats/go/time/civil-time.ts'
import type { Diagnostics } from '../diagnostics.ts'
import type { ContentNode, ScalarNode } from './yaml-node.ts'

export type ScalarType = 'text' | 'boolean' | 'integer' | 'float' | 'null' | 'timestamp'

/** The type and value of a scalar. Integers beyond 2^53 are bigints. */
export interface ResolvedScalar {
  readonly type: ScalarType
  readonly value: string | boolean | number | bigint | null
}

const longTag = 'tag:yaml.org,2002:'

const keywords = new Map<string, ResolvedScalar>([
  ...entries(['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'], {
    type: 'boolean',
    value: true,
  }),
  ...entries(['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'], {
    type: 'boolean',
    value: false,
  }),
  ...entries(['', '~', 'null', 'Null', 'NULL'], { type: 'null', value: null }),
  ...entries(['.nan', '.NaN', '.NAN'], { type: 'float', value: Number.NaN }),
  ...entries(['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'], { type: 'float', value: Number.POSITIVE_INFINITY }),
  ...entries(['-.inf', '-.Inf', '-.INF'], { type: 'float', value: Number.NEGATIVE_INFINITY }),
])

function entries(texts: readonly string[], scalar: ResolvedScalar): [string, ResolvedScalar][] {
  return texts.map((text) => [text, scalar])
}

/** Resolves a scalar that has neither quotes nor a tag. */
export function resolvePlain(text: string): ResolvedScalar {
  return keywords.get(text) ?? numberOf(text) ?? { type: isTimestamp(text) ? 'timestamp' : 'text', value: text }
}

/** The characters of a number in any base. Most strings, such as `30s`, already fail this test. */
const numberCharacters = /^[-+.\d][-+.\d_a-fox]*$/i

/** A decimal number with an optional fraction and exponent, such as `2.`, `-.25` or `6e3`. */
const decimalForm = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i

function numberOf(text: string): ResolvedScalar | undefined {
  if (!numberCharacters.test(text)) return undefined
  // Underscores are ignored only in a number that begins with a digit or a sign: `0.2_5` is one, but `.2_5` is not.
  const compact = text.startsWith('.') ? text : text.replaceAll('_', '')
  const integer = parseInteger(compact)
  if (integer !== undefined) return { type: 'integer', value: integer }
  const value = decimalForm.test(compact) ? Number(compact) : Number.NaN
  return Number.isFinite(value) ? { type: 'float', value } : undefined
}

function textOf(text: string): ResolvedScalar {
  return { type: 'text', value: text }
}

/**
 * Parses a 64-bit integer, like Go's strconv.ParseInt and ParseUint with base 0. The prefixes 0x, 0o, 0b and 0 select
 * the base. Returns undefined for any other text, and for an integer that is out of range.
 */
function parseInteger(text: string): number | bigint | undefined {
  const match = /^([-+]?)(?:0[xX]([0-9a-fA-F]+)|0[bB]([01]+)|0[oO]?([0-7]+)|(0|[1-9][0-9]*))$/.exec(text)
  if (match === null) return undefined
  const [, sign, hexadecimal, binary, octal, decimal] = match
  let value: bigint
  if (hexadecimal !== undefined) value = BigInt(`0x${hexadecimal}`)
  else if (binary !== undefined) value = BigInt(`0b${binary}`)
  else if (octal !== undefined) value = BigInt(`0o${octal}`)
  else value = BigInt(decimal as string)
  if (sign === '-') value = -value
  // ParseUint accepts no sign, so +18446744073709551615 is out of range.
  if (value < -(2n ** 63n) || value >= (sign === '' ? 2n ** 64n : 2n ** 63n)) return undefined
  const small = Number(value)
  return Number.isSafeInteger(small) ? small : value
}

const timestampForm =
  /^(\d{4})-(\d{1,2})-(\d{1,2})(?:[Tt](\d{1,2}):(\d{1,2}):(\d{1,2})(?:[.,]\d+)?(?:Z|[-+](\d\d):(\d\d))| (\d{1,2}):(\d{1,2}):(\d{1,2})(?:[.,]\d+)?)?$/

/** Returns true for a string that yaml.v2 resolves to a timestamp. yaml.v2 prints such a string in quotes. */
export function isTimestamp(text: string): boolean {
  const match = timestampForm.exec(text)
  if (match === null) return false
  const [year, month, day] = match.slice(1, 4).map(Number) as [number, number, number]
  const time = (match[4] === undefined ? match.slice(9, 12) : match.slice(4, 7)).map((part) => Number(part ?? 0))
  const [hour, minute, second] = time as [number, number, number]
  if (month < 1 || month > 12 || day < 1 || hour > 23 || minute > 59 || second > 59) return false
  if (Number(match[7] ?? 0) > 24 || Number(match[8] ?? 0) > 59) return false
  return day <= daysInMonth(year, month)
}

/**
 * Returns true for `null`, `~` and an empty scalar, unless they have quotes. Also returns true for a scalar with the
 * tag `!!null`.
 */
export function isNull(node: ContentNode): boolean {
  if (node.kind !== 'scalar') return false
  if (node.tag !== '') return node.tag === `${longTag}null`
  return node.plain && resolvePlain(node.text).type === 'null'
}

/** Resolves a scalar by its tag, if it has one, and by its text. Reports a tag that does not fit the text. */
export function resolveScalar(node: ScalarNode, diagnostics: Diagnostics): ResolvedScalar {
  if (node.tag === '') return node.plain ? resolvePlain(node.text) : textOf(node.text)
  const name = node.tag.startsWith(longTag) ? node.tag.slice(longTag.length) : node.tag
  if (name === 'binary') return textOf(decodeBinary(node, diagnostics))
  const wanted = tagTypes.get(name)
  if (wanted === undefined || wanted === 'text') return textOf(node.text)
  const found = resolvePlain(node.text)
  if (found.type === wanted) return found
  if (wanted === 'float' && found.type === 'integer') return { type: 'float', value: Number(found.value) }
  diagnostics.report(node, `this value does not fit its tag !!${name}`, 'Remove the tag, or correct the value.')
  return textOf(node.text)
}

const tagTypes = new Map<string, ScalarType>([
  ['str', 'text'],
  ['bool', 'boolean'],
  ['int', 'integer'],
  ['float', 'float'],
  ['null', 'null'],
  ['timestamp', 'timestamp'],
])

/** Returns the text of a scalar for a string field, even if the scalar looks like a number or another type. */
export function scalarText(node: ScalarNode, diagnostics: Diagnostics): string {
  if (isNull(node)) return ''
  if (node.tag === '') return node.text
  const resolved = resolveScalar(node, diagnostics)
  return node.tag === `${longTag}binary` ? String(resolved.value) : node.text
}

function decodeBinary(node: ScalarNode, diagnostics: Diagnostics): string {
  const text = node.text.replace(/[\r\n]/g, '')
  if (text.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(text)) {
    diagnostics.report(
      node,
      'this value is tagged !!binary, but is not base64',
      'Remove the tag, or encode the value with base64.',
    )
  }
  return Buffer.from(text, 'base64').toString('utf8')
}
