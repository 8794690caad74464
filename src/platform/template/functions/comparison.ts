// The template functions eq, ne, lt, le, gt and ge.

import { sprintf } from '../../../formats/go/format/printf.ts'
import { compareUtf8 } from '../../../formats/go/text/compare-utf8.ts'
import { isNilValue, kindOf, typeName, typeOf, unwrapped } from '../../../formats/go/value/inspect-value.ts'
import {
  type Complex,
  type GoFunction,
  isComparable,
  type Kind,
  Pointer,
  rawValueType,
  Scalar,
  type Value,
} from '../../../formats/go/value/value.ts'

/** How values of related kinds are compared, whatever their types. Without `precedes`, they have no order. */
interface Family<T = unknown> {
  equals(a: T, b: T): boolean
  precedes?(a: T, b: T): boolean
}

const identical = (a: unknown, b: unknown): boolean => a === b
const integers: Family<bigint> = { equals: identical, precedes: (a, b) => a < b }

const families: Partial<Record<Kind | 'invalid', Family>> = {
  string: { equals: identical, precedes: (a: string, b: string) => compareUtf8(a, b) < 0 },
  int: integers,
  int32: integers,
  int64: integers,
  uint8: integers,
  uint64: integers,
  float64: { equals: identical, precedes: (a: number, b: number) => a < b },
  complex128: { equals: (a: Complex, b: Complex) => a.real === b.real && a.imaginary === b.imaginary },
  bool: { equals: identical },
}

const parameters = [rawValueType, rawValueType]

export const comparisons: Readonly<Record<string, GoFunction>> = {
  eq: {
    parameters,
    isVariadic: true,
    call(values) {
      if (values.length < 2) throw new Error('missing argument for comparison')
      return values.some((other, index) => index > 0 && areEqual(unwrapped(values[0]), unwrapped(other)))
    },
  },
  ne: { parameters, call: ([a, b]) => !areEqual(unwrapped(a), unwrapped(b)) },
  lt: trueFor('less'),
  le: trueFor('less', 'equal'),
  gt: trueFor('greater'),
  ge: trueFor('greater', 'equal'),
}

type Order = 'less' | 'equal' | 'greater'

function trueFor(...orders: readonly Order[]): GoFunction {
  return { parameters, call: ([a, b]) => orders.includes(orderOf(unwrapped(a), unwrapped(b))) }
}

function orderOf(a: Value, b: Value): Order {
  // A list and a number are reported as invalid, but a string and a number as incompatible.
  const family = kindOf(a) in families && kindOf(b) in families ? commonFamily(a, b) : undefined
  if (family?.precedes === undefined) throw new Error('invalid type for comparison')
  if (family.equals(contentOf(a), contentOf(b))) return 'equal'
  return family.precedes(contentOf(a), contentOf(b)) ? 'less' : 'greater'
}

function areEqual(a: Value, b: Value): boolean {
  if (a === undefined || b === undefined) return isNilValue(a) && isNilValue(b)
  const family = commonFamily(a, b)
  if (family !== undefined) return family.equals(contentOf(a), contentOf(b))
  if (kindOf(a) !== kindOf(b)) {
    throw new Error(sprintf('non-comparable types %s: %s, %s: %v', [a, typeName(a), typeName(b), b]))
  }
  if (isNilValue(a) || isNilValue(b)) return isNilValue(a) && isNilValue(b)
  if (!isComparable(typeOf(b))) throw new Error(sprintf('non-comparable type %s: %s', [b, typeName(b)]))
  return a === b || haveSameContent(a, b)
}

/** Undefined if both values are composite, such as structs. Throws an Error if their families differ. */
function commonFamily(a: Value, b: Value): Family | undefined {
  const family = families[kindOf(a)]
  if (family === families[kindOf(b)]) return family
  throw new Error(`incompatible types for comparison: ${typeName(a)} and ${typeName(b)}`)
}

function haveSameContent(a: Value, b: Value): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || !('values' in a && 'values' in b)) {
    return contentOf(a) === contentOf(b)
  }
  return a.type === b.type && a.values.every((field, index) => haveSameContent(field, b.values[index]))
}

function contentOf(value: Value): unknown {
  if (value instanceof Pointer) return value.target
  return value instanceof Scalar ? value.value : value
}
