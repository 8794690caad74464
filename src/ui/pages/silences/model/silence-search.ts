// Decides which silences a search finds. People expire what they have found, so `db-4` must not bring up `db-40`. But a
// part of a word still finds everything that contains it. All functions are pure.

import type { WireAlert, WireSilence } from '../../../../api/v2/schema.ts'
import { type HostAddress, parseHostAddress } from '../../../../model/labels/host-address.ts'
import { withoutForeignOperators } from '../../../../model/matchers/foreign-operators.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { hostLabels } from '../../../silences/host-words.ts'
import { collectHosts, silencedAlerts } from './alert-index.ts'
import { isNegative, type SilenceTexts, spelledOut, typedForms } from './silence-texts.ts'

/** A silence with its parsed matchers. */
interface Searched {
  readonly silence: WireSilence
  readonly matchers: readonly Matcher[]
  readonly alternatives: readonly (readonly Matcher[])[]
  readonly receivers: readonly (readonly Matcher[])[]
  readonly texts: SilenceTexts
}

export interface SearchResult<Item> {
  /** The silences that every term means. */
  readonly meant: readonly Item[]
  /** Those that have a term only as a part of a text, although it is a whole value elsewhere. */
  readonly partial: readonly Item[]
}

/** @param alerts a silence is also found by the labels of the alerts that it suppresses */
export function searchSilences<Item extends Searched>(
  all: readonly Item[],
  search: string,
  alerts: readonly WireAlert[],
): SearchResult<Item> {
  const terms = searchTerms(search)
    .map(parseTerm)
    .filter(({ text }) => text !== '')
  const tests = terms.map((term) => ({ term, ...testsFor(term, all, alerts) }))
  const typed = terms.map(({ text }) => text)
  const found = tests.reduce((rest, { finds }) => rest.filter(finds), all)
  const { meant = [], partial = [] } = Object.groupBy(found, (item) =>
    tests.every(({ term, means }) => means(item) || isWordOfTypedName(term, item.texts, typed)) ? 'meant' : 'partial',
  )
  return { meant, partial }
}

/**
 * Splits a search into terms at spaces and commas, except within quotes. For example, `a="b c"` is one term. Braces
 * around it are left out. Phones type curly quotes.
 */
export function searchTerms(search: string): readonly string[] {
  return (
    search
      .replace(/[“”]/g, '"')
      .replace(/^\s*\{(.*)\}\s*$/, '$1')
      .match(/(?:"(?:[^"\\]|\\.)*"|[^\s,])+/g) ?? []
  )
}

/** A word, a phrase, or `name=value`. */
interface Term {
  /** In lower case, and without the quotes of a phrase. */
  readonly text: string
  readonly name: string | undefined
  /** As it was typed, for patterns. */
  readonly value: string
  readonly lowerValue: string
  readonly host: HostAddress | undefined
}

