// Fields for objects, which have a fixed set of keys. They are decoded as yaml.v2's UnmarshalStrict decodes into a
// struct.

import { nearestName } from '../../../model/nearest-name.ts'
import type { DecodeContext } from '../decode-context.ts'
import type { Field, Member, Members, Shape } from '../field.ts'
import { type ContentNode, isMergeKey, type MappingEntry, type MappingNode, type YamlNode } from '../yaml/yaml-node.ts'
import type { StructEntry, YamlValue } from '../yaml/yaml-value.ts'

/** The type of a key in camel case: `httpConfig` for `http_config`. */
export type CamelCase<S extends string> = S extends `${infer Head}_${infer Tail}`
  ? `${Head}${Capitalize<CamelCase<Tail>>}`
  : S

/** The decoded value of an object with the members `M`. Its keys are in camel case. */
export type Decoded<M extends Members> = {
  readonly [K in keyof M & string as CamelCase<K>]: M[K] extends Member<infer T> ? T : never
}

/** Reports a problem at a key of an object. Reports it at the object itself if the key is undefined or absent. */
export type ReportIssueIn<M extends Members> = (
  key: (keyof M & string) | undefined,
  message: string,
  hint: string,
) => void

interface ObjectOptions<M extends Members, T> {
  /**
   * Checks the decoded object and returns the final value. The object has a valid substitute for each value that could
   * not be decoded. Problems that `finish` reports at the key of such a value are dropped, because the key already has
   * a problem. `finish` is not called for a null, just as Go's yaml.v2 does not call UnmarshalYAML for a null.
   */
  readonly finish?: (value: Decoded<M>, report: ReportIssueIn<M>, context: DecodeContext) => T
  /** The value for a null. Defaults to the zero values of the members. */
  readonly zero?: T
  /** Converts the final value back, for encoding. Required when `finish` returns another type. */
  readonly restore?: (value: T) => Decoded<M>
}

/**
 * Creates the field for an object. Reports unknown and repeated keys. As in yaml.v2, a mapping that is merged with `<<`
 * overrides the keys above the `<<`, and the keys below the `<<` override the mapping. Matchers and maps do not
 * override each other, but are combined.
 * @param name the name of the object in messages, such as `a route`
 */
export function object<M extends Members, T = Decoded<M>>(
  name: string,
  members: M,
  options: ObjectOptions<M, T> = {},
): ObjectField<M, T> {
  return new ObjectField(name, members, options)
}

/** Returns the value that each member has when its key is absent. */
export function initialValues<M extends Members>(members: M): Decoded<M> {
  return mapMembers(members, (member) => member.initial)
}

/** Converts a key to camel case: `http_config` becomes `httpConfig`. */
export function camelCase(key: string): string {
  return key.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())
}

/** An object whose mapping is being decoded. */
interface PartialObject {
  readonly values: Record<string, unknown>
  readonly entries: Map<string, MappingEntry>
  /** Keys whose values had problems. */
  readonly invalidKeys: Set<string>
  readonly unknownKeys: Set<string>
}

/**
 * The methods are properties with arrow functions, because other fields extend objects with `{ ...field, decode }`. The
 * spread does not copy methods of the prototype.
 */
class ObjectField<M extends Members, T> implements Field<T> {
  readonly members: M
  readonly shape: Shape
  readonly zero: T
  readonly #name: string
  readonly #options: ObjectOptions<M, T>
  readonly #initial: Decoded<M>
  /**
   * The members by key, with the camel-case names of their properties. The names are computed once, because a large
   * file repeats the same keys thousands of times.
   */
  readonly #properties: ReadonlyMap<string, { readonly member: Member<unknown>; readonly property: string }>

