// Finds the routes, silences or rules that could match a label set, without testing every one of them. Each item is
// indexed by what one of its matchers requires: a label's value, or a part of it. The cost of a search depends on the
// number of items that could match, not on the number of all items.

import { LabelSet } from '../labels/label-set.ts'
import { type Matcher, mayBeSlow, tryMatchAll } from './matcher.ts'
import { TrigramIndex } from './trigram-index.ts'

/** An indexed item. */
interface Entry<T> {
  readonly item: T
  readonly matchers: readonly Matcher[]
  readonly order: number
  /**
   * The label values by which the item is indexed. If undefined, the item is indexed by trigrams, or else is a
   * candidate for every label set.
   */
  required: RequiredValues | undefined
  /** The latest results, if the list of matchers is long. */
  readonly results: MatchResults | undefined
}

/** The only values that a matcher accepts for a label. */
interface RequiredValues {
  readonly name: string
  readonly values: readonly string[]
  /** The largest number of other items that one of these values had. */
  readonly load: number
}

/** The index does not use matchers that accept more values than this. */
const maxIndexedValues = 100

/** If an item has more matchers than this, the index keeps its results. */
const maxShortList = 64

/** The maximum number of results that the index keeps for each item. */
const maxResults = 10_000

/** An index of items with matchers. An item matches a label set if all of its matchers match. */
export class MatcherIndex<T> {
  readonly #entries = new Map<T, Entry<T>>()
  /** The entries by label name and label value. Each list is sorted by `order`. */
  readonly #byLabel = new Map<string, Map<string, Entry<T>[]>>()
  /** The entries without required values, sorted by `order`. */
  readonly #unindexed: Entry<T>[] = []
  /** Takes entries with a regular expression that would otherwise join a long list. */
  #trigrams: TrigramIndex<Entry<T>> | undefined
  readonly #fewItems: number
  readonly #longLists = new Set<Entry<T>>()
  /**
   * The total size of one item's regular expressions, for the item with the largest total. Undefined if it must be
   * computed again.
   */
  #largestRegexps: number | undefined = 0

  /**
   * @param options.fewItems a list of this length takes no further items that can be indexed by their patterns. To test
   * a few items costs less than to look up the trigrams of a value
   */
  constructor({ fewItems = 8 } = {}) {
    this.#fewItems = fewItems
  }

