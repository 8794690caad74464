// The labels that alerts have or had, for suggestions, and for finding slips in the matchers of a silence.

import { useMemo, useState } from 'react'
import { correctMatcher } from '../../../model/matchers/correct-matcher.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { usePastLabels } from '../../api/past-queries.ts'
import { useAllGroups } from '../../api/queries.ts'
import { parsePartialMatcher } from '../../filter/completion.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'

export interface KnownLabels {
  readonly vocabulary: LabelVocabulary
  /** What each misspelled matcher probably means. */
  readonly corrections: ReadonlyMap<Matcher, Matcher>
  /** Call it with what the user types, so that the history is searched for it. */
  readonly onType: (text: string) => void
}

export function useKnownLabels(sets: readonly (readonly Matcher[])[]): KnownLabels {
  const { data } = useAllGroups()
  const [typed, setTyped] = useState('')
  const past = usePastLabels([typed, ...sets.flat().flatMap(({ value, onlyValues = [value] }) => onlyValues)])
  const firing = useMemo(() => new LabelVocabulary(() => (data?.alerts ?? []).map(({ labels }) => labels)), [data])
  const vocabulary = useMemo(() => (past.data ? firing.withPast(past.data.labels) : firing), [firing, past.data])
  const corrections = useMemo(() => findCorrections(sets.flat(), vocabulary), [sets, vocabulary])
  return {
    vocabulary,
    // A value that only the history knows must not be called misspelled meanwhile.
    corrections: past.isFetching ? new Map() : corrections,
    onType: (text) => {
      const { name, operator, value } = parsePartialMatcher(text)
      setTyped(operator === undefined ? name : value)
    },
  }
}

function findCorrections(matchers: readonly Matcher[], vocabulary: LabelVocabulary): KnownLabels['corrections'] {
  const isKnown = ({ name, onlyValues }: Matcher) => onlyValues?.every((value) => vocabulary.counts(name).has(value))
  const suspects = matchers.filter((matcher) => !isKnown(matcher))
  if (suspects.length === 0) return new Map()
  const known = new Map(vocabulary.names().map(({ text }) => [text, [...vocabulary.counts(text).keys()]]))
  return new Map(
    suspects.flatMap((wrong) => {
      const right = correctMatcher(wrong, known)
      return right === undefined ? [] : [[wrong, right] as const]
    }),
  )
}
