// Splits a pattern that lists hosts, such as `.*(db-1.example.org|db-2.example.org|db-3.example.org):\d+`. People
// seldom escape the dots, so the hosts are no literals, and 50 of them are too much for the engine in the main thread.
// Each alternative becomes a name (`db-1.example.org:`), and the patterns before (`.*`) and after it (`\d+`), which
// most alternatives share. regexp-list-search.ts matches the result.

import { estimateSize } from './regexp-size.ts'

/** One alternative of a list. */
export interface ListEntry {
  readonly before: string
  /** ASCII, with `anyCharacter` for each unescaped dot. In lower case if the list ignores case. May be empty. */
  readonly name: string
  readonly after: string
  /** All texts that the alternative requires, in the form of `name`, which is one of them. */
  readonly texts: readonly string[]
}

/** A pattern that `splitList` has split. */
export interface RegexpList {
  /** The entries of a group have the same `before` and `after`, and names of the same length. */
  readonly groups: readonly (readonly [ListEntry, ...ListEntry[]])[]
  readonly ignoresCase: boolean
  /** True if each name has to be at the start of the text. */
  readonly isAnchored: boolean
}

/** Stands for a dot in a name. It is also the only character that a dot does not match. */
export const anyCharacter = '\n'

/** The engine handles shorter lists well. */
const minAlternatives = 3

/** These keep the work of splitting, and of compiling what is around the names, below that for the whole pattern. */
const limits = {
  sourceLength: 100_000,
  depth: 5,
  /** A long pattern may have more, in proportion to its length. The same goes for `addedLength`. */
  tokens: 1000,
  /** By how many characters, and by which factor, the expansion of a group may enlarge an alternative. */
  addedLength: 20_000,
  growth: 30,
  /** For all different patterns before and after the names together. */
  lengthAroundNames: 1000,
  sizeAroundNames: 400,
}

/** The limits count a piece as this many characters, because it is an object of its own. */
const charactersPerPiece = 10

/** A part of an alternative. `db-\d+(:80)?` has three: `db-`, `\d+` and `(:80)?`. */
interface Piece {
  readonly source: string
  /** True for characters and dots that are not repeated. */
  readonly isText?: boolean
  /** Set for a group that is not repeated. */
  readonly alternatives?: readonly Sequence[] | undefined
}
type Sequence = readonly Piece[]

// The grammar leaves out flags and `\Q`, which affect what follows them. It also leaves out `\p` and `\x`, which could
// match a particular emoji: the search replaces each emoji with U+FFFD.
const character = String.raw`(?:[\w .:/,@=#%&~-]|\\[!-/:-@[-_{-~])`
const characterClass = String.raw`\\[dswDSW]|\[\^?(?:[\w .:/,|-]|\\[dsw./-])+\]`
const repetition = String.raw`(?:[*+?]|\{\d{1,2}(?:,\d{0,2})?\})\??`
const repeatable = String.raw`${character}|${characterClass}|[\u00a0-\ud7ff)]`
const tokenPattern = new RegExp(
  String.raw`((?:${character}(?![*+?{]))+)|(?:${repeatable})(?:${repetition})?|\((?:\?:|\?i\))?|[|^$]|\\b`,
  'gy',
)

/** Returns undefined if the pattern is no list. Otherwise, it is valid if each `before` and `after` is. */
export function splitList(source: string): RegexpList | undefined {
  if (source.length > limits.sourceLength || source.indexOf('|') === source.lastIndexOf('|')) return undefined
  const ignoresCase = /^\^?\(\?i\)/.test(source)
  const sequences = parse(source, ignoresCase)?.flatMap(expandLargestGroup).map(simplify) ?? []
  if (sequences.length < minAlternatives) return undefined
  const entries = entriesOf(sequences, ignoresCase)
  const aroundNames = new Set<string>()
  for (const { before, after } of entries) aroundNames.add(before).add(after)
  const around = [...aroundNames].join('|')
  if (around.length > limits.lengthAroundNames || estimateSize(around) > limits.sizeAroundNames) return undefined
  const groups = Map.groupBy(entries, ({ before, name, after }) => `${before}\n${name.length}\n${after}`)
  return {
    groups: [...groups.values()] as [ListEntry][], // `groupBy` makes no empty group.
    ignoresCase,
    isAnchored: entries.every(({ before }) => before === ''),
  }
}

