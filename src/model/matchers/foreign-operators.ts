// Recognises the operators of programming languages in a matcher. `team==db` is valid, but its value is `=db`.

import type { Matcher, MatchType } from './matcher.ts'
import { matcherForValues } from './matcher-sets.ts'
import { readTypedMatchers } from './typed-matchers.ts'

/** Captures the signs after a label name. The first alternative skips quoted text. */
const operator = /"(?:[^"\\]|\\.)*"|(?<=(?:^|[\s{,&|])[\p{L}\p{N}_.:/-]+ ?)([=!~](?: ?[=!~])*|<>)/gu

/** Any `!` negates, and any `~` makes a pattern, wherever they stand. So `=~!` means `!~`. */
function operatorFor(signs: string): MatchType {
  const isNegative = /!|<>/.test(signs)
  if (signs.includes('~')) return isNegative ? '!~' : '=~'
  return isNegative ? '!=' : '='
}

/** Captures an "or" outside quotes. */
const disjunction = /"(?:[^"\\]|\\.)*"|(\|\||\sor\s)/gi

/**
 * Returns the matchers that were probably meant: `team="db"` for `team==db`, and `team=~"db|web"` for
 * `team=db || team=web` or `team=db or web`. Returns undefined if the text has no such operator.
 */
export function withoutForeignOperators(source: string): readonly Matcher[] | undefined {
  const text = source.replace(operator, (found, signs) => (signs ? operatorFor(signs) : found))
  const [first = '', ...others] = text.replace(disjunction, (found, or) => (or ? '\0' : found)).split('\0')
  try {
    const matchers = readTypedMatchers(first)
    if (others.length === 0) return text === source ? undefined : matchers
    const name = matchers[0]?.name ?? ''
    const all = [matchers, ...others.map((each) => readTypedMatchers(/[=~]/.test(each) ? each : `${name}=${each}`))]
    const isList = all.every(([one, more]) => one?.name === name && one.type === '=' && more === undefined)
    return isList ? [matcherForValues('=', name, new Set(all.flat().map(({ value }) => value)))] : undefined
  } catch {
    return undefined
  }
}
