// Decides which silences a search finds. People expire what they have found, so `db-4` must not bring up `db-40`. But a
// part of a word still finds everything that contains it. All functions are pure.

import type { WireAlert, WireSilence } from '../../../../api/v2/schema.ts'
import { type HostAddress, parseHostAddress } from '../../../../model/labels/host-address.ts'
import { readHostList } from '../../../../model/matchers/host-list.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { cached } from '../../../cached.ts'
import { hostLabels } from '../../../silences/host-words.ts'
import { ownAnnotations, scheduleIdOf } from '../../../silences/wire-silence.ts'

/** A silence with its parsed matchers. */
interface Searched {
  readonly silence: WireSilence
  readonly matchers: readonly Matcher[]
  readonly alternatives: readonly (readonly Matcher[])[]
  readonly receivers: readonly (readonly Matcher[])[]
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
  let meant = all
  let found = all
  for (const term of searchTerms(search).map(parseTerm)) {
    if (term.text === '') continue
    const { means, contains } = testsFor(term, all, alerts)
    meant = meant.filter(means)
    found = found.filter((item) => means(item) || contains(item))
  }
  const listed = new Set(meant)
  return { meant, partial: found.filter((item) => !listed.has(item)) }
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
  const text = unquoted(typed)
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
): { readonly means: Test; readonly contains: Test } {
  const inAlerts = searchAlerts(term, alerts)
  const named = new Set(
    all.filter(
      (item) =>
        inAlerts.whole.has(item.silence.id) ||
        textsOf(item).values.some(([name, value]) => hasName(term, name) && isWhole(term, value)),
    ),
  )
  const contains: Test = (item) => {
    const { text, negatives, ids } = textsOf(item)
    return (
      text.includes(term.text) ||
      (/![=~]/.test(term.text) && negatives.includes(term.text)) ||
      ids.some((id) => id.startsWith(term.text)) ||
      inAlerts.partial.has(item.silence.id)
    )
  }
  // A pattern does not make a term whole, because `db-.*` also matches the `db-` of someone who is still typing.
  const isNarrowed = named.size > 0 || inAlerts.isHost
  return {
    contains,
    means: (item) =>
      named.has(item) ||
      (!isNarrowed && contains(item)) ||
      [item.matchers, ...item.alternatives].some((set) => covers(set, term)),
  }
}

/** Returns the ids of the silences whose alerts have the term, and whether it is the host of any alert. */
function searchAlerts(term: Term, alerts: readonly WireAlert[]) {
  const whole = new Set<string>()
  const partial = new Set<string>()
  const kindOf = cached((value: string) => {
    const lower = value.toLowerCase()
    if (isWhole(term, lower)) return whole
    return term.name === undefined && lower.includes(term.text) && partial
  })
  for (const { labels, status } of alerts)
    for (const name of status.silencedBy.length > 0 ? Object.keys(labels) : []) {
      const ids = hasName(term, name) && kindOf(labels[name] ?? '')
      if (ids) for (const id of status.silencedBy) ids.add(id)
    }
  // Without the cache, which costs more than it saves if most values differ, as hosts do.
  const isHost = hostLabels
    .filter((name) => hasName(term, name))
    .some((name) =>
      alerts.some(({ labels }) => labels[name] !== undefined && isWhole(term, labels[name].toLowerCase())),
    )
  return { whole, partial, isHost }
}

function hasName({ name }: Term, label: string): boolean {
  return name === undefined || name.toLowerCase() === label.toLowerCase()
}

/**
 * Whether the term is the value, or the host in it. A domain or a port counts only if both have one.
 * @param value in lower case
 */
function isWhole({ lowerValue, host }: Term, value: string): boolean {
  if (value === lowerValue) return true
  if (host === undefined || !value.includes(host.name)) return false
  // The host may be in a URL, or be followed by a pattern for its domain or port.
  const address = value.replace(/^\^|^\w+:\/\/(?:[^@/]*@)?/, '').replace(/(?:[/$(]|:\D|\.\.[*+]|\[[.:]+\]).*/s, '')
  const other = parseHostAddress(address)
  const fits = (part: 'domain' | 'port'): boolean => !host[part] || !other?.[part] || host[part] === other[part]
  return other?.name === host.name && fits('domain') && fits('port')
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
  return !matcher.matches(value) || spelledOut(matcher).some((each) => isWhole(term, each.toLowerCase()))
}

function isNegative({ type }: Matcher): boolean {
  return type.startsWith('!')
}

/** What the search looks at in a silence, in lower case. */
interface SilenceTexts {
  /** The values of matchers and annotations with their names, and the creator. */
  readonly values: readonly (readonly [name: string, value: string])[]
  /** Everything but the ids and the values of negative matchers. */
  readonly text: string
  readonly negatives: string
  /** Those of the silence and of its schedule. */
  readonly ids: readonly string[]
}

/** Computed at the first search, because most visits of the page have none. */
const knownTexts = new WeakMap<Searched, SilenceTexts>()

function textsOf(item: Searched): SilenceTexts {
  const known = knownTexts.get(item)
  if (known !== undefined) return known
  const { silence } = item
  const matchers = [item.matchers, ...item.alternatives, ...item.receivers].flat()
  const positive = matchers.filter((matcher) => !isNegative(matcher))
  const negative = matchers.filter(isNegative)
  const pairs = positive.flatMap((matcher) => valuesOf(matcher).map((value) => [matcher.name, value] as const))
  const annotations = ownAnnotations(silence)
  const joined = (parts: readonly unknown[]): string => parts.join('\n').toLowerCase()
  const texts: SilenceTexts = {
    values: [...pairs, ...annotations, ['', silence.createdBy]].map(([name = '', value = '']) => [
      name,
      value.toLowerCase(),
    ]),
    text: joined([
      ...positive,
      ...pairs.map(([name, value]) => `${name}=${value}\n${name}="${value}"`),
      ...negative.map(({ name }) => name),
      silence.createdBy,
      silence.comment,
      ...annotations.flat(),
    ]),
    negatives: joined(negative.flatMap((each) => [each, each.name + each.type + each.value])),
    ids: [silence.id, scheduleIdOf(silence) ?? ''].map((id) => id.toLowerCase()),
  }
  knownTexts.set(item, texts)
  return texts
}

function valuesOf(matcher: Matcher): readonly string[] {
  const hosts = readHostList(matcher)?.map(({ name, domain }) => name + domain)
  return hosts ?? spelledOut(matcher)
}

/** A pattern with more combinations of its alternatives is not spelled out further. */
const maxSpellings = 100

/** Returns each alternative of a pattern such as `db-(2|4)\.example\.org`, without its escapes. */
function spelledOut({ type, value }: Matcher): readonly string[] {
  const texts = [value]
  for (const text of type.endsWith('~') ? texts : []) {
    const [, before = '', list = text, after = ''] = /^([^(]*)\((?:\?:)?([^()]*)\)(.*)$/s.exec(text) ?? []
    if (texts.length < maxSpellings && text !== list.split('|')[0])
      texts.push(...list.split('|').map((each) => before + each + after))
  }
  return texts.map((text) => text.replaceAll('\\', ''))
}
