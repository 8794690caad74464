// Decides how a value of any type is printed: by its own `String` method, by a verb, or element by element.

import { textOf } from '../text/go-string.ts'
import { integerIn, isNilValue, isUnsigned, typeName, unwrapped } from '../value/inspect-value.ts'
import {
  bytesType,
  type CallContext,
  GoMap,
  type GoType,
  Pointer,
  Scalar,
  Slice,
  type StructValue,
  type TypedValue,
  type Value,
} from '../value/value.ts'
import { type Brackets, enclosed, type Layout, Output } from './output.ts'
import { aligned, isStringVerb, scalarText, shortened } from './scalar-text.ts'
import type { Style } from './style.ts'

/** Go prints memory addresses, which differ from run to run. Here, everything has this typical address. */
const fakeAddress = 0xc000010000n

/** The methods `String` and `GoString` do not use their context. */
const unusedContext: CallContext = { now: 0, spend: () => {}, spendOnMatch: () => {}, routeLabel: () => '' }

/** Lays out an operand. The rules in this function apply only to a whole operand, and not to its elements. */
export function operandLayout(operand: Value, style: Style): Layout {
  const value = unwrapped(operand)
  const { verb } = style
  if (value === undefined) return verb === 'v' || verb === 'T' ? aligned('<nil>', style) : `%!${verb}(<nil>)`
  if (verb === 'T') return aligned(shortened(typeName(value), style), style)
  if (typeof value !== 'object') return layoutOf(value, style)
  if (verb === 'p') {
    const hasAddress = value instanceof Pointer || value instanceof Slice || value instanceof GoMap
    return hasAddress ? hexLayout(addressOf(value), style) : mismatch(value, style)
  }
  if (value instanceof Slice && value.type === bytesType) {
    // A []byte is a marshalled time, so it is short, and counts as one text. Only here does Go call it by this name.
    const text = flattened(layoutOf(value, style))
    return verb === 'v' ? text.replace('[]uint8{', '[]byte{') : text
  }
  // `%w` takes an error, and templates have no such values.
  if (verb === 'w') return mismatch(value, style)
  if (value instanceof Pointer && value.target !== undefined) {
    return ownText(value, style) ?? enclosed('&', structLayout(value.target, style))
  }
  return layoutOf(value, style)
}

function layoutOf(element: Value, style: Style): Layout {
  const value = unwrapped(element)
  if (value === undefined) return style.notation === 'source' ? 'interface {}(nil)' : '<nil>'
  if (typeof value !== 'object') return scalarText(value, style) ?? mismatch(value, style)
  return ownText(value, style) ?? layoutByClass(value, style) ?? mismatch(value, style)
}

/** Reports a verb that does not apply to the value, as in `%!f(string=firing)`. */
function mismatch(value: Value, style: Style): Layout {
  const raw = operandLayout(value, { ...style, verb: 'v', isRaw: true })
  return enclosed(`%!${style.verb}(${typeName(value)}=`, raw, ')')
}

function flattened(layout: Layout): string {
  return typeof layout === 'string' ? layout : new Output().add(layout).text
}

/** Returns the text that the value's type defines, such as `1m30s` for a duration, if the style uses that text. */
function ownText(value: TypedValue, style: Style): string | undefined {
  const isSource = style.notation === 'source'
  const receiver = value instanceof Pointer ? value.target : value
  const method = receiver?.type.methods.get(isSource ? 'GoString' : 'String')
  if (method === undefined || style.isRaw || !isStringVerb(style.verb)) return undefined
  return scalarText(String(method.call(receiver, [], unusedContext)), isSource ? { ...style, verb: 's' } : style)
}

/** Returns undefined if the verb does not apply. */
function layoutByClass(value: TypedValue, style: Style): Layout | undefined {
  const isSource = style.notation === 'source'
  if (value instanceof Pointer) return pointerLayout(value, style)
  if (value instanceof Scalar) {
    const isHex = isSource && style.verb === 'v' && isUnsigned(value.type.kind)
    return isHex ? hexLayout(integerIn(value), style) : scalarText(value.value, style)
  }
  if (isSource && isNilValue(value)) return `${value.type.name}(nil)`
  if (value instanceof GoMap) return mapLayout(value, style)
  // The caller has unwrapped any Interface.
  if (!(value instanceof Slice)) return structLayout(value as StructValue, style)
  if (value.type !== bytesType || style.verb === 'v' || !isStringVerb(style.verb)) return sliceLayout(value, style)
  return scalarText(textOf(Uint8Array.from(value.items, (byte) => Number(integerIn(byte)))), style)
}

function sliceLayout({ type, items }: Slice, style: Style): Brackets {
  const element = (index: number): Layout => layoutOf(items[index], style)
  return inNotation({ open: '[', count: items.length, element, separator: ' ', close: ']' }, type, style)
}

function mapLayout({ type, entries, sortedKeys }: GoMap, style: Style): Brackets {
  const element = (index: number): Layout => {
    const key = sortedKeys[index] ?? ''
    return enclosed(`${flattened(layoutOf(key, style))}:`, layoutOf(entries.get(key), style))
  }
  return inNotation({ open: 'map[', count: sortedKeys.length, element, separator: ' ', close: ']' }, type, style)
}

function structLayout({ type, values }: StructValue, style: Style): Brackets {
  const element = (index: number): Layout => {
    const field = layoutOf(values[index], style)
    return style.notation === 'plain' ? field : enclosed(`${type.fields?.[index]?.name}:`, field)
  }
  return inNotation({ open: '{', count: values.length, element, separator: ' ', close: '}' }, type, style)
}

/** In Go source code, slices, maps and structs all have the form `Type{a, b}`. */
function inNotation(plain: Brackets, type: GoType, style: Style): Brackets {
  return style.notation === 'source' ? { ...plain, open: `${type.name}{`, separator: ', ', close: '}' } : plain
}

/** A pointer inside another value is not followed. */
function pointerLayout(pointer: Pointer, style: Style): Layout | undefined {
  const address = addressOf(pointer)
  if (style.notation === 'source') {
    return enclosed(`(${pointer.type.name})(`, address === 0n ? 'nil' : hexLayout(address, style), ')')
  }
  if (style.verb === 'v') return address === 0n ? aligned('<nil>', style) : hexLayout(address, style)
  return 'bdoxX'.includes(style.verb) ? scalarText(address, style) : undefined
}

function addressOf(value: TypedValue): bigint {
  return isNilValue(value) ? 0n : fakeAddress
}

/** Prints an integer with `0x`. Unlike with `%x`, the flag `#` removes that prefix. */
function hexLayout(integer: Value, style: Style): Layout {
  return layoutOf(integer, { ...style, verb: 'x', isAlternate: !style.isAlternate })
}
