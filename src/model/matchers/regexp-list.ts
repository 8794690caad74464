// Splits a pattern that lists hosts, such as `(db-1.example.org|db-2.example.org|db-3.example.org):\d+`. People seldom
// escape the dots, so the names are no literals, and 50 of them would be too much for the engine in the main thread.
// Instead, each alternative's *head* (`db-1.example.org:`) is compared directly, and only its *tail* (`\d+`) is a
// regular expression.

type Test = (text: string) => boolean

/** The alternatives of a list that have the same tail, and heads of the same length. */
interface Alternatives {
  /** ASCII texts, with `anyCharacter` for each unescaped dot. In lower case if the list ignores case. */
  readonly heads: readonly string[]
  readonly tail: string
}

/** A pattern that `splitList` has split. */
export interface RegexpList {
  readonly groups: readonly Alternatives[]
  readonly ignoresCase: boolean
}

/** Stands for a dot in a head. It is also the only character that a dot does not match. */
export const anyCharacter = '\n'

/** The engine handles shorter lists well. */
const minAlternatives = 3

/** To compare so few heads costs less than to index them. */
const fewHeads = 2

/** The limits keep the work of splitting, and of compiling the tails, below that for the whole pattern. */
const limits = { sourceLength: 100_000, growth: 20, tails: 4, tailLength: 100 }

// The grammar has only what keeps its meaning when it is cut out of the pattern, so no anchors, flags or `\b`.
const character = String.raw`(?:[\w .:/,@=-]|\\[.:/_-])`
const repetition = String.raw`(?:[*+?]|\{\d{1,2}(?:,\d{0,2})?\})`
const piece = String.raw`(?:(?:${character}|\\[dw]|\[\^?[\w.-]+\])${repetition}?)`
const choice = String.raw`(?:${piece}|\|)*`
const opening = String.raw`\((?:\?:)?`
const suffix = String.raw`(?:${piece}|${opening}${choice}\)${repetition}?)*`
const listPattern = new RegExp(
  String.raw`^(\(\?i\))?\^?(?:(${choice})|(${character}*)${opening}(${choice})\)(${suffix}))\$?$`,
)
const headPattern = new RegExp(`^(?:${character}(?![*+?{]))*`)

/** Returns undefined if the pattern is no list. Otherwise, the pattern is valid if all its tails are. */
export function splitList(source: string): RegexpList | undefined {
  if (source.length > limits.sourceLength || source.indexOf('|') === source.lastIndexOf('|')) return undefined
  const [, flag = '', whole, before = '', inner, after = ''] = listPattern.exec(source) ?? []
  const names = (whole ?? inner ?? '').split('|')
  if (names.length < minAlternatives) return undefined
  if (names.length * (before.length + after.length) > limits.growth * source.length) return undefined
  const groups = new Map<string, { heads: string[]; tail: string }>()
  const tails = new Set<string>()
  for (const name of names) {
    const { head, tail } = splitAlternative(before + name + after)
    if (tails.add(tail).size > limits.tails || tail.length > limits.tailLength) return undefined
    const key = `${head.length} ${tail}`
    const group = groups.get(key) ?? { heads: [], tail: tail && flag + tail }
    group.heads.push(flag ? head.toLowerCase() : head)
    groups.set(key, group)
  }
  return { groups: [...groups.values()], ignoresCase: flag !== '' }
}

function splitAlternative(source: string): { readonly head: string; readonly tail: string } {
  const [written = ''] = headPattern.exec(source) ?? []
  const head = written.replace(/(?<!\\)\./g, anyCharacter).replaceAll('\\', '')
  return { head, tail: source.slice(written.length) }
}

/**
 * Returns a function that tests whether the list matches a whole text.
 * @param compile returns such a function for a tail
 */
export function listTest({ groups, ignoresCase }: RegexpList, compile: (tail: string) => Test): Test {
  const tests = [...Map.groupBy(groups, ({ tail }) => tail)].flatMap(([tail, sharing]) => {
    const matchesTail = compile(tail)
    return sharing.map(({ heads }) => ({ candidatesFor: indexHeads(heads), matchesTail }))
  })
  return (text) => {
    const folded = ignoresCase ? foldCase(text) : text
    for (const { candidatesFor, matchesTail } of tests) {
      const end = endOfAny(candidatesFor(folded), folded)
      if (end >= 0 && matchesTail(text.slice(end))) return true
    }
    return false
  }
}

/**
 * Returns a function that finds the heads with which a text may begin. It looks up the text's characters in the columns
 * in which the heads differ, such as the two digits of `db-01.example.org` to `db-50.example.org`.
 */
function indexHeads(heads: readonly string[]): (text: string) => readonly string[] {
  if (heads.length <= fewHeads) return () => heads
  const [first = ''] = heads
  const columns = Array.from(first, (_, column) => column).filter(
    (column) =>
      heads.some((head) => head[column] !== first[column]) && heads.every((head) => head[column] !== anyCharacter),
  )
  const hashOf = (text: string): number => {
    let hash = 0
    for (const column of columns) hash = (31 * hash + text.charCodeAt(column)) & 0xffffff
    return hash
  }
  const byHash = Map.groupBy(heads, hashOf)
  // A dot that matches an emoji takes two code units, which shifts the columns after it.
  const mayShift = heads.some((head) => head.slice(0, columns.at(-1)).includes(anyCharacter))
  return (text) => (mayShift && /[\ud800-\udbff]/.test(text) ? heads : (byHash.get(hashOf(text)) ?? none))
}

const none: readonly string[] = []

/** If the text begins with one of the heads, returns the position after it, and otherwise -1. */
function endOfAny(heads: readonly string[], text: string): number {
  for (const head of heads) {
    let at = 0
    let index = 0
    for (; index < head.length && at < text.length; index++) {
      const found = text.codePointAt(at) as number
      const wanted = head.charCodeAt(index)
      if (wanted === newline ? found === newline : found !== wanted) break
      at += found > 0xffff ? 2 : 1
    }
    if (index === head.length) return at
  }
  return -1
}

const newline = anyCharacter.charCodeAt(0)

/** Keeps the length. For RE2, the Kelvin sign is a form of `k`, and the long s one of `s`. */
function foldCase(text: string): string {
  return text.replace(/[A-Z\u212a]+/g, (letters) => letters.toLowerCase()).replaceAll('ſ', 's')
}
