// The state that fields share while they decode one file: its diagnostics, its aliases, and the positions of the
// decoded objects.

import { dirname, join } from 'node:path'
import type { Matcher } from '../../model/matchers/matcher.ts'
import type { MatcherMode } from '../../model/matchers/matcher-parser.ts'
import { nearestName } from '../../model/nearest-name.ts'
import { AliasGuard } from './alias-guard.ts'
import { DecodingAborted, Diagnostics } from './diagnostics.ts'
import { secretMark } from './secret.ts'
import type { SourceText } from './source-text.ts'
import type { ContentNode, Located, MappingEntry, MappingNode, Range, ScalarNode, YamlNode } from './yaml/yaml-node.ts'
import { isNull, scalarText } from './yaml/yaml-scalar.ts'

/** Decodes a value from a YAML node. A Field is a Decoder that can also encode. */
export interface Decoder<T> {
  /**
   * The value for an explicit null. It is the zero value of Alertmanager's Go type. An absent key can have another
   * value.
   */
  readonly zero: T
  /** Present if an explicit null is a mistake. */
  readonly nullProblem?: readonly [message: string, hint: string]
  decode(node: ContentNode, context: DecodeContext): T
}

/** The YAML from which an object was decoded. It gives the positions of problems that are found later. */
export interface ObjectOrigin {
  readonly node: MappingNode
  /** The entries by key, including those of merged mappings. */
  readonly entries: ReadonlyMap<string, MappingEntry>
  /** The keys that are unknown, or have invalid values. */
  readonly faultyKeys: ReadonlySet<string>
}

/**
 * Returns the hint for an unknown key. `object` is the name of the object in messages, and `known` has the keys that it
 * can have.
 */
export type KeyHint = (key: string, object: string, known: readonly string[]) => string

/** Returns the node that is decoded in place of `node`. */
export type Substitute = (node: ContentNode, decoder: Decoder<unknown>, diagnostics: Diagnostics) => ContentNode

/** The default KeyHint: suggests the most similar known key, or lists all known keys. */
function similarKey(key: string, _object: string, known: readonly string[]): string {
  const nearest = nearestName(key, known)
  return nearest === undefined ? `Known keys: ${known.join(', ')}.` : `Did you mean "${nearest}"?`
}

/** A path that the decoded file contains. A later check reports the path if no file can be read there. */
export interface FileReference extends Located {
  /** An absolute path, or a path relative to the working directory. */
  readonly path: string
  /** True if messages hide the value, because it may be a secret that was written in place of its file. */
  readonly isMasked: boolean
  /** Only for a path that starts at the working directory: the folder of the file in which it is written. */
  readonly configFolder?: string
}

export class DecodeContext {
  readonly diagnostics: Diagnostics
  /** The texts that contain templates. A later check renders them with sample data. */
  readonly templates: ScalarNode[] = []
  /** The same for URLs, which no message may quote. */
  readonly secretTemplates: ScalarNode[] = []
  /** Matchers, also those of mappings such as `match`, with what they were read as. A later check looks for slips. */
  readonly matchers: { readonly range: Range; readonly parsed: readonly Matcher[]; readonly isMapping?: true }[] = []
  /** The values that are `<secret>`, as in a printed configuration. */
  readonly secretMarks = new Set<Range>()
  /** The files that will be read later, such as those that contain passwords. */
  readonly files: FileReference[] = []
  readonly mode: MatcherMode
  readonly keyHint: KeyHint
  readonly #directory: string
  readonly #substitute: Substitute | undefined
  readonly #aliases: AliasGuard
  readonly #origins = new Map<object, ObjectOrigin>()

  /**
   * @param options.directory the folder of the file, against which its relative paths are resolved
   * @param options.keyHint returns the hint for an unknown key
   * @param options.maskMessage removes secrets from the messages of problems
   */
  constructor(options: {
    source: SourceText
    mode: MatcherMode
    directory: string
    keyHint?: KeyHint
    maskMessage?: ((message: string) => string) | undefined
    substitute?: Substitute | undefined
    maxProblems?: number
  }) {
    this.#substitute = options.substitute
    this.keyHint = options.keyHint ?? similarKey
    this.diagnostics = new Diagnostics(options.source, options.maskMessage, options.maxProblems)
    this.mode = options.mode
    this.#directory = options.directory
    this.#aliases = new AliasGuard(this.diagnostics)
  }

  /**
   * Decodes the root of the file. If the aliases of the file expand to too many values, reports a problem and returns
   * undefined.
   */
  decodeRoot<T>(decoder: Decoder<T>, root: YamlNode): T | undefined {
    try {
      const value = this.decode(decoder, root)
      this.diagnostics.showValues(root)
      return value
    } catch (error) {
      if (error instanceof DecodingAborted) return undefined
      throw error
    }
  }

  /** Decodes a node, or the node that an alias refers to. Returns the zero value for a null. */
  decode<T>(decoder: Decoder<T>, node: YamlNode): T {
    this.#aliases.count(node)
    if (node.kind === 'alias')
      return this.#aliases.follow(node, (target) => this.decode(decoder, target)) ?? decoder.zero
    const content = this.#substitute?.(node, decoder, this.diagnostics) ?? node
    if (content.kind === 'scalar' && content.text === secretMark) this.secretMarks.add(content.range)
    if (!isNull(content)) return decoder.decode(content, this)
    if (decoder.nullProblem !== undefined) this.diagnostics.report(content, ...decoder.nullProblem)
    return decoder.zero
  }

