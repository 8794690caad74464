// Suggests matchers for a word without a label, which is often the name of a host. The functions are pure.

import { byImportance } from '../../../model/labels/distinguishing-labels.ts'
import { isSameHost, parseHostAddress } from '../../../model/labels/host-address.ts'
import { alertNameLabel } from '../../../model/labels/label-set.ts'
import { wildcardFor } from '../../../model/matchers/correct-matcher.ts'
import { Matcher } from '../../../model/matchers/matcher.ts'
import { matcherForValues, quoteRegexp, tryMatcher } from '../../../model/matchers/matcher-sets.ts'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'

const maxLabels = 4

/** Returns a matcher for each label that has the word as a value, or as a host. `db-1` does not find `db-12`. */
export function matchersForKnownWord(word: string, vocabulary: LabelVocabulary): readonly Matcher[] {
  return valuesByLabel(vocabulary, (value) => isSameHost(value, word)).map(([name, values]) =>
    hasAddresses(name, values) ? hostMatcher(name, values) : matcherForValues('=', name, new Set(values)),
  )
}

/** Returns matchers for a word that no alert has. A healthy `db-7` has the same labels as `db-1`. */
export function matchersForNewWord(word: string, vocabulary: LabelVocabulary): readonly Matcher[] {
  const shapeOf = (value: string): string => (parseHostAddress(value)?.name ?? value).replace(/\d+/g, '0')
  const shape = shapeOf(word)
  const similar = valuesByLabel(vocabulary, (value) => shapeOf(value) === shape)
  return similar.flatMap(([name, values]) => guessMatchers(name, word, values))
}

/** Returns what a typed word may mean, the most likely first. */
export function matchersForTypedWord(word: string, vocabulary: LabelVocabulary): readonly Matcher[] {
  const exact = valuesByLabel(vocabulary, (value) => value === word).map(([name]) => new Matcher('=', name, word))
  const known = matchersForKnownWord(word, vocabulary)
  const found = [...known, ...exact.filter((one) => !known.some((other) => other.equals(one)))]
  const usual = ['instance', alertNameLabel].flatMap((name) => guessMatchers(name, word, []))
  for (const guesses of [matchersForNewWord(word, vocabulary), usual])
    found.push(...guesses.filter(({ name }) => !found.some((each) => each.name === name)))
  return found
}

function guessMatchers(name: string, word: string, similar: readonly string[]): readonly Matcher[] {
  const literal = new Matcher('=', name, word)
  if (/[*|]/.test(word)) return [wildcardFor(literal, () => []) ?? tryMatcher('=~', name, word) ?? literal]
  const address = parseHostAddress(word)
  if (address === undefined || !hasAddresses(name, similar)) return [literal]
  if (address.port !== '') return [literal, hostMatcher(name, [word])]
  const lacksDomain = address.domain === '' && /^[\w-]+$/.test(word)
  return [lacksDomain ? new Matcher('=~', name, `${word}([.:].+)?`) : hostMatcher(name, [word])]
}

function valuesByLabel(
  vocabulary: LabelVocabulary,
  isWanted: (value: string) => boolean,
): readonly (readonly [name: string, values: readonly string[]])[] {
  return byImportance(vocabulary.names().map(({ text }) => text))
    .map((name) => [name, [...vocabulary.counts(name).keys()].filter(isWanted)] as const)
    .filter(([, values]) => values.length > 0)
    .slice(0, maxLabels)
}

/** A ping's `instance` has no port, but that of an exporter on the same host has one. */
function hasAddresses(name: string, values: readonly string[]): boolean {
  const addresses = values.map(parseHostAddress)
  return !addresses.includes(undefined) && (name === 'instance' || addresses.some((each) => each?.port || each?.domain))
}

/** Matches these hosts on any port, with their domain or without one. `db-1` in another domain is another host. */
function hostMatcher(label: string, values: readonly string[]): Matcher {
  const addresses = values.flatMap((value) => parseHostAddress(value) ?? [])
  const anyOf = (texts: readonly string[]): string => [...new Set(texts)].filter(Boolean).map(quoteRegexp).join('|')
  const [names, domains] = [anyOf(addresses.map(({ name }) => name)), anyOf(addresses.map(({ domain }) => domain))]
  return new Matcher(
    '=~',
    label,
    `${names.includes('|') ? `(${names})` : names}${domains && `(${domains})?`}(:[0-9]+)?`,
  )
}
