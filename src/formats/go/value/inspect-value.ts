// Functions on Go values: their type, their content, and whether Go's templates consider them true.

import { byteLength } from '../text/go-string.ts'
import {
  boolType,
  float64Type,
  GoMap,
  type GoType,
  Interface,
  intType,
  type Kind,
  Pointer,
  Scalar,
  Slice,
  stringsType,
  stringType,
  uint8Type,
  type Value,
} from './value.ts'

export function typeOf(value: Exclude<Value, undefined>): GoType {
  switch (typeof value) {
    case 'string':
      return stringType
    case 'bigint':
      return intType
    case 'number':
      return float64Type
    case 'boolean':
      return boolType
    default:
      return value.type
  }
}

export function kindOf(value: Value): Kind | 'invalid' {
  return value === undefined ? 'invalid' : typeOf(value).kind
}

/** Returns the name of a value's type, as `%T` prints it. */
export function typeName(value: Value): string {
  return value === undefined ? '<nil>' : typeOf(value).name
}

/** Returns the content of an Interface, or the value itself if it is not an Interface. */
export function unwrapped(value: Value): Value {
  return value instanceof Interface ? value.value : value
}

/** Follows pointers and interfaces. `isNil` is true if one of them is nil. */
export function dereference(value: Value): { readonly value: Value; readonly isNil: boolean } {
  // A pointer always points to a struct, and an Interface never contains another one, so two steps are enough.
  const content = unwrapped(value) ?? value
  const target = content instanceof Pointer ? (content.target ?? content) : content
  return { value: target, isNil: target instanceof Pointer || target instanceof Interface }
}

/** Returns true unless the value is nil, false, 0 or empty. */
export function isTrue(value: Value): boolean {
  if (value === undefined) return false
  if (typeof value !== 'object') return value !== '' && value !== false && value !== 0n && value !== 0
  if (value instanceof Scalar) return isTrueScalar(value.value)
  if (value instanceof Slice) return value.items.length > 0
  if (value instanceof GoMap) return value.entries.size > 0
  if (value instanceof Pointer) return value.target !== undefined
  if (value instanceof Interface) return value.value !== undefined
  return true
}

function isTrueScalar(value: Scalar['value']): boolean {
  return typeof value === 'object' ? value.real !== 0 || value.imaginary !== 0 : isTrue(value)
}

/** Returns the text of a string of any type, such as a declared type. Returns undefined for other values. */
export function textIn(value: Value): string | undefined {
  if (typeof value === 'string') return value
  return value instanceof Scalar && typeof value.value === 'string' ? value.value : undefined
}

/** Returns the number of an integer of any type, such as int64. Returns undefined for other values. */
export function integerIn(value: Value): bigint | undefined {
  if (typeof value === 'bigint') return value
  return value instanceof Scalar && typeof value.value === 'bigint' ? value.value : undefined
}

/** Returns the result of Go's `len`, or undefined for a value without a length. */
export function lengthOf(value: Value): number | undefined {
  const text = textIn(value)
  if (text !== undefined) return byteLength(text)
  if (value instanceof Slice) return value.items.length
  return value instanceof GoMap ? value.entries.size : undefined
}

/** Returns true for an untyped nil and for a nil of any type. */
export function isNilValue(value: Value): boolean {
  if (value === undefined) return true
  if (value instanceof Slice || value instanceof GoMap) return value.isNil
  if (value instanceof Pointer) return value.target === undefined
  return value instanceof Interface && value.value === undefined
}

export function isUnsigned(kind: Kind | 'invalid'): boolean {
  return kind === 'uint8' || kind === 'uint64'
}

export function isSigned(kind: Kind | 'invalid'): boolean {
  return kind === 'int' || kind === 'int32' || kind === 'int64'
}

/** Creates a `[]string`. */
export function stringSlice(items: readonly string[]): Slice {
  return new Slice(stringsType, items)
}

/** Creates a uint8. In Go, indexing a string returns a uint8. */
export function byteValue(byte: number): Scalar {
  return new Scalar(uint8Type, BigInt(byte))
}
