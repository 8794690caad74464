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
  readonly trigrams: ReadonlySet<number>
  /** The largest number of other items that one of these trigrams had. */
  readonly load: number
}

export class TrigramIndex<T> {
  /** By the name of a label, and by trigram. */
  readonly #lists = new Map<string, Map<number, T[]>>()
  readonly #places = new Map<T, Place>()

  /**
   * Files an item under the trigrams that have the fewest others. Returns false if its matchers require none, or only
   * trigrams that have `limit` items already.
   */
  add(item: T, matchers: readonly Matcher[], limit = Number.POSITIVE_INFINITY): boolean {
    const places = matchers.flatMap((matcher) => (matcher.type === '=~' && this.#placeFor(matcher)) || [])
    const [best] = places.sort((one, other) => one.load - other.load)
    if (best === undefined || best.load >= limit) return false
    const byTrigram = this.#lists.get(best.name) ?? new Map<number, T[]>()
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
    const loadOf = (trigram: number): number => byTrigram?.get(trigram)?.length ?? 0
    const place = { name, trigrams: new Set<number>(), load: 0 }
    for (const literals of requiredLiterals(value)) {
      const required = literals.flatMap(trigramsOf)
      if (required.length === 0) return undefined
      const rarest = required.reduce((one, other) => (loadOf(other) < loadOf(one) ? other : one))
      place.trigrams.add(rarest)
      place.load = Math.max(place.load, loadOf(rarest))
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
    let found: Set<T> | undefined
    for (const [name, byTrigram] of this.#lists) {
      const value = labels.get(name)
      for (const trigram of value.length > maxValueLength ? byTrigram.keys() : trigramsOf(value)) {
        const list = byTrigram.get(trigram)
        if (list === undefined) continue
        found ??= new Set()
        for (const item of list) found.add(item)
      }
    }
    return found === undefined ? none : [...found]
  }
}

const none: readonly never[] = []

/**
 * In lower case, for patterns with `(?i)`. For RE2, the long s is a form of `s`. Each is a number, which is faster to
 * look up. Two trigrams with the same number only share a list.
 */
function trigramsOf(text: string): readonly number[] {
  const folded = text.toLowerCase().replaceAll('ſ', 's')
  const trigrams: number[] = []
  for (let end = 0, trigram = 0; end < folded.length; end++) {
    trigram = ((trigram & 0xffff) << 8) | (folded.charCodeAt(end) & 0xff)
    if (end >= 2) trigrams.push(trigram)
  }
  return trigrams
}