/** Returns the alternatives of the pattern, or undefined if it is outside the grammar. */
function parse(source: string, ignoresCase: boolean): readonly Sequence[] | undefined {
  const outer: { readonly start: number; readonly alternatives: Piece[][] }[] = []
  let alternatives: Piece[][] = [[]]
  let end = 0
  let tokensLeft = limits.tokens + source.length / charactersPerPiece
  for (const [token, text] of source.matchAll(tokenPattern)) {
    if (--tokensLeft < 0) return undefined
    end += token.length
    if (token === '|') alternatives.push([])
    else if (token === '(?i)') {
      if (!ignoresCase) return undefined
    } else if (token.startsWith('(')) {
      if (outer.push({ start: end - token.length, alternatives }) > limits.depth) return undefined
      alternatives = [[]]
    } else if (token.startsWith(')')) {
      const parent = outer.pop()
      if (parent === undefined) return undefined
      const group = { source: source.slice(parent.start, end), alternatives: token === ')' ? alternatives : undefined }
      alternatives = parent.alternatives
      alternatives.at(-1)?.push(group)
    } else alternatives.at(-1)?.push({ source: token, isText: text !== undefined })
  }
  return end === source.length && outer.length === 0 ? alternatives : undefined
}

/** Turns `x(a|b|c)` into `xa`, `xb` and `xc`. */
function expandLargestGroup(written: Sequence): readonly Sequence[] {
  if (written.every(({ alternatives }) => alternatives === undefined)) return [written]
  const pieces = withoutParentheses(written)
  const counts = pieces.map(({ source, alternatives }) => (alternatives === undefined ? 0 : source.split('|').length))
  const most = counts.reduce((one, other) => Math.max(one, other), 0)
  if (most < minAlternatives) return [pieces]
  const at = counts.indexOf(most)
  const before = pieces.slice(0, at)
  const after = pieces.slice(at + 1)
  const added = most * (sourceOf(before.concat(after)).length + charactersPerPiece * pieces.length)
  const { length } = sourceOf(pieces)
  if (added > Math.min(limits.growth * length, limits.addedLength + 3 * length)) return [pieces]
  return pieces[at]?.alternatives?.flatMap(expandLargestGroup).map((inner) => before.concat(inner, after)) ?? []
}

/** Turns `(a)(b)` into `ab`. */
function withoutParentheses(pieces: Sequence): Sequence {
  return pieces.flatMap((piece) =>
    piece.alternatives?.length === 1 ? withoutParentheses(piece.alternatives.flat()) : piece,
  )
}

/** Joins adjacent texts, and removes the anchors that a matcher has anyway. */
function simplify(pieces: Sequence): Sequence {
  const joined: Piece[] = []
  for (const piece of pieces) {
    if (piece.isText && joined.at(-1)?.isText)
      joined.push({ source: joined.pop()?.source + piece.source, isText: true })
    else if (piece.source !== '^' || joined.length > 0) joined.push(piece)
  }
  while (joined.at(-1)?.source === '$') joined.pop()
  return joined
}

/** The name of an alternative is its rarest text. In `https?://db-1|https?://db-2`, that is not `http`. */
function entriesOf(sequences: readonly Sequence[], ignoresCase: boolean): readonly ListEntry[] {
  const uses = new Map<string, number>()
  const usesOf = ({ source }: Piece): number => uses.get(source) ?? 0
  for (const pieces of sequences)
    for (const piece of pieces) if (piece.isText) uses.set(piece.source, usesOf(piece) + 1)
  return sequences.map((pieces) => {
    const byRarity = pieces.filter(({ isText }) => isText).sort((one, other) => usesOf(one) - usesOf(other))
    const texts = byRarity.map(({ source }) => textOf(ignoresCase ? source.toLowerCase() : source))
    const at = byRarity[0] === undefined ? -1 : pieces.indexOf(byRarity[0])
    const before = at < 0 ? '' : sourceOf(pieces.slice(0, at))
    return { before, name: texts[0] ?? '', after: sourceOf(pieces.slice(at + 1)), texts }
  })
}

function textOf(source: string): string {
  if (!source.includes('\\')) return source.replaceAll('.', anyCharacter)
  return source.replace(/\\(.)|\./g, (_, escaped?: string) => escaped ?? anyCharacter)
}

function sourceOf(pieces: Sequence): string {
  return pieces.reduce((joined, { source }) => joined + source, '')
}
