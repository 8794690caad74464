// Finds the items whose regular expression may match a label set. For each of its alternatives, an item is filed under
// three characters that every matching value has. So a search costs as much as the value is long, however many items
// there are.

import type { LabelSet } from '../labels/label-set.ts'
import type { Matcher } from './matcher.ts'
import { requiredLiterals } from './regexp-literals.ts'

/** For a longer value, all items of its label are candidates. */
const maxValueLength = 500

/** Where an item is filed. */
interface Place {
  readonly name: string
  readonly trigrams: ReadonlySet<string>
  /** How many other items these trigrams had. */
  readonly load: number
}

export class TrigramIndex<T> {
  /** By the name of a label, and by trigram. */
  readonly #lists = new Map<string, Map<string, T[]>>()
  readonly #places = new Map<T, Place>()

  /** Files an item under the trigrams that have the fewest others. Returns false if its matchers require none. */
  add(item: T, matchers: readonly Matcher[]): boolean {
    const places = matchers.flatMap((matcher) => (matcher.type === '=~' && this.#placeFor(matcher)) || [])
    const [best] = places.sort((one, other) => one.load - other.load)
    if (best === undefined) return false
    const byTrigram = this.#lists.get(best.name) ?? new Map<string, T[]>()
    for (const trigram of best.trigrams) {
      const list = byTrigram.get(trigram) ?? []
      list.push(item)
      byTrigram.set(trigram, list)
    }
    this.#lists.set(best.name, byTrigram)
    this.#places.set(item, best)
    return true
  }

  /** Returns undefined if an alternative requires no trigram. */
  #placeFor({ name, value }: Matcher): Place | undefined {
    const byTrigram = this.#lists.get(name)
    const loadOf = (trigram: string): number => byTrigram?.get(trigram)?.length ?? 0
    const place = { name, trigrams: new Set<string>(), load: 0 }
    for (const literals of requiredLiterals(value)) {
      const required = literals.flatMap(trigramsOf)
      if (required.length === 0) return undefined
      const rarest = required.reduce((one, other) => (loadOf(other) < loadOf(one) ? other : one))
      place.trigrams.add(rarest)
      place.load += loadOf(rarest)
    }
    return place
  }

  /** Returns false if it does not have the item. */
  delete(item: T): boolean {
    const place = this.#places.get(item)
    const byTrigram = place && this.#lists.get(place.name)
    if (place === undefined || byTrigram === undefined) return false
    for (const trigram of place.trigrams) {
      const rest = byTrigram.get(trigram)?.filter((each) => each !== item) ?? []
      if (rest.length > 0) byTrigram.set(trigram, rest)
      else byTrigram.delete(trigram)
    }
    if (byTrigram.size === 0) this.#lists.delete(place.name)
    return this.#places.delete(item)
  }

  /** Returns each candidate once, in no particular order. */
  candidates(labels: LabelSet): readonly T[] {
    if (this.#lists.size === 0) return none
    const found = new Set<readonly T[]>()
    for (const [name, byTrigram] of this.#lists) {
      const value = labels.get(name)
      for (const trigram of value.length > maxValueLength ? byTrigram.keys() : trigramsOf(value)) {
        const list = byTrigram.get(trigram)
        if (list !== undefined) found.add(list)
      }
    }
    const items = new Set<T>()
    for (const list of found) for (const item of list) items.add(item)
    return [...items]
  }
}

const none: readonly never[] = []

/** In lower case, for patterns with `(?i)`. For RE2, the long s is a form of `s`. */
function trigramsOf(text: string): readonly string[] {
  const folded = text.toLowerCase().replaceAll('ſ', 's')
  const trigrams: string[] = []
  for (let start = 0; start + 3 <= folded.length; start++) trigrams.push(folded.slice(start, start + 3))
  return trigrams
}
