// Parses label sets from plain objects, which come from API requests or from the alert journal.
//
// Clients send thousands of objects with the same keys in the same order every minute. The parser stores each sequence
// of keys in a trie, so that it sorts the keys of a sequence only once. The node of the last key has the layout: the
// sorted label names, and the position of each name's value in the object. All label sets with the same layout share
// one array of names.

import { compareUtf8, sortUtf8 } from '../../formats/go/text/compare-utf8.ts'
import { LabelSet } from './label-set.ts'
import { StringInterner } from './string-interner.ts'

/**
 * The parser clears the trie when it gets more nodes than this. Otherwise a client that keeps inventing label names
 * could fill the memory.
 */
const maxNodes = 10_000

/**
 * Label sets with more labels than this are not cached. A single one would take up much of the caches, and would
 * probably never be received again.
 */
export const maxCachedLabels = 200

/** How many values `parseManyLabels` finds in one step. */
const valuesPerStep = 20_000

/** The parser clears its interned values when they take more bytes than this. They may be those of refused alerts. */
const maxInternedSize = 4_000_000

/** A trie node for one key. The path from the root to the node is a sequence of keys. */
interface TrieNode {
  readonly children: Map<string, TrieNode>
  /**
   * The key of the child that was used last. The next object nearly always has the same key here, which saves a lookup.
   */
  lastKey: string
  lastChild: TrieNode | undefined
  /** Set once a label set has ended with the key of this node. */
  layout: Layout | undefined
}

interface Layout {
  /** The label names, sorted. */
  readonly names: readonly string[]
  /** For each name, the index of its value among the values of the object. */
  readonly columns: readonly number[]
}

/** Parses and interns label sets. The caches of the parser are bounded, and affect only speed and memory. */
export class LabelSetParser {
  #root = createNode()
  #nodeCount = 0
  /** For the `names` of each layout, a list with one interner for each name. */
  readonly #interners = new Map<readonly string[], readonly StringInterner[]>()
  #internedSize = 0
  /**
   * The keys of the object that `parse` is reading. The array is kept, because creating one for each object would take
   * time.
   */
  #keys: string[] = []

  /**
   * Returns the label set for an object of label names and values. A null value counts as the empty string. Returns
   * undefined if any other value is not a string.
   * @param emptyValues whether labels with empty values are part of the set
   */
  parse(record: Readonly<Record<string, unknown>>, emptyValues: 'keep' | 'drop'): LabelSet | undefined {
    let node = this.#root
    const keys = this.#keys
    const given: string[] = []
    for (const key in record) {
      const value = record[key] ?? ''
      if (typeof value !== 'string') return undefined
      if (value === '' && emptyValues === 'drop') continue
      keys[given.length] = key
      given.push(value)
      if (given.length > maxCachedLabels) continue
      node = node.lastKey === key && node.lastChild !== undefined ? node.lastChild : this.#childOf(node, key)
    }
    if (given.length === 0) return LabelSet.empty
    if (given.length > maxCachedLabels) {
      this.#keys = []
      return uncachedSet(keys.slice(0, given.length), record)
    }
    node.layout ??= layoutOf(Object.keys(record).filter((key) => emptyValues === 'keep' || record[key]))
    const { names, columns } = node.layout
    const values: string[] = []
    for (const column of columns) values.push(given[column] as string)
    return LabelSet.fromSorted(names, values)
  }

  /**
   * Returns an equal label set whose values are interned. Label sets with the same names then share equal values, which
   * saves memory if the label sets are kept.
   */
  intern(labels: LabelSet): LabelSet {
    if (labels.size === 0 || labels.size > maxCachedLabels) return labels
    const interners = this.#interners.get(labels.names) ?? this.#createInterners(labels.names)
    return labels.withInternedValues((value, column) => (interners[column] as StringInterner).intern(value))
  }

  /** Returns an equal list of names, which other label sets share. `names` must be sorted and unique. */
  internNames(names: readonly string[]): readonly string[] {
    if (names.length > maxCachedLabels) return names
    const node = names.reduce((parent, name) => this.#childOf(parent, name), this.#root)
    node.layout ??= layoutOf(names)
    return node.layout.names
  }

  #createInterners(names: readonly string[]): readonly StringInterner[] {
    const interners = names.map(() => new StringInterner((text) => this.#countInterned(text)))
    this.#interners.set(names, interners)
    return interners
  }

  #countInterned({ length }: string): void {
    this.#internedSize += length + 40
    if (this.#internedSize <= maxInternedSize) return
    this.#interners.clear()
    this.#internedSize = 0
  }

  #childOf(parent: TrieNode, key: string): TrieNode {
    let child = parent.children.get(key)
    if (child === undefined) {
      child = createNode()
      // A long name counts as several nodes.
      this.#nodeCount += 1 + (key.length >> 8)
      if (this.#nodeCount > maxNodes) {
        this.#root = createNode()
        this.#nodeCount = 0
      } else {
        parent.children.set(key, child)
      }
    }
    parent.lastKey = key
    parent.lastChild = child
    return child
  }
}

/** Like LabelSetParser.parse, for thousands of labels. Yields between steps of up to some ten milliseconds. */
export function* parseManyLabels(
  record: ReadonlyMap<string, unknown>,
  emptyValues: 'keep' | 'drop',
): Generator<void, LabelSet | undefined, void> {
  const names: string[] = []
  for (const [name, given] of record) {
    const value = given ?? ''
    if (typeof value !== 'string') return undefined
    if (value !== '' || emptyValues === 'keep') names.push(name)
  }
  yield
  sortUtf8(names)
  const values: string[] = []
  for (const name of names) {
    if (values.length % valuesPerStep === 0) yield
    values.push((record.get(name) ?? '') as string)
  }
  const labels = LabelSet.fromSorted(names, values)
  yield
  // The set keeps its fingerprint, so whoever needs it next does not have to compute it.
  labels.fingerprint
  yield
  return labels
}

function uncachedSet(names: string[], record: Readonly<Record<string, unknown>>): LabelSet {
  const sorted = sortUtf8(names)
  return LabelSet.fromSorted(
    sorted,
    sorted.map((name) => (record[name] ?? '') as string),
  )
}

function createNode(): TrieNode {
  return { children: new Map(), lastKey: '', lastChild: undefined, layout: undefined }
}

function layoutOf(keys: readonly string[]): Layout {
  const columns = keys.map((_, index) => index).sort((a, b) => compareUtf8(keys[a] as string, keys[b] as string))
  return { names: columns.map((column) => keys[column] as string), columns }
}
