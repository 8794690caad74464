// The template functions len, index and slice. As in Go, the items of a string are its bytes.

import { bytesOf, textOf } from '../../../formats/go/text/go-string.ts'
import {
  byteValue,
  dereference,
  integerIn,
  lengthOf,
  textIn,
  typeName,
  unwrapped,
} from '../../../formats/go/value/inspect-value.ts'
import {
  elementOf,
  type GoFunction,
  GoMap,
  rawValueType,
  Scalar,
  Slice,
  type Value,
} from '../../../formats/go/value/value.ts'

export const indexing: Readonly<Record<string, GoFunction>> = {
  len: { parameters: [rawValueType], call: ([value]) => BigInt(sizeOf(value)) },
  index: withSubscripts('index', (container, keys) => keys.reduce(itemOf, container)),
  slice: withSubscripts('slice', partOf),
}

function withSubscripts(name: string, select: (container: Value, subscripts: readonly Value[]) => Value): GoFunction {
  return {
    parameters: [rawValueType, rawValueType],
    isVariadic: true,
    call(values) {
      const container = unwrapped(values[0])
      if (container === undefined) throw new Error(`${name} of untyped nil`)
      return select(container, values.slice(1))
    },
  }
}

function sizeOf(given: Value): number {
  const { value, isNil } = dereference(given)
  const length = lengthOf(value)
  if (length !== undefined) return length
  if (value === undefined) throw new Error('reflect: call of reflect.Value.Type on zero Value')
  throw new Error(isNil ? 'len of nil pointer' : `len of type ${typeName(value)}`)
}

/** A slice or a string, for which positions work alike. */
interface Sequence {
  readonly kind: 'slice' | 'string'
  readonly length: number
  item(index: number): Value
  part(start?: number, end?: number): Value
}

function sequenceOf(value: Value, verb: 'index' | 'slice'): Sequence {
  if (value instanceof Slice) {
    const { type, items, isNil } = value
    return {
      kind: 'slice',
      length: items.length,
      item: (index) => elementOf(type, items[index]),
      part: (start, end) => new Slice(type, items.slice(start, end), isNil),
    }
  }
  const text = textIn(value)
  if (text === undefined) throw new Error(`can't ${verb} item of type ${typeName(value)}`)
  const bytes = bytesOf(text)
  const typed = (part: string): Value => (value instanceof Scalar ? new Scalar(value.type, part) : part)
  return {
    kind: 'string',
    length: bytes.length,
    item: (index) => byteValue(bytes[index] as number),
    part: (start, end) => typed(textOf(bytes.subarray(start, end))),
  }
}

function itemOf(container: Value, key: Value): Value {
  const { value, isNil } = dereference(container)
  if (isNil) throw new Error('index of nil pointer')
  if (value instanceof GoMap) return value.get(mapKey(unwrapped(key)))
  const sequence = sequenceOf(value, 'index')
  const index = positionIn(sequence, unwrapped(key))
  if (index === sequence.length) throw new Error(`reflect: ${sequence.kind} index out of range`)
  return sequence.item(index)
}

/** A third bound is the capacity of the result. It is only checked. */
function partOf(container: Value, bounds: readonly Value[]): Value {
  if (bounds.length > 3) throw new Error(`too many slice indexes: ${bounds.length}`)
  const sequence = sequenceOf(container, 'slice')
  if (sequence.kind === 'string' && bounds.length === 3) throw new Error('cannot 3-index slice a string')
  const positions = bounds.map((bound) => positionIn(sequence, bound))
  const descent = positions.findIndex((position, index) => position > (positions[index + 1] ?? position))
  if (descent >= 0) throw new Error(`invalid slice index: ${positions[descent]} > ${positions[descent + 1]}`)
  return sequence.part(positions[0], positions[1])
}

function mapKey(key: Value): string {
  if (typeof key === 'string') return key
  if (key === undefined) throw new Error('value is nil; should be of type string')
  throw new Error(`value has type ${typeName(key)}; should be string`)
}

/** The end of the sequence is a position too. */
function positionIn({ length }: Sequence, subscript: Value): number {
  const position = integerIn(subscript)
  if (position === undefined) {
    throw new Error(`cannot index slice/array with ${subscript === undefined ? 'nil' : `type ${typeName(subscript)}`}`)
  }
  if (position < 0 || position > length) throw new Error(`index out of range: ${position}`)
  return Number(position)
}
