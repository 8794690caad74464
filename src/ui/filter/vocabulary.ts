// Counts how often each label name and each label value occurs in a set of alerts. The filter bar suggests these names
// and values.

import type { WireLabelCounts } from '../../api/tocsin/window/window-schema.ts'
import type { WirePastLabels } from '../../features/history/schema.ts'
import type { Labels } from './labels.ts'

/** A label name or value, and how many label sets have it. */
export interface LabelCount {
  readonly text: string
  readonly count: number
}

/** The label names and values of a list of label sets. The values of a label are counted when they are first needed. */
export class LabelVocabulary {
  readonly #readSets: () => readonly Labels[]
  readonly #isCounted: (labels: Labels) => boolean
  readonly #counts = new Map<string, ReadonlyMap<string, number>>()
  readonly #values = new Map<string, readonly LabelCount[]>()
  readonly #distinct = new Map<string, number>()
  #sets: readonly Labels[] | undefined
  #names: readonly LabelCount[] | undefined

  /**
   * @param readSets called when the vocabulary is used for the first time
   * @param isCounted false for a label set whose names and values are known, but add nothing to the counts
   */
  constructor(readSets: () => readonly Labels[], isCounted: (labels: Labels) => boolean = () => true) {
    this.#isCounted = isCounted
    this.#readSets = readSets
  }

  /** Returns the vocabulary of alerts that the server has counted. It has only the most frequent values. */
  static fromCounts(labels: readonly WireLabelCounts[]): LabelVocabulary {
    const vocabulary = new LabelVocabulary(() => [])
    vocabulary.#names = sortByCount(new Map(labels.map(({ name, count }) => [name, count])))
    for (const { name, distinct, values } of labels) {
      vocabulary.#counts.set(name, new Map(Object.entries(values)))
      vocabulary.#distinct.set(name, distinct)
    }
    return vocabulary
  }

  /**
   * Returns a vocabulary that also has the labels of past alerts. They include those that fire, so the larger count
   * holds.
   */
  withPast(past: WirePastLabels['labels']): LabelVocabulary {
    const names = new Set([...this.names().map(({ text }) => text), ...Object.keys(past)])
    return LabelVocabulary.fromCounts(
      [...names].map((name) => {
        const counts = new Map(this.counts(name))
        for (const [value, count] of Object.entries((Object.hasOwn(past, name) && past[name]) || {}))
          counts.set(value, Math.max(count, counts.get(value) ?? 0))
        const count = [...counts.values()].reduce((sum, each) => sum + each, 0)
        return { name, count, distinct: counts.size, values: Object.fromEntries(counts) }
      }),
    )
  }

  /** Returns how many different values a label has. */
  distinct(name: string): number {
    return this.#distinct.get(name) ?? this.counts(name).size
  }

  /** Returns all label names, the most frequent first. */
  names(): readonly LabelCount[] {
    if (this.#names === undefined) {
      const counts = new Map<string, number>()
      for (const labels of this.#labelSets) {
        const weight = Number(this.#isCounted(labels))
        for (const name of Object.keys(labels)) counts.set(name, (counts.get(name) ?? 0) + weight)
      }
      this.#names = sortByCount(counts)
    }
    return this.#names
  }

  /** Returns the values of one label, the most frequent first. */
  values(name: string): readonly LabelCount[] {
    const known = this.#values.get(name)
    if (known !== undefined) return known
    const values = sortByCount(this.counts(name))
    this.#values.set(name, values)
    return values
  }

  /**
   * Returns how many label sets have each value of one label, unsorted. Sorting would take too long for a search
   * through all labels.
   */
  counts(name: string): ReadonlyMap<string, number> {
    const known = this.#counts.get(name)
    if (known !== undefined) return known
    const counts = new Map<string, number>()
    for (const labels of this.#labelSets) {
      if (!Object.hasOwn(labels, name)) continue
      const value = labels[name] as string // hasOwn has ensured that the label exists
      counts.set(value, (counts.get(value) ?? 0) + Number(this.#isCounted(labels)))
    }
    this.#counts.set(name, counts)
    return counts
  }

  get #labelSets(): readonly Labels[] {
    this.#sets ??= this.#readSets()
    return this.#sets
  }
}

function sortByCount(counts: ReadonlyMap<string, number>): readonly LabelCount[] {
  return [...counts]
    .map(([text, count]) => ({ text, count }))
    .sort((a, b) => b.count - a.count || (a.text < b.text ? -1 : 1))
}
