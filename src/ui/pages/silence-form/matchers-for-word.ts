// Suggests matchers for words without a label, which are often the names of hosts. The functions are pure.

import { byImportance } from '../../../model/labels/distinguishing-labels.ts'
import { isSameHost, parseHostAddress } from '../../../model/labels/host-address.ts'
import { alertNameLabel } from '../../../model/labels/label-set.ts'
import { hostListMatcher, hostsFor, splitValues } from '../../../model/matchers/host-list.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { matcherForValues, tryMatcher } from '../../../model/matchers/matcher-sets.ts'
import { wildcardFor } from '../../../model/matchers/wildcards.ts'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import { listsHosts, suggestedHosts } from '../../silences/host-words.ts'

const maxLabels = 4

/** The labels for a pasted list are chosen by its first words, because each word is compared with all known values. */
const maxSoughtWords = 3

/** A label, and those of its values that resemble what was typed. */
type Evidence = readonly [name: string, values: readonly string[]]

/** Returns a matcher for each label that has the word as a value, or as a host. `db-1` does not find `db-12`. */
export function matchersForKnownWord(word: string, vocabulary: LabelVocabulary): readonly Matcher[] {
  return labelsWith([word], vocabulary).map(([name, values]) =>
    hasAddresses(name, values)
      ? hostListMatcher(name, hostsFor([word], values))
      : matcherForValues('=', name, new Set(values)),
  )
}

/** Returns matchers for a word that no alert has. A healthy `db-7` has the same labels as `db-1`. */
export function matchersForNewWord(word: string, vocabulary: LabelVocabulary): readonly Matcher[] {
  return labelsWithSimilar([word], vocabulary).flatMap(([name, values]) =>
    guessMatchers(name, [word], { vocabulary, isAddress: hasAddresses(name, values) }),
  )
}

/**
 * Returns what a typed word, or a list of words, may mean. The most likely matcher comes first.
 * @param present the other matchers of the silence. A further host probably belongs to the label of their hosts
 */
export function matchersForTypedWords(
  text: string,
  vocabulary: LabelVocabulary,
  present: readonly Matcher[] = [],
): readonly Matcher[] {
  const words = splitValues(text)
  if (words.length === 0) return []
  const sought = words.slice(0, maxSoughtWords)
  const withHosts = present.filter(listsHosts).map(({ name }) => name)
  const withPorts = present.filter(suggestedHosts).map(({ name }) => name)
  const usual = [...withHosts, 'instance', alertNameLabel].map((name): Evidence => [name, []])
  const found = Map.groupBy(
    [...labelsWith(sought, vocabulary), ...labelsWithSimilar(sought, vocabulary), ...usual],
    ([name]) => name,
  )
  return [...new Set([...withHosts, ...found.keys()])].flatMap((name) => {
    const isAddress = withPorts.includes(name) || hasAddresses(name, found.get(name)?.[0]?.[1] ?? [])
    return guessMatchers(name, words, { vocabulary, isAddress })
  })
}

function guessMatchers(
  name: string,
  words: readonly string[],
  { vocabulary, isAddress }: { readonly vocabulary: LabelVocabulary; readonly isAddress: boolean },
): readonly Matcher[] {
  const known = vocabulary.counts(name)
  const [word = ''] = words
  const exact = matcherForValues('=', name, new Set(words))
  if (words.length === 1 && /[*|]/.test(word) && !known.has(word))
    return [wildcardFor(exact, () => []) ?? tryMatcher('=~', name, word) ?? exact]
  const same = words.length === 1 ? [...known.keys()].filter((value) => isSameHost(value, word)) : []
  if (!isAddress) return [same.length > 0 ? matcherForValues('=', name, new Set(same)) : exact]
  const hosts = hostListMatcher(name, hostsFor(words, known.keys()))
  if (hosts.equals(exact)) return [exact]
  if (words.every((each) => known.has(each))) return [hosts, exact]
  return same.length === 0 && words.every((each) => parseHostAddress(each)?.port) ? [exact, hosts] : [hosts]
}

function labelsWith(words: readonly string[], vocabulary: LabelVocabulary): readonly Evidence[] {
  return valuesByLabel(vocabulary, (value) => words.some((word) => isSameHost(value, word)))
}

function labelsWithSimilar(words: readonly string[], vocabulary: LabelVocabulary): readonly Evidence[] {
  const shapeOf = (value: string): string => (parseHostAddress(value)?.name ?? value).replace(/\d+/g, '0')
  const shapes = new Set(words.map(shapeOf))
  return valuesByLabel(vocabulary, (value) => shapes.has(shapeOf(value)))
}

function valuesByLabel(vocabulary: LabelVocabulary, isWanted: (value: string) => boolean): readonly Evidence[] {
  return byImportance(vocabulary.names().map(({ text }) => text))
    .map((name) => [name, [...vocabulary.counts(name).keys()].filter(isWanted)] as const)
    .filter(([, values]) => values.length > 0)
    .slice(0, maxLabels)
}

/** A ping's `instance` has no port, but that of an exporter on the same host has one. */
function hasAddresses(name: string, values: readonly string[]): boolean {
  if (name === 'instance') return true
  const addresses = values.map(parseHostAddress)
  return !addresses.includes(undefined) && addresses.some((each) => each?.port || each?.domain)
}
