// Finds credentials in a template that spells out JSON, YAML, XML or a form. No parser of these formats can be used,
// because the text is only valid once it is rendered.

import { unescape as percentDecoded } from 'node:querystring'
import { isCredentialName } from './credential-names.ts'

/** The value of a field in a text. */
export interface TextField {
  readonly name: string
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

/** Returns the credentials that contain no action, in the order of the text. */
export function credentialsInText(template: string): readonly TextField[] {
  // Actions may contain quotes. Their replacements have the same length, so that offsets stay valid.
  const text = template.replace(/\{\{.*?(?:\}\}|$)/gs, (action) =>
    (/^\{\{-?\s*(?:if|else|end|range|with)\b/.test(action) ? control : output).repeat(action.length),
  )
  const names = /(?<![\w.%-])(\w[\w.%[\]-]{0,99})(?:\\?["']\s*:\s*|:[ \t]+|=|>)/g
  const fields: TextField[] = []
  for (let match = names.exec(text); match !== null; match = names.exec(text)) {
    const [whole, writtenName = ''] = match
    const name = percentDecoded(writtenName)
    if (!isCredentialName(name)) continue
    const { found, end } = readValue(text, { name, separator: whole.trimEnd().slice(-1), start: names.lastIndex })
    for (const field of found) if (isLiteral(field.written)) fields.push(field)
    names.lastIndex = end
  }
  return fields
}

function isLiteral(written: string): boolean {
  return written.trim() !== '' && !written.includes(output) && !written.includes(control)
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