  /** Adds an item that is not in the index yet. `order` determines its position in the results. */
  add(item: T, matchers: readonly Matcher[], order: number): void {
    const isLong = matchers.length > maxShortList
    const results = isLong ? new MatchResults(matchers) : undefined
    const entry: Entry<T> = { item, matchers, order, required: undefined, results }
    if (isLong) this.#longLists.add(entry)
    this.#entries.set(item, entry)
    if (this.#largestRegexps !== undefined)
      this.#largestRegexps = Math.max(this.#largestRegexps, sizeOfRegexps(matchers))
    const required = this.#mostSelective(matchers)
    // If thousands of items have `cluster="prod"`, their patterns tell them apart better.
    if (!isLong && (required?.load ?? this.#unindexed.length) >= this.#fewItems) {
      this.#trigrams ??= new TrigramIndex()
      if (this.#trigrams.add(entry, matchers, required?.load)) return
    }
    entry.required = required
    if (required !== undefined) this.#addTo(required, entry)
    else insertInOrder(this.#unindexed, entry)
  }

  delete(item: T): void {
    const entry = this.#entries.get(item)
    if (entry === undefined) return
    this.#entries.delete(item)
    this.#longLists.delete(entry)
    if (this.#largestRegexps !== 0 && sizeOfRegexps(entry.matchers) === this.#largestRegexps)
      this.#largestRegexps = undefined
    const { required } = entry
    if (required !== undefined) this.#removeFrom(required, entry)
    else if (!this.#trigrams?.delete(entry)) removeFrom(this.#unindexed, entry)
  }

  /** Returns the items whose matchers may match `labels`, sorted by `order`. All other items do not match. */
  candidates(labels: LabelSet): readonly T[] {
    let found: readonly Entry<T>[] = this.#unindexed
    let lists = found.length === 0 ? 0 : 1
    for (const [name, byValue] of this.#byLabel) {
      const list = byValue.get(labels.get(name))
      if (list === undefined) continue
      found = lists === 0 ? list : found.concat(list)
      lists++
    }
    let byTrigram = this.#trigrams?.candidates(labels) ?? none
    // Callers must not run a slow expression for labels that an equality rules out: no thread has computed its result.
    if (byTrigram.length > 0) byTrigram = byTrigram.filter(({ matchers }) => matchWithoutEngine(matchers, labels))
    if (byTrigram.length > 0) found = found.concat(byTrigram)
    if (found.length === 0) return none
    if (lists > 1 || byTrigram.length > 0) (found as Entry<T>[]).sort(byOrder)
    return found.map(({ item }) => item)
  }

  /**
   * Returns the items whose matchers match `labels`, sorted by `order`. Leaves out an item if one of its matchers would
   * take too long. `findSlowMatcher` finds such a matcher, so that the caller can have its result computed elsewhere
   * and try again.
   */
  matching(labels: LabelSet): readonly T[] {
    return this.search(labels).items
  }

  /** Like `matching`. Also says how many items were tested, and whether a matcher was too slow. */
  protected search(labels: LabelSet): { items: readonly T[]; tested: number; isComplete: boolean } {
    const found: Entry<T>[] = []
    const byTrigram = this.#trigrams?.candidates(labels) ?? none
    let tested = this.#unindexed.length + byTrigram.length
    let isComplete = collect(this.#unindexed, labels, found)
    if (!collect(byTrigram, labels, found)) isComplete = false
    for (const [name, byValue] of this.#byLabel) {
      const list = byValue.get(labels.get(name))
      if (list === undefined) continue
      tested += list.length
      if (!collect(list, labels, found)) isComplete = false
    }
    return { items: found.length === 0 ? none : found.sort(byOrder).map(({ item }) => item), tested, isComplete }
  }

  /** False if no matcher needs the regular expression engine. In that case, `findSlowMatcher` never finds a matcher. */
  get hasRegexps(): boolean {
    this.#largestRegexps ??= this.#findLargestRegexps()
    return this.#largestRegexps > 0
  }

  /** Finds a matcher that takes too long to match `labels` in the main thread. See `tryMatchAll`. */
  findSlowMatcher(labels: LabelSet): Matcher | undefined {
    if (!this.hasRegexps || !mayBeSlow(this.#largestRegexps ?? 0, labels)) return undefined
    for (const item of this.candidates(labels)) {
      const result = this.match(item, labels)
      if (typeof result !== 'boolean') return result
    }
    return undefined
  }

  /**
   * Whether matching many label sets may take long, because an item has hundreds of matchers. Call `matchLongLists`
   * first in that case.
   */
  get hasLongLists(): boolean {
    return this.#longLists.size > 0
  }

  /**
   * Matches the items that have hundreds of matchers, in short steps. Afterwards, `matching` and `findSlowMatcher` know
   * their results.
   */
  *matchLongLists(labelSets: readonly LabelSet[]): Generator<void, void, void> {
    for (const entry of [...this.#longLists]) {
      const unmatched = labelSets.filter((labels) => entry.results?.get(labels) === undefined)
      if (unmatched.length === 0) continue
      // The first match compiles an expression.
      for (const matcher of entry.matchers) {
        tryMatchAll([matcher], LabelSet.empty)
        yield
      }
      for (const labels of unmatched) {
        matchEntry(entry, labels)
        yield
      }
    }
  }

  /** Returns the result of `tryMatchAll` for an item. False if it is not in the index. */
  protected match(item: T, labels: LabelSet): boolean | Matcher {
    const entry = this.#entries.get(item)
    return entry !== undefined && matchEntry(entry, labels)
  }

  /** Undefined if the item is not in the index. */
  protected orderOf(item: T): number | undefined {
    return this.#entries.get(item)?.order
  }

  #findLargestRegexps(): number {
    let largest = 0
    for (const { matchers } of this.#entries.values()) largest = Math.max(largest, sizeOfRegexps(matchers))
    return largest
  }

  #addTo({ name, values }: RequiredValues, entry: Entry<T>): void {
    const byValue = this.#byLabel.getOrInsertComputed(name, () => new Map())
    for (const value of values) {
      const list = byValue.get(value)
      // Most lists only ever have one entry. A push into an empty array would make V8 allocate room for 17 entries.
      if (list === undefined) byValue.set(value, [entry])
      else insertInOrder(list, entry)
    }
  }

  #removeFrom({ name, values }: RequiredValues, entry: Entry<T>): void {
    const byValue = this.#byLabel.get(name)
    for (const value of values) {
      const list = byValue?.get(value)
      if (list === undefined) continue
      removeFrom(list, entry)
      if (list.length === 0) byValue?.delete(value)
    }
    if (byValue?.size === 0) this.#byLabel.delete(name)
  }

  /**
   * Chooses the matcher by which an item is indexed: the one whose values have the fewest other entries in the index.
   * Returns the values that this matcher requires. Returns undefined if no matcher can be used for the index.
   */
  #mostSelective(matchers: readonly Matcher[]): RequiredValues | undefined {
    let best: RequiredValues | undefined
    for (const { name, onlyValues } of matchers) {
      // A matcher that accepts the empty value also matches all label sets without the label, so it is not selective.
      if (onlyValues === undefined || onlyValues.length > maxIndexedValues || onlyValues.includes('')) continue
      const byValue = this.#byLabel.get(name)
      let load = 0
      for (const value of onlyValues) load = Math.max(load, byValue?.get(value)?.length ?? 0)
      if (best === undefined || load < best.load) best = { name, values: onlyValues, load }
    }
    return best
  }
}

const none: readonly never[] = []

/** The latest results of a list of matchers, by the values of the labels that they match. */
class MatchResults {
  readonly #names: readonly string[]
  readonly #results = new Map<string, boolean>()

  constructor(matchers: readonly Matcher[]) {
    this.#names = [...new Set(matchers.map(({ name }) => name))]
  }

  get(labels: LabelSet): boolean | undefined {
    return this.#results.get(labels.valueKey(this.#names))
  }

  set(labels: LabelSet, matches: boolean): void {
    if (this.#results.size >= maxResults) this.#results.clear()
    this.#results.set(labels.valueKey(this.#names), matches)
  }
}

/** Returns the result of `tryMatchAll` for the matchers of an entry. */
function matchEntry({ matchers, results }: Entry<unknown>, labels: LabelSet): boolean | Matcher {
  const known = results?.get(labels)
  if (known !== undefined) return known
  const result = tryMatchAll(matchers, labels)
  if (typeof result === 'boolean') results?.set(labels, result)
  return result
}

/** Adds the entries that match to `found`. Returns false if a matcher was too slow. */
function collect<T>(entries: readonly Entry<T>[], labels: LabelSet, found: Entry<T>[]): boolean {
  let isComplete = true
  for (const entry of entries) {
    const result = matchEntry(entry, labels)
    if (result === true) found.push(entry)
    else if (result !== false) isComplete = false
  }
  return isComplete
}

function matchWithoutEngine(matchers: readonly Matcher[], labels: LabelSet): boolean {
  return matchers.every((matcher) => matcher.regexpSize > 0 || matcher.matchesLabels(labels))
}

function sizeOfRegexps(matchers: readonly Matcher[]): number {
  let size = 0
  for (const { regexpSize } of matchers) size += regexpSize
  return size
}

function byOrder(a: Entry<unknown>, b: Entry<unknown>): number {
  return a.order - b.order
}

/** Inserts an entry into a list that is sorted by `order`. Searches from the end, where most entries belong. */
function insertInOrder<T>(list: Entry<T>[], entry: Entry<T>): void {
  let at = list.length
  while (at > 0 && (list[at - 1] as Entry<T>).order > entry.order) at--
  if (at === list.length) list.push(entry)
  else list.splice(at, 0, entry)
}

function removeFrom<T>(list: Entry<T>[], entry: Entry<T>): void {
  list.splice(list.indexOf(entry), 1)
}
