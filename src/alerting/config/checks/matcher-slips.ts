// Finds matchers that are valid, but hardly what their author means.

import type { Matcher } from '../../../model/matchers/matcher.ts'
import { quoteRegexp, tryMatcher } from '../../../model/matchers/matcher-sets.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { CheckedConfig } from './config-check.ts'

/** Its findings are hints, because a label can have such a value. */
export function* checkMatcherSlips({ context }: CheckedConfig): Generator<Finding> {
  for (const { range, parsed, isMapping } of context.matchers) {
    const where = isMapping ? ' That syntax belongs in a list under matchers, source_matchers or target_matchers.' : ''
    for (const matcher of parsed) {
      const slip = findSlip(matcher)
      if (slip !== undefined) yield { range, message: slip.message, hint: slip.hint + where }
    }
  }
}

function findSlip(matcher: Matcher): Omit<Finding, 'range'> | undefined {
  const { type, name, value } = matcher
  if (/^[“„‘].*[”“’]$/.test(value)) {
    return {
      message: `in the matcher ${matcher}, the curly quotes are part of the value`,
      hint: `Write ${name}${type}${JSON.stringify(value.slice(1, -1))}, with straight quotes.`,
    }
  }
  if (/^[“„‘]/.test(name)) {
    return {
      message: `in the matcher ${matcher}, a curly quote is part of the label name`,
      hint: 'Remove the curly quotes, or use straight ones.',
    }
  }
  if (/[<>]$/.test(name)) {
    return {
      message: `in the matcher ${matcher}, ${name.at(-1)} is part of the label name`,
      hint: 'Matchers cannot compare numbers. Use a pattern, such as code=~"5..".',
    }
  }
  if (type.endsWith('~')) return findShellWildcard(matcher)
  // `a || b` is no pattern, and has a warning of its own.
  if (!/[*|]/.test(value) || /\s\|\|/.test(value)) return undefined
  // In a shell, `*` alone stands for any text.
  const pattern = value.includes('.*') ? value : quoteRegexp(value).replaceAll('\\*', '.*').replaceAll('\\|', '|')
  const meant = tryMatcher(type === '=' ? '=~' : '!~', name, pattern)
  return (
    meant && {
      message: `the matcher ${matcher} treats its value as literal text`,
      hint: `For a pattern, write ${meant}.`,
    }
  )
}

/** Captures a `-` or `_` before `*`. The other alternatives skip quoted text, escapes and classes such as `[_*]`. */
const repeatedSeparator = /\\Q.*?(?:\\E|$)|\\[^-_]|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]|([-_])\*/gs

/** `shop-*` matches `shop` and `shop--`, but not `shop-prod`. */
function findShellWildcard(matcher: Matcher): Omit<Finding, 'range'> | undefined {
  const { type, name, value } = matcher
  const pattern = value.replace(repeatedSeparator, (text, separator?: string) => (separator ? `${separator}.*` : text))
  const meant = pattern === value ? undefined : tryMatcher(type, name, pattern)
  return (
    meant && {
      message: `in the matcher ${matcher}, * only repeats the character before it`,
      hint: `To match any text there, write ${meant}.`,
    }
  )
}
