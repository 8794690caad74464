// The labels that alerts have or had, for suggestions, and for finding slips in the matchers of a silence.

import { useMemo, useState } from 'react'
import { readHostList } from '../../../model/matchers/host-list.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { usePastLabels } from '../../api/past-queries.ts'
import { useAllGroups } from '../../api/queries.ts'
import { parsePartialMatcher } from '../../filter/completion.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import { asInclusion, findCorrections, findHostSuggestions, type Guesses } from './meant-matchers.ts'

export interface KnownLabels {
  readonly vocabulary: LabelVocabulary
  /** What each misspelled matcher probably means. */
  readonly corrections: Guesses
  /** For each matcher with hosts as exact values, one that covers these hosts on any port. */
  readonly hostSuggestions: Guesses
  /** Call it with what the user types, so that the history is searched for it. */
  readonly onType: (text: string) => void
}

/** @param isChosen whether the matchers come from chosen alerts. Their values are then meant exactly */
export function useKnownLabels(sets: readonly (readonly Matcher[])[], isChosen: boolean): KnownLabels {
  const { data } = useAllGroups()
  const [typed, setTyped] = useState('')
  const values = useMemo(
    () =>
      sets.flat().flatMap((matcher) => readHostList(asInclusion(matcher))?.map(({ name }) => name) ?? matcher.value),
    [sets],
  )
  const past = usePastLabels([typed, ...values])
  const firing = useMemo(() => new LabelVocabulary(() => (data?.alerts ?? []).map(({ labels }) => labels)), [data])
  const vocabulary = useMemo(() => (past.data ? firing.withPast(past.data.labels) : firing), [firing, past.data])
  const corrections = useMemo(() => findCorrections(sets.flat(), vocabulary), [sets, vocabulary])
  const hostSuggestions = useMemo(
    () => findHostSuggestions(sets.flat(), vocabulary, isChosen),
    [sets, vocabulary, isChosen],
  )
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