function parseTerm(typed: string): Term {
  const unquoted = (text: string): string =>
    /^"((?:[^"\\]|\\.)*)"?$/.exec(text)?.[1]?.replace(/\\(["\\])/g, '$1') ?? text
  // As in the filter bar, `team==db` and `team='db'` mean `team="db"`, and `team=!db` can only mean `team!="db"`.
  const matcher = /^[\w.]+[=!~]{2}/.test(typed) ? withoutForeignOperators(typed)?.[0] : undefined
  const text = unquoted(matcher?.toString() ?? typed.replace(/^([\w.]+[=!~]+)'(.*)'$/, '$1"$2"'))
  const [, name, quoted] = /^([^=!~"\s]+)=([^~].*)$/.exec(text) ?? []
  const value = quoted === undefined ? text : unquoted(quoted)
  const lowerValue = value.toLowerCase()
  return { text: text.toLowerCase(), name, value, lowerValue, host: parseHostAddress(lowerValue) }
}

type Test = (item: Searched) => boolean

function testsFor(
  term: Term,
  all: readonly Searched[],
  alerts: readonly WireAlert[],
): { readonly means: Test; readonly finds: Test } {
  const inAlerts = searchAlerts(term, alerts)
  const named = new Set(all.filter((item) => inAlerts.whole.has(item.silence.id) || hasWholeValue(item.texts, term)))
  const hasText = textTest(term)
  const contains: Test = (item) => inAlerts.partial.has(item.silence.id) || hasText(item)
  // A pattern does not make a term whole, because `db-.*` also matches the `db-` of someone who is still typing.
  const isNarrowed = named.size > 0 || isHostOfAlert(term, alerts)
  const isNamedOrCovered: Test = (item) =>
    named.has(item) || covers(item.matchers, term) || item.alternatives.some((set) => covers(set, term))
  const finds: Test = (item) => contains(item) || isNamedOrCovered(item)
  return { finds, means: isNarrowed ? isNamedOrCovered : finds }
}

/** `Dan Lee` means that creator, although `dan` alone is the whole name of another one. */
function isWordOfTypedName({ text }: Term, { creator, values }: SilenceTexts, typed: readonly string[]): boolean {
  return (
    typed.length > 1 &&
    [creator, ...values.map(([, value]) => value)].some((name) => {
      const words = name.split(/[\s,]+/)
      const others = words.filter((word) => word !== text)
      return (
        others.length < words.length &&
        others.some((word) => typed.some((each) => each !== text && word.startsWith(each)))
      )
    })
  )
}

/** Looks at `text` first, which is quick and rules out most silences. */
function hasWholeValue({ text, values, creator }: SilenceTexts, term: Term): boolean {
  return (
    text.includes(term.host?.name ?? term.lowerValue) &&
    (creator === term.text || values.some(([name, value]) => hasName(term, name) && isWhole(term, name, value)))
  )
}

/** Returns a test for whether a text of a silence contains the term, or an id begins with it. */
function textTest({ text: wanted }: Term): Test {
  const isNegation = /![=~]/.test(wanted)
  // `job="no` is in no single name or value. `typedForms` finds it but is slow, so `job` and `no` must occur first.
  const words = wanted.split(/[=~"\\]/)
  return ({ texts: { text, negatives, ids }, matchers, alternatives, receivers }) =>
    text.includes(wanted) ||
    (isNegation && negatives.includes(wanted)) ||
    ids.some((id) => id.startsWith(wanted)) ||
    (words.length > 1 &&
      words.every((word) => text.includes(word)) &&
      matchers
        .concat(...alternatives, ...receivers)
        .some((each) => !isNegative(each) && typedForms(each).includes(wanted)))
}

/** Returns the ids of the silences whose alerts have the term. */
function searchAlerts(term: Term, alerts: readonly WireAlert[]) {
  const whole = new Set<string>()
  const partial = new Set<string>()
  for (const { labels, status } of silencedAlerts(alerts))
    for (const name in labels) {
      if (!hasName(term, name)) continue
      const value = (labels[name] ?? '').toLowerCase()
      if (isWhole(term, name, value)) for (const id of status.silencedBy) whole.add(id)
      else if (term.name === undefined && value.includes(term.text)) for (const id of status.silencedBy) partial.add(id)
    }
  return { whole, partial }
}

function isHostOfAlert(term: Term, alerts: readonly WireAlert[]): boolean {
  return [...collectHosts(alerts)].some(
    ([label, hosts]) => hasName(term, label) && hosts.some((host) => isWhole(term, label, host)),
  )
}

function hasName({ name }: Term, label: string): boolean {
  return name === undefined || (name.length === label.length && name.toLowerCase() === label.toLowerCase())
}

/**
 * Whether the term is a label's value, or the host in it. A domain or a port counts only if both have one. But only the
 * value of a host's label may lack the term's domain, because `ann.lee` does not mean `owner=ann`.
 * @param value in lower case
 */
function isWhole({ lowerValue, host }: Term, label: string, value: string): boolean {
  if (value === lowerValue) return true
  // Parsing is slow, and these tests rule out most values. The quickest comes first.
  if (host === undefined || !value.includes(host.name) || !hasWordEndingWith(value, host.name)) return false
  // The host may be in a URL, or be followed by a pattern for its domain or port.
  const address = value.replace(/^\^|^\w+:\/\/(?:[^@/]*@)?/, '').replace(/(?:[/$(]|:\D|\.\.[*+]|\[[.:]+\]).*/s, '')
  const other = parseHostAddress(address)
  if (host.domain !== '' && other?.domain === '' && !hostLabels.includes(label)) return false
  const fits = (part: 'domain' | 'port'): boolean => !host[part] || !other?.[part] || host[part] === other[part]
  return other?.name === host.name && fits('domain') && fits('port')
}

/** For example, `db-4:9100` has a word that ends with `db-4`, and `db-40` has none. */
function hasWordEndingWith(value: string, end: string): boolean {
  for (let at = value.indexOf(end); at >= 0; at = value.indexOf(end, at + 1))
    if (!/[\w-]/.test(value.charAt(at + end.length))) return true
  return false
}

/** Whether a pattern in a set of matchers matches the term, and no other matcher excludes it. */
function covers(set: readonly Matcher[], { name, value }: Term): boolean {
  return set.some(
    (matcher) =>
      matcher.type === '=~' &&
      (name ?? matcher.name) === matcher.name &&
      matcher.matches(value) &&
      // A pattern that matches any value would be found by every search.
      (name !== undefined || !matcher.matches('\u{1f6a8}')) &&
      !set.some((other) => other.name === matcher.name && isNegative(other) && excludes(other, value)),
  )
}

function excludes(matcher: Matcher, value: string): boolean {
  const term = parseTerm(value)
  return !matcher.matches(value) || spelledOut(matcher).some((each) => isWhole(term, matcher.name, each.toLowerCase()))
}
