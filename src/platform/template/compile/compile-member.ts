// Compiles `.Name`, which is a method, a field or the key of a map. Only the data shows which one, so this is decided
// while rendering, and again whenever the type differs from the last time.

import { dereference, typeName, typeOf } from '../../../formats/go/value/inspect-value.ts'
import {
  GoMap,
  type GoType,
  Interface,
  Pointer,
  type StructValue,
  type Value,
} from '../../../formats/go/value/value.ts'
import { type Apply, type Call, compileMethodCall, type Invoke } from './calls.ts'
import type { Evaluate } from './rendering.ts'

/** Compiles the access to the member `call.name` of what `receiver` returns. Every member of nil is nil. */
export function compileMember(receiver: Evaluate, call: Call): Apply {
  let knownType: GoType | undefined
  let access: Invoke | undefined
  return (run, dot, piped) => {
    const given = receiver(run, dot)
    const owner = given instanceof Pointer || given instanceof Interface ? dereference(given).value : given
    if (owner === undefined) return undefined
    const type = typeOf(owner)
    if (type !== knownType) {
      access = accessFor(type, call)
      knownType = type
    }
    if (access === undefined) throw new Error(whyNoAccess(given, call.name))
    return access(run, dot, piped, owner)
  }
}

function accessFor(type: GoType, call: Call): Invoke | undefined {
  const { name, args, isPiped } = call
  const method = type.methods.get(name)
  if (method !== undefined) return compileMethodCall(method, call)
  if (isPiped || args.length > 0) return undefined
  if (type.kind === 'map') return (_run, _dot, _piped, owner) => (owner as GoMap).get(name)
  const index = type.fields?.findIndex((field) => field.isExported && field.name === name) ?? -1
  return index < 0 ? undefined : (_run, _dot, _piped, owner) => (owner as StructValue).values[index]
}

function whyNoAccess(given: Value, name: string): string {
  const { value: owner, isNil } = dereference(given)
  if (isNil || owner === undefined) return `nil pointer evaluating ${typeName(given)}.${name}`
  if (owner instanceof GoMap) return `${name} is not a method but has arguments`
  const field = typeOf(owner).fields?.find((each) => each.name === name)
  if (field === undefined) return `can't evaluate field ${name} in type ${typeName(given)}`
  if (field.isExported) return `${name} has arguments but cannot be invoked as function`
  return `${name} is an unexported field of struct type ${typeName(given)}`
}
