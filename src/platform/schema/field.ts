// The interface of fields. A field decodes one kind of value from YAML, encodes it again, and describes it for
// generators.

import type { Decoder } from './decode-context.ts'
import type { YamlNode } from './yaml/yaml-node.ts'
import type { YamlValue } from './yaml/yaml-value.ts'

/**
 * Decodes, encodes and describes one kind of value. For an invalid value, `decode` does not throw. It reports a problem
 * to the context and returns a valid substitute, so that all problems of a file are found at once.
 */
export interface Field<T> extends Decoder<T> {
  /** Describes the values for the generators of the configuration reference and the JSON schema. */
  readonly shape: Shape
  encode(value: T): YamlValue
  /** True for a value that Alertmanager omits when it prints a field with `omitempty`. */
  isZero(value: T): boolean
  /**
   * Combines the two values of a key that occurs in a mapping and in another mapping that is merged into the first one
   * (`<<`). If a field does not have this method, the value that is decoded later replaces the other one.
   * @param repeated reports an entry that is in both values
   */
  combine?(earlier: NonNullable<T>, later: NonNullable<T>, repeated: (name: string) => void): NonNullable<T>
  /** Returns how to write several values as one, for the error about a key that is set twice. */
  adviceForSeveral?(values: readonly YamlNode[]): string | undefined
}

/** The type of a field's values. */
export type Infer<F> = F extends Field<infer T> ? T : never

/** The description of a field's values, for generators. */
export type Shape =
  | {
      readonly type: 'text'
      readonly format?: TextFormat
      readonly values?: readonly string[]
      readonly secret?: boolean
    }
  | { readonly type: 'boolean' }
  | { readonly type: 'integer' | 'number'; readonly minimum?: number }
  | { readonly type: 'any' }
  | { readonly type: 'list'; readonly item: Field<unknown> }
  | { readonly type: 'map'; readonly value: Field<unknown> }
  | { readonly type: 'object'; readonly name: string; readonly members: Members }
  /** One of several types. */
  | { readonly type: 'either'; readonly fields: readonly Field<unknown>[] }
  /** A type for which null means the same as an absent key. */
  | { readonly type: 'optional'; readonly field: Field<unknown> }
  /** A type that refers to itself, such as a route with child routes. */
  | { readonly type: 'lazy'; readonly field: () => Field<unknown> }

/** The format of a string. */
export type TextFormat =
  | 'duration'
  | 'go-duration'
  | 'file'
  | 'host-port'
  | 'label-name'
  | 'location'
  | 'matchers'
  | 'range'
  | 'regexp'
  | 'template'
  | 'timestamp'
  | 'url'

/** A key of an object. */
export interface Member<T> {
  readonly field: Field<T>
  /**
   * One or two sentences for the configuration reference and the JSON schema. A sentence `Defaults to 5m.` fills the
   * reference's column of defaults.
   */
  readonly documentation: string
  /** The value when the key is absent. */
  readonly initial: T
  /** True if the printed configuration contains the key even when its value is zero. */
  readonly always: boolean
  /** True if the value is printed as a flow collection, such as `[a, b]`. */
  readonly flow: boolean
  /**
   * Marks the key as deprecated, and says what to use instead, such as `use time_intervals`. A configuration that uses
   * the key gets a warning.
   */
  readonly deprecated?: string
  /**
   * True for a key that only Tocsin has. It is printed as a comment, because amtool refuses a configuration with
   * unknown keys. It is not printed at all while it has its default value.
   */
  readonly isExtension?: boolean
}

export type Members = { readonly [key: string]: Member<unknown> }

/**
 * Defines a key of an object.
 * @param options.initial defaults to the field's zero value
 */
export function member<T>(
  field: Field<T>,
  documentation: string,
  options: { initial?: T; always?: boolean; flow?: boolean; deprecated?: string; isExtension?: boolean } = {},
): Member<T> {
  const { initial = field.zero, always = false, flow = false, ...marks } = options
  return { field, documentation, initial, always, flow, ...marks }
}

/** Makes the value of a field undefined when its key is absent or null, like a pointer in Alertmanager's structs. */
export function optional<T>(field: Field<T>): Field<T | undefined> {
  return {
    shape: { type: 'optional', field },
    zero: undefined,
    decode: (node, context) => field.decode(node, context),
    encode: (value) => (value === undefined ? { kind: 'literal', text: 'null' } : field.encode(value)),
    isZero: (value) => value === undefined,
  }
}

/** Defers the definition of a field, so that a field can refer to itself. */
export function lazy<T>(field: () => Field<T>, zero: T): Field<T> {
  return {
    shape: { type: 'lazy', field },
    zero,
    decode: (node, context) => field().decode(node, context),
    encode: (value) => field().encode(value),
    isZero: (value) => field().isZero(value),
  }
}

/**
 * Adds a check to a field.
 * @param findProblem called when the field itself has found no problem; returns a message and a hint when it finds one
 */
export function checked<T>(
  field: Field<T>,
  findProblem: (value: T) => readonly [message: string, hint: string] | undefined,
): Field<T> {
  return {
    ...field,
    decode(node, context) {
      const { diagnostics } = context
      const previousProblems = diagnostics.problemCount
      const value = field.decode(node, context)
      const problem = diagnostics.problemCount === previousProblems ? findProblem(value) : undefined
      if (problem !== undefined) diagnostics.report(node, ...problem)
      return value
    },
  }
}
