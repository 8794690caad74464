// Escapes values in HTML itself: in text, and in the names and values of attributes.

import type { Value } from '../../../../formats/go/value/value.ts'
import { toLower } from '../../functions/letter-case.ts'
import { htmlType } from '../../functions/text-functions.ts'
import { attributeContent } from '../attribute-content.ts'
import { stripTags } from '../scan-html.ts'
import { hexCode, isTrustedAs, rejected, textToEscape } from './escaper.ts'

const special = /[\0"&'+<>]/g
/** Without quotes, more characters can end a value. Unicode's noncharacters and specials are escaped too. */
const specialWithoutQuotes = /["&'+<>\t-\r =`\ufdd0-\ufdef\ufff0-\uffff]/g
const namedReferences: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '\0': '\ufffd' }

/** Between elements, where trusted HTML is written as it is. */
export function inElement(value: Value): string {
  return isTrustedAs(htmlType, value) ? textToEscape(value) : withReferences(textToEscape(value), special, value)
}

/** In <title> and <textarea>, which cannot contain elements. */
export function inTextOnly(value: Value): string {
  return withReferences(textToEscape(value), special, value)
}

/** In `title="…"`. */
export function inQuotes(value: Value): string {
  return withReferences(withoutTags(value), special, value)
}

/** In `title=…`. An empty value is rejected, because the next attribute would take its place. */
export function withoutQuotes(value: Value): string {
  if (textToEscape(value) === '') return rejected
  return withReferences(withoutTags(value).toWellFormed().replaceAll('\0', '\ufffd'), specialWithoutQuotes, value)
}

/** As the name of an attribute. The scanner does not see it, so it must be a name whose value is plain text. */
export function asName(value: Value): string {
  const name = toLower(textToEscape(value))
  return /^[a-z\d]+$/.test(name) && attributeContent(name) === 'plain' ? name : rejected
}

function withoutTags(value: Value): string {
  return isTrustedAs(htmlType, value) ? stripTags(textToEscape(value)) : textToEscape(value)
}

/** If the text comes from trusted HTML, its references are kept: `&amp;` does not become `&amp;amp;`. */
function withReferences(text: string, characters: RegExp, origin: Value): string {
  // Most labels have nothing to escape, and testing is faster than replacing. Both leave lastIndex at 0 in the end.
  if (!characters.test(text)) return text
  return text.replace(characters, (character) => {
    if (character === '&' && isTrustedAs(htmlType, origin)) return character
    return (
      namedReferences[character] ?? (character > '~' ? `&#x${hexCode(character)};` : `&#${character.charCodeAt(0)};`)
    )
  })
}
