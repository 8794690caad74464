// The Go values and types that occur in Alertmanager's template data and functions. Values and types are in one file,
// because types have methods, and methods take and return values.
//
// Values of the most frequent types are JavaScript primitives. A string is a string, an int is a bigint, a float64 is a
// number, a bool is a boolean, and undefined is Go's untyped nil. All other values are objects with a `type`.

import { compareUtf8 } from '../text/compare-utf8.ts'

export type Value = undefined | string | bigint | number | boolean | TypedValue

/** A value of any type except string, int, float64 and bool. */
export type TypedValue = Scalar | Slice | GoMap | StructValue | Pointer | Interface

/** A complex number. */
export interface Complex {
  readonly real: number
  readonly imaginary: number
}

/** A string, number or bool of a declared type, or a number other than int and float64. */
export class Scalar {
  readonly type: GoType
  readonly value: string | bigint | number | boolean | Complex

  constructor(type: GoType, value: string | bigint | number | boolean | Complex) {
    this.type = type
    this.value = value
  }
}

/** A slice. The items of an `[]interface {}` are stored without their Interface, which `elementOf` adds. */
export class Slice {
  readonly type: GoType
  readonly items: readonly Value[]
  readonly isNil: boolean

  constructor(type: GoType, items: readonly Value[], isNil = false) {
    this.type = type
    this.items = items
    this.isNil = isNil
  }
}

/** The entries of a GoMap. Both a Map and a LabelSet have these members. */
export interface MapEntries extends Iterable<readonly [string, Value]> {
  readonly size: number
  has(key: string): boolean
  /** For a missing key, the result is not specified. */
  get(key: string): Value
}

/** A map with string keys. Alertmanager's template data has no other maps. */
export class GoMap {
  readonly type: GoType
  readonly entries: MapEntries
  readonly isNil: boolean
  #sortedKeys: readonly string[] | undefined

  constructor(type: GoType, entries: MapEntries, isNil = false) {
    this.type = type
    this.entries = entries
    this.isNil = isNil
  }

  /** Creates a map whose keys are already sorted. */
  static sorted(type: GoType, entries: MapEntries, sortedKeys: readonly string[]): GoMap {
    const map = new GoMap(type, entries)
    map.#sortedKeys = sortedKeys
    return map
  }

  /** The keys in the order in which Go prints maps and `range` visits them. */
  get sortedKeys(): readonly string[] {
    this.#sortedKeys ??= Array.from(this.entries, ([key]) => key).sort(compareUtf8)
    return this.#sortedKeys
  }

  /**
   * Returns the value of a key. For a missing key, returns the zero value of the element type, like the template option
   * `missingkey=zero`.
   */
  get(key: string): Value {
    const value = this.entries.get(key)
    return this.entries.has(key) ? elementOf(this.type, value) : zeroOf(this.type.element as GoType)
  }
}

/** A value with fields, such as the template data or a time.Time. */
export interface StructValue {
  readonly type: GoType
  /** The values of the fields, in the order of the type's `fields`. */
  readonly values: readonly Value[]
}

/** A struct that has no data except its fields. */
export class Struct implements StructValue {
  readonly type: GoType
  readonly values: readonly Value[]

  constructor(type: GoType, values: readonly Value[]) {
    this.type = type
    this.values = values
  }
}

/** A pointer to a struct; `target` is undefined for nil. */
export class Pointer {
  readonly type: GoType
  readonly target: StructValue | undefined

  constructor(target: StructValue | undefined, type: GoType = pointerTo((target as StructValue).type)) {
    this.type = type
    this.target = target
  }
}

/**
 * A value whose static type is `interface {}`, such as an item of an `[]interface {}`. The error messages of Go's
 * templates mention the static type.
 */
export class Interface {
  readonly type: GoType = anyType
  readonly value: Value

  constructor(value: Value) {
    this.value = value
  }
}

export type Kind =
  | 'bool'
  | 'int'
  | 'int32'
  | 'int64'
  | 'uint8'
  | 'uint64'
  | 'float64'
  | 'complex128'
  | 'string'
  | 'slice'
  | 'map'
  | 'struct'
  | 'pointer'
  | 'interface'

/** A field of a struct. */
export interface StructField {
  readonly name: string
  readonly type: GoType
  /** The key in JSON, if the field has a `json` tag. */
  readonly json?: string
  /** False for fields that templates cannot access. */
  readonly isExported: boolean
}

/** A Go type. A basic or declared type is a single object, so such types are equal only if they are the same object. */
export interface GoType {
  /** The name that `%T` and error messages print, such as `template.KV` or `[]interface {}`. */
  readonly name: string
  readonly kind: Kind
  /** True for basic and declared types. A value of one such type is not assignable to another such type. */
  readonly isNamed: boolean
  /** The element type of a slice, a map or a pointer. */
  readonly element?: GoType
  readonly fields?: readonly StructField[]
  readonly methods: ReadonlyMap<string, GoMethod>
}

