// Query parameters that hold matchers or regular expressions.

import { Matcher } from '../../model/matchers/matcher.ts'
import { parseMatcher } from '../../model/matchers/matcher-parser.ts'
import { isLargeRegexp } from '../../model/matchers/regexp.ts'
import { RegexpSyntaxError } from '../../model/matchers/regexp-error.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import type { ApiDeps } from '../api-deps.ts'
import type { Query } from '../query.ts'
import { errorResponse, type Parsed } from '../response/api-response.ts'
import * as w from '../wire.ts'
import type { MatcherTexts } from './parse-matcher-texts.ts'

export type ParserDeps = Pick<ApiDeps, 'options' | 'parseMatcherTexts'>

/** Each costs time for every alert. */
const maxFilters = 10_000

/** The parameters by which lists of alerts are filtered. */
export const alertParameters = {
  filter: w.repeated(w.text, 'A matcher such as `team=~"web|shop"`. Alerts must match all of them.'),
  receiver: w.optional(w.text, 'A regular expression (RE2, anchored) for the names of receivers.'),
  receiver_matchers: w.repeated(w.text, 'A matcher for the labels of receivers. Every receiver has the label `name`.'),
  active: w.flag('Whether to list alerts that are neither silenced nor inhibited.'),
  silenced: w.flag('Whether to list silenced alerts.'),
  inhibited: w.flag('Whether to list inhibited alerts.'),
}

/** Parses the `filter` parameters. Each of them contains one matcher. */
export function parseFilter(query: Query, deps: ParserDeps): Promise<Parsed<readonly Matcher[]>> {
  return parseTexts({ texts: query.all('filter'), mode: deps.options.matcherMode }, deps)
}

/** Parses the `receiver_matchers` parameters. Each of them contains one matcher for the labels of receivers. */
export function parseReceiverMatchers(query: Query, deps: ParserDeps): Promise<Parsed<readonly Matcher[]>> {
  const texts = query.all('receiver_matchers')
  return parseTexts({ texts, mode: deps.options.matcherMode }, deps, 'failed to parse receiver_matchers param: ')
}

/** Parses the `receiver` parameter, a regular expression for the label `name` of receivers. */
export async function parseReceiver(query: Query, deps: ParserDeps): Promise<Parsed<Matcher | undefined>> {
  const text = query.lastGoString('receiver')
  const messagePrefix = 'failed to parse receiver param: '
  if (text !== undefined && isLargeRegexp([text]) && text.isWellFormed()) {
    const texts = [Matcher.lazy('=~', 'name', text).toString()]
    const parsed = await parseTexts({ texts, mode: 'classic-mode' }, deps, messagePrefix)
    return parsed.ok ? { ok: true, value: parsed.value[0] } : parsed
  }
  return parseParameter(() => (text === undefined ? undefined : parseName(text)), messagePrefix)
}

/** Parses matchers. Large regular expressions take long to parse, so a worker thread parses them. */
async function parseTexts(
  input: MatcherTexts,
  { parseMatcherTexts }: ParserDeps,
  messagePrefix = '',
): Promise<Parsed<readonly Matcher[]>> {
  const { texts, mode } = input
  if (texts.length > maxFilters) {
    const message = `a query can have at most ${maxFilters} matchers: list the values of a label in one regular expression`
    return { ok: false, response: errorResponse(400, messagePrefix + message) }
  }
  if (!isLargeRegexp(texts)) return parseParameter(() => texts.map((text) => parseMatcher(text, mode)), messagePrefix)
  const result = await parseMatcherTexts(input)
  if ('error' in result) return { ok: false, response: errorResponse(400, messagePrefix + result.error) }
  return { ok: true, value: result.matchers.map(({ type, name, value }) => Matcher.lazy(type, name, value)) }
}

/**
 * @param text a Go string
 * @throws RegexpSyntaxError
 */
function parseName(text: string): Matcher {
  const pattern = text.toWellFormed()
  if (pattern === text) return new Matcher('=~', 'name', text)
  const invalid = [...text].findIndex((character) => !character.isWellFormed())
  throw new RegexpSyntaxError('invalid UTF-8', `${[...pattern].slice(invalid).join('')})$`)
}

/** @param parse throws an Error that says what is wrong with the parameter */
function parseParameter<T>(parse: () => T, messagePrefix = ''): Parsed<T> {
  try {
    return { ok: true, value: parse() }
  } catch (error) {
    if (!(error instanceof Error)) throw error
    return { ok: false, response: errorResponse(400, messagePrefix + reportIfBug(error, 'matchers')) }
  }
}
