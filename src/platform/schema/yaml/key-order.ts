// The order in which Alertmanager prints the keys of a map: numbers and booleans, then null, then strings. Numbers in
// strings count by their value, so `rack9` precedes `rack10`.

import type { YamlValue } from './yaml-value.ts'

/** Sort criteria, the most significant first. */
type Rank = readonly (number | bigint)[]

/** Compares two keys. Returns a negative number if `a` comes first, and a positive number if `b` comes first. */
export function compareMapKeys(a: YamlValue, b: YamlValue): number {
  if (a.kind !== 'text' || b.kind !== 'text') return compareRanks(rankOfKey(a), rankOfKey(b))
  const prefix = commonPrefix(a.text, b.text)
  const endA = a.text.slice(prefix.length)
  const endB = b.text.slice(prefix.length)
  // `node205` and `node27` end in 05 and 7. That zero is not a leading one, so they are ranked as 105 and 17.
  const hasInnerZero = (endA.startsWith('0') || endB.startsWith('0')) && endsInPositiveNumber.test(prefix)
  const lead = hasInnerZero ? '1' : ''
  return compareRanks(rankOfEnding(endA, lead), rankOfEnding(endB, lead))
}

const endsInPositiveNumber = /[\p{Nd}--0]0*$/v

function compareRanks(a: Rank, b: Rank): number {
  const deciding = a.findIndex((criterion, i) => criterion !== b[i])
  const left = a[deciding] ?? 0
  const right = b[deciding] ?? 0
  if (left < right) return -1
  return left > right ? 1 : 0
}

function commonPrefix(a: string, b: string): string {
  let length = 0
  while (length < a.length && a.codePointAt(length) === b.codePointAt(length)) length++
  return a.slice(0, length)
}

/** Booleans count as 0 and 1. Among equals, a boolean is first and a float last. `.inf` ties with every number. */
function rankOfKey(key: YamlValue): Rank {
  if (key.kind !== 'literal') return [2]
  if (key.text === 'null') return [1]
  if (key.text === 'true' || key.text === 'false') return [0, Number(key.text === 'true'), 0]
  return [0, Number(key.text), /^-?\d+$/.test(key.text) ? 1 : 2]
}

/** Ranks what follows the common prefix: nothing, then punctuation and numbers, then letters. */
function rankOfEnding(ending: string, lead: string): Rank {
  const first = ending.codePointAt(0)
  if (first === undefined) return [0]
  if (/^\p{L}/u.test(ending)) return [2, first]
  const digits = [...ending.slice(0, ending.search(/\P{Nd}|$/u))]
  return [1, numberOf([...lead, ...digits]), digits.length, first]
}

/** As in Alertmanager, a number wraps around at 64 bits, and a digit of any script is worth its distance from `0`. */
function numberOf(digits: readonly string[]): bigint {
  let value = 0n
  for (const digit of digits) value = BigInt.asIntN(64, value * 10n + BigInt((digit.codePointAt(0) ?? 0) - 0x30))
  return value
}