  constructor(name: string, members: M, options: ObjectOptions<M, T>) {
    this.members = members
    this.shape = { type: 'object', name, members }
    // This cast is safe: without `finish` and `restore`, T is Decoded<M>, the default of the type parameter. The casts
    // in #finish and #restore are safe for the same reason.
    this.zero = options.zero ?? (mapMembers(members, (member) => member.field.zero) as unknown as T)
    this.#name = name
    this.#options = options
    this.#initial = initialValues(members)
    this.#properties = new Map(
      Object.entries(members).map(([key, member]) => [key, { member, property: camelCase(key) }]),
    )
  }

  readonly decode = (node: ContentNode, context: DecodeContext): T => {
    const partial: PartialObject = {
      values: { ...this.#initial },
      entries: new Map(),
      invalidKeys: new Set(),
      unknownKeys: new Set(),
    }
    // This cast is safe: the values come from the members, so they have the names and types of Decoded<M>.
    const decoded = partial.values as Decoded<M>
    if (node.kind !== 'mapping') {
      context.diagnostics.reportKind(node, 'a mapping')
      return this.#finish(decoded, () => {}, context)
    }
    context.diagnostics.inScope(() => this.#fill(partial, node, context))
    const { entries, invalidKeys, unknownKeys } = partial
    const origin = { node, entries, faultyKeys: new Set([...invalidKeys, ...unknownKeys]) }
    context.setOrigin(decoded, origin)
    const finished = this.#finish(decoded, reportUnlessInvalid(partial, context), context)
    if (typeof finished === 'object' && finished !== null) context.setOrigin(finished, origin)
    return finished
  }

  readonly encode = (value: T): YamlValue => {
    const decoded = this.#restore(value)
    const entries: StructEntry[] = []
    for (const [key, { member, property }] of this.#properties) {
      const item = decoded[property]
      if (!member.always && member.field.isZero(item)) continue
      if (member.isExtension && item === member.initial) continue
      entries.push({ key, value: member.field.encode(item), flow: member.flow, isExtension: member.isExtension })
    }
    return { kind: 'struct', entries }
  }

  readonly isZero = (value: T): boolean => {
    const decoded = this.#restore(value)
    return [...this.#properties.values()].every(({ member, property }) => member.field.isZero(decoded[property]))
  }

  #fill(partial: PartialObject, node: MappingNode, context: DecodeContext): void {
    const { diagnostics } = context
    const seen = new Set<string>()
    for (const entry of node.entries) {
      if (isMergeKey(entry.key)) {
        context.merge(entry.value, (merged) => this.#fill(partial, merged, context))
        continue
      }
      const key = context.keyText(entry.key)
      if (key === undefined) continue
      const known = this.#properties.get(key)
      if (known === undefined) {
        this.#reportUnknownKey(key, entry, context)
        partial.unknownKeys.add(key)
        continue
      }
      if (seen.has(key)) {
        diagnostics.mask(entry.value)
        const advice = known.member.field.adviceForSeveral?.([
          partial.entries.get(key)?.value ?? entry.value,
          entry.value,
        ])
        diagnostics.report(entry.key, `"${key}" is set twice in ${this.#name}`, advice ?? 'Remove one of the two.')
        continue
      }
      seen.add(key)
      const { member, property } = known
      const { field } = member
      const isMerged = partial.entries.has(key)
      if (member.deprecated !== undefined) {
        diagnostics.warn(entry.key, `${key} is deprecated`, `${member.deprecated.replace(/^u/, 'U')}.`)
      }
      partial.entries.set(key, entry)
      const problemsBefore = diagnostics.problemsInScope
      const value = context.decode(field, entry.value)
      const earlier = partial.values[property]
      partial.values[property] = value
      // A null is not combined with the earlier value, but replaces it, as in yaml.v2.
      if (isMerged && field.combine !== undefined && earlier != null && value != null && value !== field.zero) {
        partial.values[property] = field.combine(earlier, value, (name) =>
          diagnostics.report(entry.key, `"${name}" is set twice in ${key}`, 'Remove one of the two.'),
        )
      }
      if (diagnostics.problemsInScope > problemsBefore) partial.invalidKeys.add(key)
    }
  }

  #reportUnknownKey(key: string, entry: MappingEntry, { diagnostics, keyHint }: DecodeContext): void {
    // An unknown key may be a misspelled `password`, so its value may be secret, unless it is a duration or a switch.
    if (entry.value.kind !== 'scalar' || !/^(?:true|false|(?:\d{1,3}[smhdw])+)$/.test(entry.value.text))
      diagnostics.mask(entry.value)
    const keys = [...this.#properties.keys()]
    const hint = keyHint(key, this.#name, keys)
    if (nearestName(key, keys) !== undefined || isKey(key, entry.value)) {
      diagnostics.report(entry.key, `unknown key "${key}" in ${this.#name}`, hint)
    } else {
      diagnostics.mask(entry.key)
      diagnostics.report(entry.key, `unknown key in ${this.#name}`, hint)
    }
  }

  #finish(value: Decoded<M>, report: ReportIssueIn<M>, context: DecodeContext): T {
    const { finish } = this.#options
    return finish === undefined ? (value as unknown as T) : finish(value, report, context)
  }

  #restore(value: T): Readonly<Record<string, unknown>> {
    const { restore } = this.#options
    return restore === undefined ? (value as Readonly<Record<string, unknown>>) : restore(value)
  }
}

/**
 * Returns false for a key that may contain a secret, such as `{password:hunter2}`, where the blank after the colon is
 * missing.
 */
function isKey(key: string, value: YamlNode): boolean {
  return /^[\w.-]{1,64}$/.test(key) && value.range.end > value.range.start
}

/**
 * Returns the function with which `finish` reports problems. It drops a problem at a key that could not be decoded. It
 * drops a problem of the whole object if any key could not be decoded.
 */
function reportUnlessInvalid<M extends Members>(
  { values, invalidKeys }: PartialObject,
  context: DecodeContext,
): ReportIssueIn<M> {
  return (key, message, hint) => {
    const isExplained = key === undefined ? invalidKeys.size > 0 : invalidKeys.has(key)
    if (!isExplained) context.reportAt(values, key, message, hint)
  }
}

function mapMembers<M extends Members>(members: M, pick: (member: Member<unknown>) => unknown): Decoded<M> {
  const values: Record<string, unknown> = {}
  for (const [key, member] of Object.entries(members)) values[camelCase(key)] = pick(member)
  // This cast is safe: the values come from the members, so they have the names and types of Decoded<M>.
  return values as Decoded<M>
}
