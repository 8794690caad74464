// Chooses how a value is escaped, from the place in the document where it is printed.

import type { Mode, ScanState } from '../scan-state.ts'
import { asCssValue, inCssString } from './css.ts'
import type { Escaper } from './escaper.ts'
import { asExpression, inRegexp, inScriptString, inTemplateLiteral } from './js.ts'
import { asName, inElement, inQuotes, inTextOnly, withoutQuotes } from './markup.ts'
import { inPath, inQuery, inSrcset, withSafeScheme } from './url.ts'

type Escapers = readonly Escaper[]

const omitted: Escapers = [() => '']
const inUrl = { empty: [withSafeScheme, inPath], path: [inPath], query: [inQuery] }

/** No value may be printed in a mode that is missing here. */
const byMode: Partial<Record<Mode, Escapers | Record<ScanState['url'], Escapers>>> = {
  text: [inElement],
  'text only': [inTextOnly],
  comment: omitted,
  name: [asName],
  plain: [],
  'script type': [],
  meta: [],
  'meta url': [withSafeScheme],
  url: inUrl,
  srcset: [inSrcset],
  css: [asCssValue],
  'css url': inUrl,
  'css string': { empty: [withSafeScheme, inCssString], path: [inCssString], query: [inQuery] },
  'css /*': omitted,
  'css //': omitted,
  js: [asExpression],
  'js string': [inScriptString],
  'js template': [inTemplateLiteral],
  'js regexp': [inRegexp],
  'js /*': omitted,
  'js //': omitted,
}

/**
 * Returns the escapers in the order in which they run. Throws an Error if no value is safe in this state.
 * @param state a result of `stateOfValue`
 */
export function escapersFor({ mode, url, quote }: ScanState): Escapers {
  const entry = byMode[mode]
  if (entry === undefined) throw new Error("a value cannot be inside the [ ] of a script's regular expression")
  const escapers = 'path' in entry ? entry[url] : entry
  return quote === undefined ? escapers : [...escapers, quote === '' ? withoutQuotes : inQuotes]
}
