// The labels that alerts have or had, for suggestions, and for finding slips in the matchers of a silence.

import { useMemo, useState } from 'react'
import { correctMatcher } from '../../../model/matchers/correct-matcher.ts'
import { hasPatterns, readHostList } from '../../../model/matchers/host-list.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { usePastLabels } from '../../api/past-queries.ts'
import { useAllGroups } from '../../api/queries.ts'
import { parsePartialMatcher } from '../../filter/completion.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import { suggestHosts } from './host-suggestion.ts'

export interface KnownLabels {
  readonly vocabulary: LabelVocabulary
  /** What each misspelled matcher probably means. */
  readonly corrections: ReadonlyMap<Matcher, Matcher>
  /** For each matcher with hosts as exact values, one that covers these hosts on any port. */
  readonly hostSuggestions: ReadonlyMap<Matcher, Matcher>
  /** Call it with what the user types, so that the history is searched for it. */
  readonly onType: (text: string) => void
}

/** @param isChosen whether the matchers come from chosen alerts. Their values are then meant exactly */
export function useKnownLabels(sets: readonly (readonly Matcher[])[], isChosen: boolean): KnownLabels {
  const { data } = useAllGroups()
  const [typed, setTyped] = useState('')
  const values = sets.flat().flatMap((matcher) => readHostList(matcher)?.map(({ name }) => name) ?? matcher.value)
  const past = usePastLabels([typed, ...values])
  const firing = useMemo(() => new LabelVocabulary(() => (data?.alerts ?? []).map(({ labels }) => labels)), [data])
  const vocabulary = useMemo(() => (past.data ? firing.withPast(past.data.labels) : firing), [firing, past.data])
  const corrections = useMemo(() => findCorrections(sets.flat(), vocabulary), [sets, vocabulary])
  const hostSuggestions = useMemo(() => {
    const typed = sets.flat().filter((matcher) => !isChosen || !isKnown(matcher, vocabulary))
    return guessEach(typed, (matcher) => suggestHosts(matcher, vocabulary.counts(matcher.name)))
  }, [sets, vocabulary, isChosen])
  return {
    vocabulary,
    hostSuggestions,
    // A value that only the history knows must not be called misspelled meanwhile.
    corrections: past.isFetching ? new Map() : corrections,
    onType: (text) => {
      const { name, operator, value } = parsePartialMatcher(text)
      setTyped(operator === undefined ? name : value)
    },
  }
}

function findCorrections(matchers: readonly Matcher[], vocabulary: LabelVocabulary): KnownLabels['corrections'] {
  const suspects = matchers.filter((matcher) => !isKnown(matcher, vocabulary))
  if (suspects.length === 0) return new Map()
  const known = new Map(vocabulary.names().map(({ text }) => [text, [...vocabulary.counts(text).keys()]]))
  return guessEach(suspects, (wrong) => {
    const right = correctMatcher(wrong, known)
    // A host that only lacks its port is not misspelled. `hostSuggestions` has it.
    const isHost = right?.name === wrong.name && hasPatterns(readHostList(right) ?? [])
    return isHost && suggestHosts(wrong, vocabulary.counts(wrong.name)) ? undefined : right
  })
}

function isKnown({ name, onlyValues }: Matcher, vocabulary: LabelVocabulary): boolean {
  return onlyValues?.every((value) => vocabulary.counts(name).has(value)) === true
}

function guessEach(
  matchers: readonly Matcher[],
  guess: (matcher: Matcher) => Matcher | undefined,
): ReadonlyMap<Matcher, Matcher> {
  const guesses = new Map<Matcher, Matcher>()
  for (const matcher of new Set(matchers)) {
    const guessed = guess(matcher)
    if (guessed !== undefined) guesses.set(matcher, guessed)
  }
  return guesses
}
