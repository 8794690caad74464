// An index whose items change all the time, as silences do. Each label set remembers its matches, and is then matched
// only against the items that were added since. An item that is deleted costs only the label sets that it has matched.

import type { LabelSet } from '../labels/label-set.ts'
import type { Matcher } from './matcher.ts'
import { MatcherIndex } from './matcher-index.ts'

/** A label set that has missed more additions than this asks the index again. */
const maxRecent = 100

/** To match this few candidates again costs less than to remember them. */
const fewCandidates = 2

interface Matches<T> {
  /** How many items had been added and deleted when they were found. */
  additions: number
  deletions: number
  items: readonly T[]
}

/** Remembers by the identity of a label set, and for as long as that lives. A resent alert keeps its label set. */
export class RememberedMatches<T> extends MatcherIndex<T> {
  readonly #known = new WeakMap<LabelSet, Matches<T>>()
  /** The items that were added last, in order. */
  readonly #recent: T[] = []
  #additions = 0
  #deletions = 0

  override add(item: T, matchers: readonly Matcher[], order: number): void {
    super.add(item, matchers, order)
    this.#additions++
    if (this.#recent.push(item) > maxRecent) this.#recent.shift()
  }

  override delete(item: T): void {
    super.delete(item)
    this.#deletions++
  }

  override matching(labels: LabelSet): readonly T[] {
    const known = this.#known.get(labels)
    const missed = this.#additions - (known?.additions ?? 0)
    if (known === undefined || missed > maxRecent) {
      const { items, tested, isComplete } = this.search(labels)
      if (isComplete && tested > fewCandidates)
        this.#known.set(labels, { additions: this.#additions, deletions: this.#deletions, items })
      return items
    }
    if (missed === 0 && known.deletions === this.#deletions) return known.items
    const added: T[] = []
    let isComplete = true
    for (let index = this.#recent.length - missed; index < this.#recent.length; index++) {
      const item = this.#recent[index] as T
      const result = this.match(item, labels)
      if (result === true) added.push(item)
      else if (result !== false) isComplete = false
    }
    const items = this.#merged(known.items, added)
    // Otherwise, the result of a slow matcher is still to come.
    if (isComplete) Object.assign(known, { additions: this.#additions, deletions: this.#deletions, items })
    return items
  }

  override findSlowMatcher(labels: LabelSet): Matcher | undefined {
    return this.#known.get(labels)?.additions === this.#additions ? undefined : super.findSlowMatcher(labels)
  }

  #merged(known: readonly T[], added: readonly T[]): readonly T[] {
    const exists = (item: T): boolean => this.orderOf(item) !== undefined
    if (added.length === 0 && known.every(exists)) return known
    return [...new Set([...known.filter(exists), ...added])].sort(
      (one, other) => (this.orderOf(one) ?? 0) - (this.orderOf(other) ?? 0),
    )
  }
}
