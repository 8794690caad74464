// Rules out most texts by the literals that a pattern requires, which costs a hundredth of a match by the engine.
// Prometheus' FastRegexMatcher has the same idea. Whatever is not understood here requires nothing.

import { anyCharacter, splitList } from './regexp-list.ts'

type Test = (text: string) => boolean

/** A character that must be there, the alternatives of a group, or undefined for anything else. */
type Atom = string | Alternatives | undefined
type Alternatives = readonly (readonly Atom[])[]

/** Longer patterns are rare, and could nest too deeply. */
const maxLength = 1000

/** Each alternative takes a place in an index. */
const maxExpansions = 16

const tokenPattern =
  /\\(?:[xpP]\{[^}]*\}|x..|[pP].|\d{1,3}|.)|\[\^?\]?(?:\[:\^?\w+:\]|\\.|[^\]\\])*\]|\(\?P?<\w+>|\(\?[\w-]*[:)]|\{[\d,]*\}|./gsu

/**
 * Returns a test that is true for every text that the pattern matches, or undefined if none is known.
 * @param source must be valid
 */
export function literalsTest(source: string): Test | undefined {
  return anyOf(parse(source), /\(\?[\w-]*i/.test(source))
}

/**
 * Returns the ASCII texts that each alternative of the pattern requires, though maybe in another case. For
 * `db.eu|web`, these are `[['db', 'eu'], ['web']]`.
 */
export function requiredLiterals(source: string): readonly (readonly string[])[] {
  const entries = source.length > maxLength ? undefined : splitList(source)?.groups.flat()
  const ofList = entries?.map(({ texts }) => texts.flatMap((text) => text.split(anyCharacter)))
  return ofList ?? parse(source).flatMap(expandGroups).map(literalsIn)
}

/** Turns `db-(1|2)-.+` into `db-1-.+` and `db-2-.+`. Leaves a group as it is if there would be too many results. */
function expandGroups(atoms: readonly Atom[]): Alternatives {
  let expanded: Atom[][] = [[]]
  for (const atom of atoms) {
    const choices = typeof atom === 'object' ? atom.flatMap(expandGroups) : []
    if (choices.length === 0 || expanded.length * choices.length > maxExpansions)
      for (const before of expanded) before.push(atom)
    else expanded = expanded.flatMap((before) => choices.map((choice) => [...before, ...choice]))
  }
  return expanded
}

function parse(source: string): Alternatives {
  // `\Q` and a range that ends in `[` change how the rest is read.
  if (source.length > maxLength || /\\Q|-\[:/.test(source)) return [[]]
  // A repetition after a group that only sets flags applies to what stands before that group.
  const tokens = (source.match(tokenPattern) ?? []).filter((token) => !/^\(\?.*\)$/.test(token)).reverse()
  const alternatives = readAlternatives(tokens)
  // The anchors of a matcher make `a)|(b` valid.
  return tokens.length === 0 ? alternatives : [[]]
}

/**
 * Reads up to the end of a group.
 * @param tokens the next one is the last
 */
function readAlternatives(tokens: string[]): Alternatives {
  let atoms: Atom[] = []
  const alternatives = [atoms]
  while (tokens.length > 0 && tokens.at(-1) !== ')') {
    const token = tokens.pop() as string
    if (token === '|') {
      atoms = []
      alternatives.push(atoms)
    } else if (token.startsWith('(')) {
      atoms.push(readAlternatives(tokens))
      tokens.pop()
    } else if (/^[*+?{]/.test(token)) atoms.splice(-1, 1, undefined)
    else atoms.push(/^(?:[\w :;/,@=#%&<>~!"'-]|\\[!-/:-@[-^`{-~])$/.test(token) ? token.at(-1) : undefined)
  }
  return alternatives
}

/** The longest come first. */
function literalsIn(atoms: readonly Atom[]): readonly string[] {
  const text = atoms.map((atom) => (typeof atom === 'string' ? atom : '\n')).join('')
  return (text.match(/.+/g) ?? []).sort((one, other) => other.length - one.length)
}

function anyOf(alternatives: Alternatives, ignoresCase: boolean): Test | undefined {
  const tests = alternatives.flatMap((atoms) => allOf(atoms, ignoresCase) ?? [])
  if (tests.length < alternatives.length) return undefined
  return tests.reduce((one, other) => (text) => one(text) || other(text))
}

function allOf(atoms: readonly Atom[], ignoresCase: boolean): Test | undefined {
  const groups = atoms.flatMap((atom) => (typeof atom === 'object' && anyOf(atom, ignoresCase)) || [])
  const tests = [...literalsIn(atoms).map((literal) => containsTest(literal, ignoresCase)), ...groups]
  return tests.length === 0 ? undefined : tests.reduce((one, other) => (text) => one(text) && other(text))
}

function containsTest(literal: string, ignoresCase: boolean): Test {
  if (!ignoresCase) return (text) => text.includes(literal)
  // With the flag `u`, JavaScript folds case as RE2 does: `k` also matches the Kelvin sign.
  const folded = new RegExp(literal.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'), 'iu')
  return (text) => folded.test(text)
}
