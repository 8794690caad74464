// A label set: the identity of an alert. Annotations, group labels and route labels are label sets, too.

import { compareUtf8 } from '../../formats/go/text/compare-utf8.ts'
import { goQuote } from '../../formats/go/text/quote.ts'
import { type Fingerprint, fingerprintOf } from './fingerprint.ts'

/** The label that holds an alert's name (Prometheus: model.AlertNameLabel). */
export const alertNameLabel = 'alertname'

/**
 * An immutable set of label names and values, sorted by name in the byte order of UTF-8, as Prometheus sorts. `get`
 * returns the empty string for an absent label, as matchers expect.
 */
export class LabelSet {
  static readonly empty: LabelSet = new LabelSet([], [])

  readonly #names: readonly string[]
  readonly #values: readonly string[]
  #fingerprint: Fingerprint | undefined

  private constructor(names: readonly string[], values: readonly string[]) {
    this.#names = names
    this.#values = values
  }

  /** Creates a set from a plain object. */
  static fromRecord(record: Readonly<Record<string, string>>): LabelSet {
    const names = Object.keys(record).sort(compareUtf8)
    return LabelSet.fromSorted(
      names,
      names.map((name) => record[name] as string),
    )
  }

  /** Creates a set from pairs in any order. If a name is repeated, its last value counts. */
  static fromEntries(entries: Iterable<readonly [string, string]>): LabelSet {
    const byName = new Map(entries)
    if (byName.size === 0) return LabelSet.empty
    const names = [...byName.keys()].sort(compareUtf8)
    return new LabelSet(
      names,
      names.map((name) => byName.get(name) as string),
    )
  }

  /** Creates a set from sorted, unique names and their values. Neither array may change afterwards. */
  static fromSorted(names: readonly string[], values: readonly string[]): LabelSet {
    return names.length === 0 ? LabelSet.empty : new LabelSet(names, values)
  }

  get size(): number {
    return this.#names.length
  }

  /** The number of characters in all names and values. */
  get textLength(): number {
    let sum = 0
    for (let i = 0; i < this.#names.length; i++) {
      sum += (this.#names[i] as string).length + (this.#values[i] as string).length
    }
    return sum
  }

  /** The names in byte order. */
  get names(): readonly string[] {
    return this.#names
  }

  /** The values, in the order of the names. */
  get values(): readonly string[] {
    return this.#values
  }

  /** The value of a label, or '' when it is absent. */
  get(name: string): string {
    const index = this.#names.indexOf(name)
    return index < 0 ? '' : (this.#values[index] as string)
  }

  has(name: string): boolean {
    return this.#names.includes(name)
  }

  /** Pairs of name and value in byte order of the names. */
  *entries(): Generator<readonly [string, string]> {
    for (let i = 0; i < this.#names.length; i++) yield [this.#names[i] as string, this.#values[i] as string]
  }

  [Symbol.iterator](): Generator<readonly [string, string]> {
    return this.entries()
  }

  /** Returns the labels for which `keep` returns true. */
  filter(keep: (name: string, value: string) => boolean): LabelSet {
    const names: string[] = []
    const values: string[] = []
    for (const [i, name] of this.#names.entries()) {
      const value = this.#values[i] as string
      if (!keep(name, value)) continue
      names.push(name)
      values.push(value)
    }
    return names.length === this.size ? this : LabelSet.fromSorted(names, values)
  }

  /** Returns the labels whose names are in `names`. */
  only(names: readonly string[]): LabelSet {
    const kept = this.#names.filter((name) => names.includes(name))
    if (kept.length === this.size) return this
    return LabelSet.fromSorted(
      kept,
      kept.map((name) => this.get(name)),
    )
  }

  /**
   * Returns the values of the labels `names` as one string. Two label sets have equal strings exactly when each of
   * these labels has the same value in both sets. A missing label has the value ''.
   */
  valueKey(names: readonly string[]): string {
    if (names.length <= 1) return this.get(names[0] ?? '')
    let key = ''
    for (const name of names) {
      const value = this.get(name)
      // The length marks where a value ends. Without it, the values `a`, `bc` and `ab`, `c` would give the same string.
      key += `${value.length}:${value}`
    }
    return key
  }

  /**
   * Returns an equal set whose values are the results of `intern`. For each value, `intern` must return an equal
   * string. `column` is the index of the label's name in `names`.
   */
  withInternedValues(intern: (value: string, column: number) => string): LabelSet {
    const labels = new LabelSet(this.#names, this.#values.map(intern))
    labels.#fingerprint = this.#fingerprint
    return labels
  }

  /** The 64-bit FNV-1a hash of the sorted labels, as 16 hex digits. It is computed at the first access. */
  get fingerprint(): Fingerprint {
    this.#fingerprint ??= fingerprintOf(this.#names, this.#values)
    return this.#fingerprint
  }

  equals(other: LabelSet): boolean {
    if (this === other) return true
    return (
      this.size === other.size &&
      this.#names.every((name, i) => name === other.#names[i] && this.#values[i] === other.#values[i])
    )
  }

  /**
   * Compares two sets for sorting. The set with fewer labels comes first. If both have the same size, the first label
   * in which they differ decides. If only one set has this label, the other set comes first. If both have it, the
   * smaller value comes first. Follows Prometheus's LabelSet.Before (common/model/labelset.go).
   */
  compare(other: LabelSet): number {
    if (this.size !== other.size) return this.size - other.size
    for (let i = 0; i < this.size; i++) {
      const byName = compareUtf8(this.#names[i] as string, other.#names[i] as string)
      if (byName !== 0) return -byName
      const byValue = compareUtf8(this.#values[i] as string, other.#values[i] as string)
      if (byValue !== 0) return byValue
    }
    return 0
  }

  /** Formats the labels as Go does: `{alertname="X", job="j"}`. */
  toString(): string {
    return `{${this.#names.map((name, i) => `${name}=${goQuote(this.#values[i] as string)}`).join(', ')}}`
  }

  /**
   * Returns a plain object with the names in byte order. Its prototype is null, because a label may be called
   * `__proto__`.
   */
  toJSON(): Record<string, string> {
    const object: Record<string, string> = Object.create(null)
    for (let i = 0; i < this.#names.length; i++) object[this.#names[i] as string] = this.#values[i] as string
    return object
  }
}

/** Returns the labels that all sets share. As in Alertmanager, a missing label equals an empty one. */
export function commonTo(sets: readonly LabelSet[]): LabelSet {
  const [first, ...others] = sets
  if (first === undefined) return LabelSet.empty
  if (others.length === 0) return first
  return first.filter((name, value) => others.every((other) => other.get(name) === value))
}
