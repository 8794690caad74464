// Guesses what was meant by the matchers of a silence, so that the form can offer it. The functions are pure.

import { correctMatcher } from '../../../model/matchers/correct-matcher.ts'
import { hasPatterns, readHostList } from '../../../model/matchers/host-list.ts'
import { Matcher } from '../../../model/matchers/matcher.ts'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import { suggestHosts } from './host-suggestion.ts'

/** What to offer in place of each matcher. */
export type Guesses = ReadonlyMap<Matcher, Matcher>

/** Returns what each misspelled matcher probably means. */
export function findCorrections(matchers: readonly Matcher[], vocabulary: LabelVocabulary): Guesses {
  const suspects = matchers.filter((matcher) => !isKnown(asInclusion(matcher), vocabulary))
  if (suspects.length === 0) return new Map()
  const known = new Map(vocabulary.names().map(({ text }) => [text, [...vocabulary.counts(text).keys()]]))
  return guessEach(suspects, vocabulary, (wrong, isExclusion) => {
    const right = correctMatcher(wrong, known, isExclusion ? isObviousSlip : undefined)
    // A host that only lacks its port is not misspelled. `findHostSuggestions` has it.
    const isHost = right?.name === wrong.name && hasPatterns(readHostList(right) ?? [])
    return isHost && suggestHosts(wrong, vocabulary.counts(wrong.name)) ? undefined : right
  })
}

/**
 * For each matcher with hosts as exact values, returns one that has these hosts on any port.
 * @param isChosen whether the matchers come from chosen alerts. Their values are then meant exactly
 */
export function findHostSuggestions(
  matchers: readonly Matcher[],
  vocabulary: LabelVocabulary,
  isChosen: boolean,
): Guesses {
  return guessEach(matchers, vocabulary, (matcher) =>
    isChosen && isKnown(matcher, vocabulary) ? undefined : suggestHosts(matcher, vocabulary.counts(matcher.name)),
  )
}

/** Returns `team="db"` for the exclusion `team!="db"`. Other matchers stay, even `team!=""`, which names no value. */
export function asInclusion(matcher: Matcher): Matcher {
  const { type, name, value } = matcher
  return type.startsWith('!') && matcher.matches('') ? new Matcher(type === '!=' ? '=' : '=~', name, value) : matcher
}

/**
 * Whether a typed value differs from a known one only in case, by one missing or extra letter, by two swapped letters,
 * or by a missing port. An excluded value often has no alerts yet: `cluster!=prod-us` must not become `prod-eu`, which
 * would silence the cluster that was to be spared.
 */
function isObviousSlip(typed: string, known: string): boolean {
  const one = [...typed.toLowerCase()]
  const other = [...known.toLowerCase()]
  while (one.length > 0 && one[0] === other[0]) for (const each of [one, other]) each.shift()
  if (one.length === 0 && /^:\d+$/.test(other.join(''))) return true
  while (one.length > 0 && one.at(-1) === other.at(-1)) for (const each of [one, other]) each.pop()
  const isSwap = one.length === 2 && one.toReversed().join() === other.join()
  return (isSwap || one.length + other.length <= 1) && !/\d/.test([...one, ...other].join())
}

function isKnown({ name, onlyValues }: Matcher, vocabulary: LabelVocabulary): boolean {
  return onlyValues?.every((value) => vocabulary.counts(name).has(value)) === true
}

/** An exclusion is checked as its opposite: `instance!=db-2` misses `db-2:9100`, just as `instance=db-2` does. */
function guessEach(
  matchers: readonly Matcher[],
  vocabulary: LabelVocabulary,
  guess: (matcher: Matcher, isExclusion: boolean) => Matcher | undefined,
): Guesses {
  const guesses = new Map<Matcher, Matcher>()
  for (const matcher of new Set(matchers)) {
    const inclusion = asInclusion(matcher)
    const guessed = guess(inclusion, inclusion !== matcher)
    if (guessed === undefined) continue
    if (inclusion === matcher || guessed.type.startsWith('!')) guesses.set(matcher, guessed)
    // `namespace!=kafka` spares a namespace that may have no alerts yet, and `job!=kafka` would not.
    else if (guessed.name === matcher.name || vocabulary.counts(matcher.name).size === 0)
      guesses.set(matcher, new Matcher(guessed.type === '=' ? '!=' : '!~', guessed.name, guessed.value))
  }
  return guesses
}
