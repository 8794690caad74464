// Follows a piece of HTML by the rules in scan-rules.ts. It also removes comments, and escapes a stray `<`.

import { decodeCharacterReferences } from './character-reference.ts'
import { type Rule, scanRules } from './scan-rules.ts'
import { inText, type Mode, type ScanState } from './scan-state.ts'
import { isScriptType } from './script-type.ts'

/** HTML in which a value could not be escaped reliably. */
export class HtmlMistake extends Error {
  /** The position in the scanned text. */
  readonly index: number

  constructor(message: string, index: number) {
    super(message)
    this.index = index
  }
}

/** A part of the text, what is written for it, and the state after it. */
interface Segment {
  readonly source: string
  readonly output: string
  readonly state: ScanState
}

/** The rules of each mode, and a pattern that has a group for each of them. */
const searches: ReadonlyMap<Mode, { readonly rules: readonly Rule[]; readonly pattern: RegExp }> = new Map(
  [...new Set(scanRules.flatMap(([modes]) => modes))].map((mode) => {
    const rules = scanRules.filter(([modes]) => modes === mode || (Array.isArray(modes) && modes.includes(mode)))
    return [mode, { rules, pattern: new RegExp(rules.map(([, { source }]) => `(${source})`).join('|'), 'gis') }]
  }),
)

/** The result of a scan. */
export interface Scan extends Omit<Segment, 'source'> {
  /** Where the last tag or comment begins, if it does so in this text. */
  readonly lastOpening: number | undefined
}

/** Scans a text that begins in a state. Throws an HtmlMistake if it is malformed. */
export function scanHtml(text: string, start: ScanState): Scan {
  const parts: string[] = []
  let state = start
  let lastOpening: number | undefined
  for (let index = 0; index < text.length;) {
    const segment = state.quote === undefined ? applyRule(text, index, state) : attributeValue(text, index, state)
    if (state.mode === 'text' && segment.state.mode !== 'text') lastOpening = index
    parts.push(segment.output)
    state = segment.state
    index += segment.source.length
  }
  if (state.url !== 'empty') state = { ...state, carriedUrl: state.url }
  const output = parts.join('')
  // Most texts do not change, and then need no second copy.
  return { output: output === text ? text : output, state, lastOpening }
}

/** Returns the text of HTML, without tags, comments, scripts and styles. It ends at a malformed attribute name. */
export function stripTags(html: string): string {
  let text = ''
  let state = inText
  try {
    for (let index = 0; index < html.length;) {
      const segment = skimAt(html, index, state)
      const isFirstMarkup = text.length === index
      index += segment.source.length
      // `a <b` is rather a comparison than the start of a tag.
      if ((isText(state) && isText(segment.state)) || (isFirstMarkup && index === html.length)) text += segment.source
      state = segment.state
    }
  } catch (error) {
    if (!(error instanceof HtmlMistake)) throw error
  }
  return text
}

/** Returns the next segment, but only looks for the end of an attribute's value, a script or a style. */
function skimAt(text: string, index: number, state: ScanState): Segment {
  const { quote, mode, element } = state
  if (quote !== undefined) return unchanged(valueAt(text, index, quote) + quote, { ...inText, mode: 'tag', element })
  return applyRule(text, index, mode === 'js' || mode === 'css' ? { ...state, mode: 'text only' } : state)
}

function isText({ mode, element }: ScanState): boolean {
  return mode === 'text' || (mode === 'text only' && element !== 'script' && element !== 'style')
}

/** Returns what a rule matches at the index, or otherwise the text up to the next match. */
function applyRule(text: string, index: number, state: ScanState): Segment {
  const search = searches.get(state.mode)
  if (search === undefined) return unchanged(text.slice(index), state)
  const found = findFrom(search.pattern, text, index)
  if (found?.index !== index) return unchanged(text.slice(index, found?.index), state)
  const source = found[0]
  // Only the group of the matching rule has a text.
  const [, , effect, output = source] = search.rules[found.indexOf(source, 1) - 1] as Rule
  const result = typeof effect === 'function' ? effect(source, state) : effect
  const change = typeof result === 'string' ? { mode: result } : result
  if ('mistake' in change) throw new HtmlMistake(change.mistake, index)
  const next = { ...state, ...change }
  return { source, output: typeof output === 'string' ? output : output(source, next), state: next }
}

/** Like a browser, finds the end of a value before it looks at the URL, script or style inside. */
function attributeValue(text: string, index: number, state: ScanState): Segment {
  const { quote = '', mode, element } = state
  const value = valueAt(text, index, quote)
  const sign = quote === '' ? /["'`<=]/.exec(value) : null
  if (sign !== null) throw new HtmlMistake(`an attribute's value with ${sign[0]} must be in quotes`, index + sign.index)
  const isUnfinished = index + value.length === text.length
  if (isUnfinished) return unchanged(value, stateInValue(decodeCharacterReferences(value), state, text.length))
  const holdsData = mode === 'script type' && !isScriptType(value)
  return unchanged(value + quote, { ...inText, mode: 'tag', element: holdsData ? '' : element })
}

function valueAt(text: string, index: number, quote: string): string {
  const end = quote === '' ? (findFrom(/[ \t\n\f\r>]/g, text, index)?.index ?? -1) : text.indexOf(quote, index)
  return text.slice(index, end < 0 ? undefined : end)
}

/** @param end where a mistake is reported, since decoding has shifted the positions */
function stateInValue(decoded: string, start: ScanState, end: number): ScanState {
  let state = start
  try {
    for (let index = 0; index < decoded.length;) {
      const segment = applyRule(decoded, index, state)
      state = segment.state
      index += segment.source.length
    }
  } catch (error) {
    throw error instanceof HtmlMistake ? new HtmlMistake(error.message, end - 1) : error
  }
  return state
}

function unchanged(source: string, state: ScanState): Segment {
  return { source, output: source, state }
}

function findFrom(pattern: RegExp, text: string, index: number): RegExpExecArray | null {
  pattern.lastIndex = index
  return pattern.exec(text)
}
