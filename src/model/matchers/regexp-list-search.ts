// Matches a list that regexp-list.ts has split. It looks for the names in the text, and needs the engine only for what
// is around a name that it has found.

import { anyCharacter, type ListEntry, type RegexpList } from './regexp-list.ts'
import { estimateSize } from './regexp-size.ts'

type Test = (text: string) => boolean

/** What the names of a group have in common. */
interface Group {
  readonly size: number
  /** Tests the rest of a text in which one of the names begins at `start`. */
  fits(text: string, start: number): boolean
}

interface Name {
  readonly name: string
  readonly group: Group
}

/** Branches only where names differ, such as at the two digits of `db-01.example.org` to `db-50.example.org`. */
interface Tree {
  /** The names that have to be compared if the search gets here. */
  readonly names: readonly Name[]
  readonly column: number
  /** The other names, by their character in that column. */
  readonly branches: ReadonlyMap<number, Tree> | undefined
}

const newline = anyCharacter.charCodeAt(0)

/** To compare so many characters is one unit of work: the engine's time for one instruction and one character. */
const charactersPerUnit = 10

/** A compiled list of hosts. Its names are in a trie, so a text is compared with only a few of them. */
export class ListSearch {
  readonly isAnchored: boolean
  readonly #ignoresCase: boolean
  readonly #tree: Tree
  /** The work that the current call of `matches` has done so far. */
  #work = 0

  /** @param compile returns a test of whether a pattern matches a whole text, or throws if it is invalid */
  constructor({ groups, ignoresCase, isAnchored }: RegexpList, compile: (source: string) => Test) {
    const compiled = new Map<string, Test>()
    const testOf = (source: string): Test => {
      // Without the flag, `.*` needs no engine.
      const test = compiled.get(source) ?? compile(ignoresCase && /[^.*+]/.test(source) ? `(?i)${source}` : source)
      compiled.set(source, test)
      return test
    }
    const names = groups.flatMap((entries) => {
      const group = groupOf(entries[0], testOf)
      return entries.map(({ name }) => ({ name, group }))
    })
    this.isAnchored = isAnchored
    this.#ignoresCase = ignoresCase
    this.#tree = treeOf(names, 0)
  }

  /**
   * Tests whether the list matches the whole text. Returns undefined if that takes more than `maxWork`, as when a long
   * text is full of names.
   */
  matches(written: string, maxWork: number): boolean | undefined {
    if (written.length > maxWork) return undefined
    // A dot matches an emoji, which has two code units.
    const text = written.replace(/[\ud800-\udbff][\udc00-\udfff]/g, '\ufffd')
    const folded = this.#ignoresCase ? foldCase(text) : text
    const lastStart = this.isAnchored ? 0 : text.length
    this.#work = 0
    for (let start = 0; start <= lastStart && this.#work <= maxWork; start++) {
      const groups = this.#groupsAt(this.#tree, folded, start)
      if (groups === undefined) continue
      for (const group of groups) {
        this.#work += group.size * text.length
        if (this.#work <= maxWork && group.fits(text, start)) return true
      }
    }
    return this.#work <= maxWork ? false : undefined
  }

  /** Adds the groups that have a name at this position of the text. Most calls find none, and create no set. */
  #groupsAt(
    { names, column, branches }: Tree,
    text: string,
    start: number,
    known?: Set<Group>,
  ): Set<Group> | undefined {
    let found = known
    this.#work++
    for (const { name, group } of names) {
      this.#work += Math.ceil(name.length / charactersPerUnit)
      if (hasNameAt(text, name, start)) found = (found ?? new Set<Group>()).add(group)
    }
    if (branches === undefined || start + column >= text.length) return found
    const exact = branches.get(text.charCodeAt(start + column))
    const any = branches.get(newline)
    if (exact !== undefined && exact !== any) found = this.#groupsAt(exact, text, start, found)
    return any === undefined ? found : this.#groupsAt(any, text, start, found)
  }
}

function groupOf({ before, name, after }: ListEntry, compile: (source: string) => Test): Group {
  // `\b`, `^` and `$` depend on the neighbouring character, so their pattern also gets that character of the name.
  const overlapOf = (source: string): string => (name !== '' && /\\b|[$^]/.test(source) ? '.' : '')
  const first = overlapOf(before)
  const last = overlapOf(after)
  const fitsBefore = compile(before + first)
  const fitsAfter = compile(last + after)
  return {
    size: estimateSize(before + after),
    fits: (text, start) =>
      fitsBefore(text.slice(0, start + first.length)) && fitsAfter(text.slice(start + name.length - last.length)),
  }
}

/** Builds the trie for names that are equal before the column `from`. */
function treeOf(names: readonly Name[], from: number): Tree {
  if (names.length === 1) return { names, column: from, branches: undefined }
  const first = names[0]?.name ?? ''
  let column = from
  while (column < first.length && names.every(({ name }) => name[column] === first[column])) column++
  const longer = names.filter(({ name }) => name.length > column)
  const branches = new Map<number, Tree>()
  for (const [code, some] of Map.groupBy(longer, ({ name }) => name.charCodeAt(column)))
    branches.set(code, treeOf(some, column + 1))
  return { names: names.filter(({ name }) => name.length === column), column, branches }
}

function hasNameAt(text: string, name: string, start: number): boolean {
  if (start + name.length > text.length) return false
  for (let index = 0; index < name.length; index++) {
    const wanted = name.charCodeAt(index)
    const found = text.charCodeAt(start + index)
    if (wanted === newline ? found === newline : found !== wanted) return false
  }
  return true
}

/** Keeps the length. For RE2, the Kelvin sign is a form of `k`, and the long s one of `s`. */
function foldCase(text: string): string {
  return text.replace(/[A-Z\u212a]+/g, (letters) => letters.toLowerCase()).replaceAll('ſ', 's')
}
