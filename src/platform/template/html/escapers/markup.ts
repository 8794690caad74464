// Escapes values in HTML itself: in text, titles, attribute names and attribute values. This file follows Go's
// html/template (html.go).

import { attributeContent } from '../context/attribute-content.ts'
import { type Content, unsafePlaceholder } from './content.ts'
import { stripTags } from './strip-tags.ts'

const references: Readonly<Record<string, string>> = {
  '\0': '\ufffd',
  '"': '&#34;',
  '&': '&amp;',
  "'": '&#39;',
  '+': '&#43;',
  '<': '&lt;',
  '>': '&gt;',
}

/** Escapes a text between tags. */
export function escapeText({ text, type }: Content): string {
  return type === 'html' ? text : escapeMarkup(text)
}

/** Escapes the value of a quoted attribute. Removes the tags of trusted HTML. */
export function escapeAttribute({ text, type }: Content): string {
  return type === 'html' ? keepReferences(stripTags(text)) : escapeMarkup(text)
}

/** Escapes the text of a <title> or <textarea>. There, browsers decode character references but ignore tags. */
export function escapeRcdata({ text, type }: Content): string {
  return type === 'html' ? keepReferences(text) : escapeMarkup(text)
}

/** Escapes the value of an unquoted attribute. */
export function escapeUnquoted({ text, type }: Content): string {
  // If the value were empty, the browser would use the next attribute's name as the value.
  if (text === '') return unsafePlaceholder
  if (type === 'html')
    return stripTags(text).replace(/[\0\t-\r "'+<=>`\ufdd0-\ufdef\ufff0-\uffff\udc80-\udcff]/gu, unquoted)
  return text.replace(/[\0\t-\r "&'+<=>`\ufdd0-\ufdef\ufff0-\uffff\udc80-\udcff]/gu, unquoted)
}

/** Returns the name of a harmless attribute, or a trusted `name="value"`. Replaces all other texts by a placeholder. */
export function filterName({ text, type }: Content): string {
  if (type === 'htmlAttr') return text
  const name = text.replaceAll('\u0130', 'i').toLowerCase()
  return /^[a-z0-9]+$/.test(name) && attributeContent(name) === 'plain' ? name : unsafePlaceholder
}

/** Removes a value inside a comment. */
export function dropComment(): string {
  return ''
}

/**
 * Escapes one character of an unquoted attribute's value. Invalid UTF-8 and noncharacters such as U+FDD0 are escaped
 * too, because some browsers do not accept them there.
 */
function unquoted(character: string): string {
  const code = character.charCodeAt(0)
  if (code === 0 || (code >= 0xdc80 && code <= 0xdcff)) return '&#xfffd;'
  if (code >= 0xfdd0) return `&#x${code.toString(16)};`
  return references[character] ?? `&#${code};`
}

function escapeMarkup(text: string): string {
  // Most texts need no escaping, and a test is much faster than a replacement with a function.
  if (!/[\0"&'+<>]/.test(text)) return text
  return text.replace(/[\0"&'+<>]/g, (character) => references[character] as string)
}

function keepReferences(text: string): string {
  return text.replace(/[\0"'+<>]/g, (character) => references[character] as string)
}
