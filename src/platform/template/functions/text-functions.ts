// Alertmanager's template functions for strings and lists, and toJson.

import { sprint } from '../../../formats/go/format/printf.ts'
import { stringSlice, typeName, unwrapped } from '../../../formats/go/value/inspect-value.ts'
import {
  anyMapType,
  anysType,
  anyType,
  type GoFunction,
  GoMap,
  type GoType,
  namedType,
  Scalar,
  Slice,
  stringType,
  type Value,
} from '../../../formats/go/value/value.ts'
import { decodeBase64, encodeBase64 } from './base64.ts'
import { jsonText } from './json-text.ts'
import { title, toLower, toUpper } from './letter-case.ts'

/** The type of the texts that safeHtml returns. As in Go's html/template, they are not escaped in HTML. */
export const htmlType: GoType = namedType('template.HTML', stringType)
/**
 * The type of the texts that safeUrl returns. As in Go's html/template, HTML may contain them as URLs even if their
 * scheme is unsafe.
 */
export const urlType: GoType = namedType('template.URL', stringType)

export const textFunctions: Readonly<Record<string, GoFunction>> = {
  toUpper: ofText(toUpper),
  toLower: ofText(toLower),
  title: ofText(title),
  trimSpace: ofText(trimSpace),
  join: { parameters: [stringType, anyType], call: ([separator, list]) => join(separator as string, unwrapped(list)) },
  safeHtml: ofText((text) => new Scalar(htmlType, text)),
  safeUrl: ofText((text) => new Scalar(urlType, text)),
  stringSlice: {
    parameters: [stringType],
    isVariadic: true,
    call: (texts) => stringSlice(texts as readonly string[]),
  },
  base64encode: ofText(encodeBase64),
  base64decode: ofText(decodeBase64),
  routeLabels: { parameters: [stringType], call: ([name], context) => context.routeLabel(name as string) },
  toJson: { parameters: [anyType], call: ([value], context) => jsonText(value, (work) => context.spend(work)) },
  list: { parameters: [anyType], isVariadic: true, call: (items) => new Slice(anysType, items) },
  append: {
    parameters: [anysType, anyType],
    isVariadic: true,
    call: ([list, ...items]) => appended(list as Slice, items),
  },
  dict: { parameters: [anyType], isVariadic: true, call: (pairs) => dict(pairs) },
}

function ofText(call: (text: string) => Value): GoFunction {
  return { parameters: [stringType], call: ([text]) => call(text as string) }
}

const space = '[\\t\\n\\v\\f\\r \\u0085\\u00a0\\u1680\\u2000-\\u200a\\u2028\\u2029\\u202f\\u205f\\u3000]'
// Without the lookbehind, the search would start again at each character of a long run of spaces within the text.
const outerSpace = new RegExp(`^${space}+|(?<!${space})${space}+$`, 'g')

/** Removes white space at both ends. Go's definition of white space differs from that of JavaScript's trim. */
function trimSpace(text: string): string {
  return text.replace(outerSpace, '')
}

function join(separator: string, list: Value): string {
  if (list === undefined) return ''
  if (!(list instanceof Slice)) throw new Error(`join expects a slice or array, got ${typeName(list)}`)
  return list.items.map((item) => (typeof item === 'string' ? item : sprint([unwrapped(item)]))).join(separator)
}

function appended(list: Slice, items: readonly Value[]): Slice {
  // As in Go, appending nothing to a nil list returns nil.
  return items.length === 0 ? list : new Slice(anysType, [...list.items, ...items])
}

function dict(pairs: readonly Value[]): GoMap {
  if (pairs.length % 2 !== 0) throw new Error('dict requires an even number of arguments')
  const entries = new Map<string, Value>()
  for (let i = 0; i < pairs.length; i += 2) {
    const key = pairs[i]
    if (typeof key !== 'string') throw new Error('dict keys must be strings')
    entries.set(key, pairs[i + 1])
  }
  return new GoMap(anyMapType, entries)
}
