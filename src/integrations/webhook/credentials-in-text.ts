// Finds credentials in a template that spells out JSON, YAML, XML or a form. No parser of these formats can be used,
// because the text is only valid once it is rendered.

import { unescape as percentDecoded } from 'node:querystring'
import { isCredentialName, pairFields, pairNames } from './credential-names.ts'

/** The value of a field in a text. */
export interface TextField {
  readonly name: string
  /** If the field is the value of a pair: the name that the pair gives it. */
  readonly pairName?: string | undefined
  /** The offset of the value, after its opening quote. */
  readonly start: number
  /** The value as it is written. */
  readonly written: string
  /** The value without the escapes of its format. */
  readonly value: string
}

/** Replaces the characters of an action that prints something. */
const output = '\ue000'

/** Replaces the characters of an action such as `{{ end }}`, which ends a value without quotes. */
const control = '\ue001'

const quoted = String.raw`"(?<json>(?:[^"\\]|\\.)*)"|\\"(?<escaped>.*?)\\"|'(?<plain>[^']*)'`

/** What a value looks like, by the last character of the separator between it and its name. */
const valuePatterns: Readonly<Record<string, RegExp>> = {
  // A single word only, because "Key: restart the pod" is a sentence.
  ':': new RegExp(
    String.raw`${quoted}|(?<plain>[^\s"',[\]{}\\${control}]+)(?=[ \t]*(?:[,}\r\n${control}]|\\n|$))`,
    'dsy',
  ),
  '=': new RegExp(String.raw`${quoted}|(?<form>[^\s"'&<>\\${control}]+)`, 'dsy'),
  '>': /(?<plain>[^<>]+)(?=<\/)/dy,
}

/** The field of a pair that has its name, such as `"name": "token"`. */
const naming = new RegExp(String.raw`(?:${pairNames})(?:\\?["'])?\s*[:=>]\s*(?:\\?["'])?(\w[\w.-]{0,99})`, 'gi')

const actions = /\{\{.*?(?:\}\}|$)/gs
const controlAction = /^\{\{-?\s*(?:if|else|end|range|with)\b/

/**
 * Returns the literal texts of a template: those between its actions, and the strings that an action may print.
 * `{{ .Labels.id }}` has none.
 */
export function literalsOf(template: string): readonly string[] {
  const printing = template.match(actions)?.filter((action) => !controlAction.test(action)) ?? []
  // The string after `template`, or after `index` and a map, is a name.
  const strings = printing.flatMap((action) => [
    ...action.matchAll(/(template\s+|index\s+\S+\s+)?(?:"((?:[^"\\]|\\.)*)"|`([^`]*)`)/g),
  ])
  const printed = strings.flatMap(([, before, inQuotes, raw = '']) => (before ? [] : (inQuotes ?? raw)))
  return [...template.split(actions), ...printed].filter((text) => text.trim() !== '')
}

/** Returns the credentials that have literal text, in the order of the text. */
export function credentialsInText(template: string): readonly TextField[] {
  // Actions may contain quotes. Their replacements have the same length, so that offsets stay valid.
  const text = template.replace(actions, (action) =>
    (controlAction.test(action) ? control : output).repeat(action.length),
  )
  const names = /(?<![\w.%-])(\w[\w.%[\]-]{0,99})(?:\\?["']\s*:\s*|:[ \t]+|=|>)/g
  const fields: TextField[] = []
  for (let match = names.exec(text); match !== null; match = names.exec(text)) {
    const [whole, writtenName = ''] = match
    const name = percentDecoded(writtenName)
    const isPaired = pairFields.value.test(name) && !isCredentialName(name)
    const pairName = isPaired ? pairNameAround(text, match.index) : undefined
    if (!isCredentialName(pairName ?? name)) continue
    const { found, end } = readValue(text, { name, separator: whole.trimEnd().slice(-1), start: names.lastIndex })
    for (const field of found) {
      const written = template.slice(field.start, field.start + field.written.length)
      const value = written === field.written ? field.value : written
      if (literalsOf(written).length > 0) fields.push({ ...field, pairName, written, value })
    }
    names.lastIndex = end
  }
  return fields
}

/** Returns the name in the pair whose `value` is at an offset. The pair is an object, an element or a list's item. */
function pairNameAround(text: string, offset: number): string | undefined {
  const edge = /[{}]|<(?=\w{1,20}\s)|\/>|\n[ \t]{0,40}- /
  const before =
    text
      .slice(Math.max(0, offset - 200), offset)
      .split(edge)
      .at(-1) ?? ''
  const [after = ''] = text.slice(offset, offset + 2000).split(edge, 1)
  return ([...before.matchAll(naming)].at(-1) ?? after.matchAll(naming).next().value)?.[1]
}

interface Reading {
  readonly found: readonly TextField[]
  /** Where the search for names continues. */
  readonly end: number
}

function readValue(
  text: string,
  { name, separator, start }: { readonly name: string; readonly separator: string; readonly start: number },
): Reading {
  if (separator === ':' && /[[{]/.test(text.charAt(start))) return readCollection(text, name, start)
  const pattern = valuePatterns[separator] as RegExp // `names` matches no other separator.
  pattern.lastIndex = start
  const match = pattern.exec(text)
  if (match === null || /^(?:true|false|null)$/.test(match[0])) return { found: [], end: start }
  return { found: [fieldOf(name, match)], end: pattern.lastIndex }
}

/** Reads all strings and numbers of a list or an object. Each gets the name of the nearest key. */
function readCollection(text: string, outerName: string, start: number): Reading {
  const tokens = new RegExp(String.raw`[[\]{}]|(?:${quoted}|(?<plain>[\w.+/=-]+))(?<colon>\s*:)?`, 'dgs')
  const found: TextField[] = []
  let name = outerName
  let depth = 0
  tokens.lastIndex = start
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    if (/^[[{]/.test(match[0])) depth++
    else if (/^[\]}]/.test(match[0])) depth--
    else if (match.groups?.colon !== undefined) name = fieldOf(name, match).value
    else if (!/^(?:true|false|null)$/.test(match[0])) found.push(fieldOf(name, match))
    if (depth === 0) return { found, end: tokens.lastIndex }
  }
  return { found, end: text.length }
}

function fieldOf(name: string, { groups = {}, indices }: RegExpExecArray): TextField {
  const [format = '', written = ''] = Object.entries(groups).find(([, text]) => text !== undefined) ?? []
  const start = indices?.groups?.[format]?.[0] ?? 0
  if (format === 'form') return { name, start, written, value: percentDecoded(written.replaceAll('+', ' ')) }
  return { name, start, written, value: format === 'plain' ? written : jsonDecoded(written) }
}

function jsonDecoded(written: string): string {
  try {
    return JSON.parse(`"${written}"`)
  } catch {
    return written
  }
}
