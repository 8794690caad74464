// Parses matchers in Alertmanager's classic syntax (pkg/labels/parse.go). Label names may contain only ASCII letters,
// digits, `_` and `:`. Quotes and braces are optional.

import { createMatcher, type Matcher, type MatchType } from './matcher.ts'
import { isSpace } from './matcher-characters.ts'
import { MatcherSyntaxError } from './matcher-error.ts'

const head = /^[\t\n\f\r ]*([a-zA-Z_:][a-zA-Z0-9_:]*)[\t\n\f\r ]*(=~|=|!=|!~)[\t\n\f\r ]*/

/** Parses matchers separated by commas. The opening brace, the closing brace and a trailing comma are each optional. */
export function parseClassicMatchers(text: string, create = createMatcher): readonly Matcher[] {
  const opened = text.startsWith('{') ? text.slice(1) : text
  return splitAtCommas(opened.endsWith('}') ? opened.slice(0, -1) : opened).map((one) =>
    parseClassicMatcher(one, create),
  )
}

/**
 * Parses one matcher: a name, an operator, and a value with or without double quotes. The value extends to the end of
 * the text, without trailing blanks.
 */
export function parseClassicMatcher(text: string, create = createMatcher): Matcher {
  const found = head.exec(text)
  if (found === null) throw new MatcherSyntaxError(`bad matcher format: ${text}`)
  const [matched, name, type] = found as unknown as [string, string, MatchType]
  const value = unescapeValue(trimEnd(text.slice(matched.length)))
  try {
    return create(type, name, value)
  } catch (error) {
    throw new MatcherSyntaxError((error as Error).message)
  }
}

/**
 * Splits a text at the commas outside of double quotes. Trims only the last part, and omits the last part if it is
 * blank.
 */
function splitAtCommas(text: string): string[] {
  // Escapes and quoted texts are masked, so that the remaining commas are the separators. As in Alertmanager, a
  // backslash reaches across commas: the quote in `\,"` is escaped.
  const masked = text.replace(/\\(,*)["\\]/g, '_$1_').replace(/"[^"]*"?/g, (quoted) => '_'.repeat(quoted.length))
  let start = 0
  const parts = masked.split(',').map(({ length }) => {
    const part = text.slice(start, start + length)
    start += length + 1
    return part
  })
  const last = trimSpace(parts.pop() ?? '')
  return last === '' ? parts : [...parts, last]
}

/**
 * Removes the double quotes around a value, and replaces the escape sequences `\n`, `\"` and `\\`. Any other backslash
 * is literal.
 */
function unescapeValue(raw: string): string {
  const opened = raw.startsWith('"')
  const text = opened ? raw.slice(1) : raw
  let closed = false
  let value = ''
  for (let i = 0; i < text.length; i++) {
    const character = text[i] as string
    const isLast = i === text.length - 1
    if (character === '\\' && !isLast) {
      const next = text[++i] as string
      if (next === 'n') value += '\n'
      else if (next === '"' || next === '\\') value += next
      else value += `\\${next}`
    } else if (character === '"') {
      if (!opened || !isLast) throw unescapedQuote(raw)
      closed = true
    } else {
      value += character
    }
  }
  if (opened && !closed) throw unescapedQuote(raw)
  return value
}

function unescapedQuote(raw: string): MatcherSyntaxError {
  return new MatcherSyntaxError(`matcher value contains unescaped double quote: ${raw}`)
}

/** Removes trailing blanks. A regular expression would take quadratic time for this. */
function trimEnd(text: string): string {
  let end = text.length
  while (end > 0 && '\t\n\f\r '.includes(text[end - 1] as string)) end--
  return text.slice(0, end)
}

function trimSpace(text: string): string {
  let start = 0
  let end = text.length
  while (start < end && isSpace(text[start] as string)) start++
  while (end > start && isSpace(text[end - 1] as string)) end--
  return text.slice(start, end)
}