/** The data and limits that a function can use in addition to its arguments. */
export interface CallContext {
  /** The current time, in milliseconds since 1970. */
  readonly now: number
  /** Adds `work` to the total work of a template's execution. Throws an Error when the total exceeds its limit. */
  spend(work: number): void
  /**
   * Announces the match of a regular expression, which takes as long as `work` steps. Throws an Error if the template
   * has no time for it.
   */
  spendOnMatch(work: number): void
  /** Returns the value of a route label, or '' if the route does not have the label. */
  routeLabel(name: string): string
}

/** The types of a function's parameters. The arguments of a call are checked against them. */
export interface Signature {
  readonly parameters: readonly GoType[]
  /** True if the last parameter accepts any number of arguments. */
  readonly isVariadic?: boolean
}

/**
 * A function that templates can call. If it throws an Error, the template fails with `error calling …: ` and the
 * Error's message.
 */
export interface GoFunction extends Signature {
  call(args: readonly Value[], context: CallContext): Value
}

/** A method. The receiver is never a pointer. */
export interface GoMethod extends Signature {
  /** The error message of a method that Go's templates cannot call. */
  readonly uncallable?: string
  call(receiver: Value, args: readonly Value[], context: CallContext): Value
}

const noMethods: ReadonlyMap<string, GoMethod> = new Map()

function basic(name: string, kind: Kind): GoType {
  return { name, kind, isNamed: true, methods: noMethods }
}

export const boolType: GoType = basic('bool', 'bool')
export const intType: GoType = basic('int', 'int')
export const int64Type: GoType = basic('int64', 'int64')
export const uint8Type: GoType = basic('uint8', 'uint8')
export const uint64Type: GoType = basic('uint64', 'uint64')
export const float64Type: GoType = basic('float64', 'float64')
export const complexType: GoType = basic('complex128', 'complex128')
export const stringType: GoType = basic('string', 'string')
/** The type `interface {}`, which accepts any value. */
export const anyType: GoType = { ...basic('interface {}', 'interface'), isNamed: false }
/** The parameter type of Go's built-in template functions. It accepts any value, including nil. */
export const rawValueType: GoType = basic('reflect.Value', 'struct')

export function sliceOf(element: GoType): GoType {
  return { name: `[]${element.name}`, kind: 'slice', isNamed: false, element, methods: noMethods }
}

export function pointerTo(element: GoType): GoType {
  return { name: `*${element.name}`, kind: 'pointer', isNamed: false, element, methods: noMethods }
}

export const stringsType: GoType = sliceOf(stringType)
export const anysType: GoType = sliceOf(anyType)
export const bytesType: GoType = sliceOf(uint8Type)
export const anyMapType: GoType = {
  name: 'map[string]interface {}',
  kind: 'map',
  isNamed: false,
  element: anyType,
  methods: noMethods,
}

/** Creates a declared type with an underlying type, like Go's `type KV map[string]string`. */
export function namedType(
  name: string,
  underlying: GoType,
  methods: ReadonlyMap<string, GoMethod> = noMethods,
): GoType {
  return { ...underlying, name, isNamed: true, methods }
}

/** Whether a value of type `from` can be passed for a parameter of type `to`, by Go's rules of assignability. */
export function isAssignable(from: GoType, to: GoType): boolean {
  if (from === to || to === anyType) return true
  if (from.kind !== to.kind || (from.isNamed && to.isNamed)) return false
  return (from.kind === 'slice' || from.kind === 'map' || from.kind === 'pointer') && from.element === to.element
}

/** Returns true if nil can be passed for a parameter of the type. */
export function acceptsNil(type: GoType): boolean {
  return type === rawValueType || ['interface', 'map', 'pointer', 'slice'].includes(type.kind)
}

/** Returns true if Go can compare values of the type with `==`. */
export function isComparable(type: GoType): boolean {
  if (type.kind === 'slice' || type.kind === 'map') return false
  return type.fields === undefined || type.fields.every((field) => isComparable(field.type))
}

/**
 * Returns an element of a slice or a map with its static type. Wraps the element in an Interface if the container's
 * element type is `interface {}`.
 */
export function elementOf(container: GoType, element: Value): Value {
  return container.element === anyType ? new Interface(element) : element
}

/**
 * Returns the zero value of a type. Supports only the element types of the maps in the template data, and throws an
 * Error for any other type.
 */
export function zeroOf(type: GoType): Value {
  switch (type.kind) {
    case 'string':
      return type === stringType ? '' : new Scalar(type, '')
    case 'interface':
      return new Interface(undefined)
    case 'slice':
      return new Slice(type, [], true)
    case 'map':
      return new GoMap(type, new Map(), true)
    case 'pointer':
      return new Pointer(undefined, type)
    default:
      throw new Error(`no zero value of ${type.name} is known`)
  }
}
