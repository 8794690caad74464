// The order in which Alertmanager prints the keys of a map: numbers and booleans, then null, then strings. Numbers in
// strings count by their value, so `rack9` precedes `rack10`. Unlike in Alertmanager, `a1b` precedes `a10` too.

import type { YamlValue } from './yaml-value.ts'

/** Sort criteria, the most significant first. */
type Rank = readonly (number | string)[]

/** A string consists of pieces: numbers, and single other characters. Matching many at once only saves time. */
const onePiece = /\p{Nd}{1,1000}|./suy
const manyPieces = new RegExp(`(?:${onePiece.source}){1,32}`, 'suy')

/** Compares two keys. Returns a negative number if `a` comes first, and a positive number if `b` comes first. */
export function compareMapKeys(a: YamlValue, b: YamlValue): number {
  if (a.kind !== 'text' || b.kind !== 'text') return compareRanks(rankOfKey(a), rankOfKey(b))
  let at = 0
  for (const step of [manyPieces, onePiece]) {
    while (at < a.text.length && matchAt(step, a.text, at) === matchAt(step, b.text, at)) at = step.lastIndex
  }
  return compareRanks(rankOfPiece(matchAt(onePiece, a.text, at)), rankOfPiece(matchAt(onePiece, b.text, at)))
}

function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at
  return pattern.test(text) ? text.slice(at, pattern.lastIndex) : ''
}

/** With equal values, the order is `true`, `1`, `1e+00`. */
function rankOfKey(key: YamlValue): Rank {
  if (key.kind !== 'literal') return [2]
  if (key.text === 'null') return [1]
  if (key.text === 'true' || key.text === 'false') return [0, Number(key.text === 'true'), 0]
  return [0, Number(key.text), /^-?\d+$/.test(key.text) ? 1 : 2]
}

/** The order is: the end of the string, punctuation, numbers (`2`, `02`, `10`, then other scripts), letters. */
function rankOfPiece(piece: string): Rank {
  if (!/\p{Nd}/u.test(piece)) return [/\p{L}/u.test(piece) ? 3 : 0, piece.codePointAt(0) ?? -1]
  const digits = piece.replace(/^0+/, '')
  return [/\D/.test(piece) ? 2 : 1, digits.length, digits, piece.length]
}

function compareRanks(a: Rank, b: Rank): number {
  const index = a.findIndex((criterion, at) => criterion !== b[at])
  const ofA = a[index] ?? 0
  const ofB = b[index] ?? 0
  return Number(ofA > ofB) - Number(ofA < ofB)
}
