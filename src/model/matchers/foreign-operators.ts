// Recognises the operators of programming languages in a matcher. `team==db` is valid, but its value is `=db`.

import type { Matcher, MatchType } from './matcher.ts'
import { matcherForValues } from './matcher-sets.ts'
import { readTypedMatchers } from './typed-matchers.ts'

const meanings: Readonly<Record<string, MatchType>> = {
  '==': '=',
  '===': '=',
  '!==': '!=',
  '=!': '!=',
  '<>': '!=',
  '~=': '=~',
  '==~': '=~',
  '!=~': '!~',
  '=!~': '!~',
  '~!': '!~',
}

/** Captures the signs after a label name. The first alternative skips quoted text. */
const operator = /"(?:[^"\\]|\\.)*"|(?<=(?:^|[\s{,&|])\w+ ?)([=!~<>]+)/g

/**
 * Returns the matchers that were probably meant: `team="db"` for `team==db`, and `team=~"db|web"` for
 * `team=db || team=web`. Returns undefined if the text has no such operator.
 */
export function withoutForeignOperators(source: string): readonly Matcher[] | undefined {
  const text = source.replace(operator, (found, signs = '') => meanings[signs] ?? found)
  const alternatives = text.split(/\|\||\sor\s/i)
  try {
    const [first, ...others] = alternatives.map(readTypedMatchers)
    const all = [first ?? [], ...others].flat()
    const name = all[0]?.name ?? ''
    if (others.length > 0 && all.length === alternatives.length && all.every((each) => isValueOf(name, each)))
      return [matcherForValues('=', name, new Set(all.map(({ value }) => value)))]
    return text === source || others.length > 0 ? undefined : first
  } catch {
    return undefined
  }
}

function isValueOf(label: string, { name, type }: Matcher): boolean {
  return name === label && type === '='
}