  /** Calls `fill` with each mapping that a merge key (`<<`) refers to, starting with the last one. */
  merge(node: YamlNode, fill: (mapping: MappingNode) => void): void {
    const fillFrom = (from: YamlNode): void => {
      this.#aliases.count(from)
      if (from.kind === 'alias') this.#aliases.follow(from, fillFrom)
      else if (from.kind === 'mapping') fill(from)
      else {
        const message = 'a merge key (<<) takes a mapping or a list of mappings'
        this.diagnostics.report(from, message, 'Use an alias that refers to a mapping.')
      }
    }
    if (node.kind === 'sequence') for (const item of node.items.toReversed()) fillFrom(item)
    else if (node.kind === 'alias' && node.target.kind !== 'mapping') fillFrom(node.target)
    else fillFrom(node)
  }

  /** Returns the text of a mapping's key. Reports a key that is a list or a mapping, and returns undefined for it. */
  keyText(node: YamlNode): string | undefined {
    this.#aliases.count(node)
    if (node.kind === 'alias') return this.#aliases.follow(node, (target) => this.keyText(target))
    if (node.kind === 'scalar') return scalarText(node, this.diagnostics)
    this.diagnostics.report(node, 'a key has to be a string', 'Use a plain name as the key.')
    return undefined
  }

  /**
   * Resolves a relative path against the folder of the file that `node` is in. Returns '' and absolute paths unchanged,
   * as JoinDir in prometheus/common/config does.
   */
  resolvePath(path: string, node: Located): string {
    if (path === '' || path.startsWith('/')) return path
    const added = this.diagnostics.addedFileOf(node)
    return join(added === undefined ? this.#directory : dirname(added), path)
  }

  /** Records the YAML from which an object was decoded, for checks that run later. */
  setOrigin(value: object, origin: ObjectOrigin): void {
    this.#origins.set(value, origin)
  }

  /** Records that `value` stands where `base` does, and has its keys, and those of `added` from the object `from`. */
  extendOrigin(value: object, base: object, added: readonly { readonly key: string; readonly from: object }[]): void {
    const origin = this.#origins.get(base)
    if (origin === undefined) return
    const entries = new Map(origin.entries)
    for (const { key, from } of added) {
      const entry = this.#origins.get(from)?.entries.get(key)
      if (entry !== undefined) entries.set(key, entry)
    }
    this.#origins.set(value, { ...origin, entries })
  }

  /** Whether the mapping of a decoded object has a key, even one without a value. */
  hasKey(value: object, key: string): boolean {
    return this.#origins.get(value)?.entries.has(key) === true
  }

  /**
   * Returns the position of the value that a decoded object has at `key`. Returns the position of the object if `key`
   * is undefined or absent.
   */
  positionOf(value: object, key?: string): Located {
    const origin = this.#origins.get(value)
    if (origin === undefined) return { range: { start: 0, end: 0 } }
    const entry = key === undefined ? undefined : origin.entries.get(key)
    if (entry === undefined) return { range: { start: origin.node.range.start, end: origin.node.range.start + 1 } }
    return entry.value.range.end > entry.value.range.start ? entry.value : entry.key
  }

  /** Returns the keys of a decoded object that are unknown, or have invalid values. */
  faultyKeysOf(value: object): ReadonlySet<string> {
    return this.#origins.get(value)?.faultyKeys ?? new Set()
  }

  /** Returns the whole part of the file from which an object was decoded. */
  rangeOf(value: object): Range | undefined {
    return this.#origins.get(value)?.node.range
  }

  /** Returns the line at which a decoded object begins. */
  lineOf(value: object): number {
    return this.diagnostics.lineOf(this.positionOf(value))
  }

  /** Returns the position of one item in the list that a decoded object has at `key`. */
  positionOfItem(value: object, key: string, index: number): Located {
    const node = this.#origins.get(value)?.entries.get(key)?.value
    const content = node?.kind === 'alias' ? node.target : node
    const item = content?.kind === 'sequence' ? content.items[index] : undefined
    return item ?? this.positionOf(value, key)
  }

  /** Returns the position of the character at `index` in the text that a decoded object has at `key`. */
  positionInText(value: object, key: string, index: number): Located {
    const node = this.#origins.get(value)?.entries.get(key)?.value
    const content = node?.kind === 'alias' ? node.target : node
    if (content?.kind !== 'scalar') return this.positionOf(value, key)
    return { range: this.diagnostics.findCharacter(content, index) ?? content.range }
  }

  /** Returns the position of a key of a decoded object, rather than of the key's value. */
  positionOfKey(value: object, key: string): Located {
    return this.#origins.get(value)?.entries.get(key)?.key ?? this.positionOf(value)
  }

  /** Reports a problem at the position that `positionOf` returns for `value` and `key`. */
  reportAt(value: object, key: string | undefined, message: string, hint: string): void {
    this.diagnostics.report(this.positionOf(value, key), message, hint)
  }
}
