// The template function toJson, which serializes values like Go's encoding/json.

import { sprint } from '../../../formats/go/format/printf.ts'
import { goJsonString } from '../../../formats/go/json.ts'
import { formatRfc3339 } from '../../../formats/go/time/format-time.ts'
import { GoTime } from '../../../formats/go/time/go-time.ts'
import { typeName } from '../../../formats/go/value/inspect-value.ts'
import {
  bytesType,
  GoMap,
  Interface,
  Pointer,
  Scalar,
  Slice,
  type StructValue,
  type Value,
} from '../../../formats/go/value/value.ts'

/**
 * Serializes a value.
 * @param spend is called for the value and each value inside it, and can throw to limit the work
 * @throws an Error with Go's message if JSON cannot represent a value
 */
export function jsonText(value: Value, spend: (work: number) => void): string {
  spend(1)
  if (value === undefined) return 'null'
  switch (typeof value) {
    case 'string':
      return goJsonString(value)
    case 'number':
      return numberJson(value)
    case 'bigint':
    case 'boolean':
      return String(value)
  }
  if (value instanceof Interface) return jsonText(value.value, spend)
  if (value instanceof Pointer) return jsonText(value.target, spend)
  if (value instanceof GoTime) return `"${timeJson(value)}"`
  if (value instanceof Scalar) return scalarJson(value, spend)
  if (value instanceof Slice) return sliceJson(value, spend)
  if (value instanceof GoMap) {
    if (value.isNil) return 'null'
    const members = value.sortedKeys.map((key) => `${goJsonString(key)}:${jsonText(value.entries.get(key), spend)}`)
    return `{${members.join(',')}}`
  }
  return structJson(value, spend)
}

function scalarJson(scalar: Scalar, spend: (work: number) => void): string {
  const { value } = scalar
  if (typeof value === 'object') throw new Error(`json: unsupported type: ${typeName(scalar)}`)
  return jsonText(value, spend)
}

function sliceJson(slice: Slice, spend: (work: number) => void): string {
  if (slice.isNil) return 'null'
  if (slice.type.element === bytesType.element) {
    const bytes = slice.items.map((item) => Number((item as Scalar).value))
    return `"${standardAlphabet(bytes)}"`
  }
  return `[${slice.items.map((item) => jsonText(item, spend)).join(',')}]`
}

function structJson(struct: StructValue, spend: (work: number) => void): string {
  const members = (struct.type.fields ?? []).flatMap((field, index) => {
    return field.isExported
      ? [`${goJsonString(field.json ?? field.name)}:${jsonText(struct.values[index], spend)}`]
      : []
  })
  return `{${members.join(',')}}`
}

function numberJson(value: number): string {
  if (!Number.isFinite(value)) throw new Error(`json: unsupported value: ${sprint([value])}`)
  return Object.is(value, -0) ? '-0' : String(value)
}

function timeJson(time: GoTime): string {
  try {
    return formatRfc3339(time)
  } catch (error) {
    throw new Error(`json: error calling MarshalJSON for type time.Time: Time.MarshalJSON: ${(error as Error).message}`)
  }
}

function standardAlphabet(bytes: readonly number[]): string {
  return btoa(String.fromCharCode(...bytes))
}
