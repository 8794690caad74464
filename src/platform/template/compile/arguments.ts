// Converts the arguments of a call to the types of its parameters, or says why that is impossible.

import { isSigned, typeOf, unwrapped } from '../../../formats/go/value/inspect-value.ts'
import {
  acceptsNil,
  anyType,
  type GoType,
  intType,
  isAssignable,
  rawValueType,
  Scalar,
  stringType,
  type Value,
  zeroOf,
} from '../../../formats/go/value/value.ts'
import type { Constant } from '../syntax/tree.ts'
import type { Rendering } from './rendering.ts'

/** A compiled argument. It gets its parameter's type while rendering, because a method is not known earlier. */
export type Argument = (run: Rendering, dot: Value, type: GoType) => Value

/** Returns a computed value as a parameter of the type receives it. Throws an Error if it has another type. */
export function converted(value: Value, type: GoType): Value {
  if (type === rawValueType || (type === stringType && typeof value === 'string')) return value
  if (type === anyType) return unwrapped(value)
  const content = unwrapped(value) ?? value
  if (content === undefined) {
    if (acceptsNil(type)) return zeroOf(type)
    throw new Error(`invalid value; expected ${type.name}`)
  }
  if (isAssignable(typeOf(content), type)) return content
  throw new Error(`wrong type for value; expected ${type.name}; got ${typeOf(content).name}`)
}

/** Unlike a computed value, a constant adapts to its parameter: in `.StartsAt.Add 6e10`, it is a duration. */
export function constantArgument(constant: Constant): Argument {
  const { value, integer, text } = constant
  return (run, _, type) => {
    run.site = constant
    if (value === undefined) {
      if (acceptsNil(type)) return converted(value, type)
      throw new Error(`cannot assign nil to ${type.name}`)
    }
    if (type === anyType || type === rawValueType) return constantAsAny(constant)
    if (type === stringType) {
      if (typeof value === 'string') return value
      throw new Error(`expected string; found ${text}`)
    }
    if (!isSigned(type.kind)) throw new Error(`can't handle ${text} for arg of type ${type.name}`)
    if (integer === undefined) throw new Error(`expected integer; found ${text}`)
    return type === intType ? integer : new Scalar(type, integer)
  }
}

/** Returns the value of a constant where nothing determines its type. Throws an Error if it has none there. */
export function constantAsAny({ value, integer, text }: Constant): Value {
  if (value === undefined) throw new Error('nil is not a command')
  if (typeof value === 'bigint' && integer === undefined) throw new Error(`${text} overflows int`)
  return value
}
