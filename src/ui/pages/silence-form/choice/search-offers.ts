// A silence of a search covers only the alerts that it has found. Someone who has searched for a host before its reboot
// also means its later alerts, so the form offers that. The function is pure.

import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { addChip, type Chip, chipOf } from '../../../filter/chip.ts'
import type { Labels } from '../../../filter/labels.ts'
import { LabelVocabulary } from '../../../filter/vocabulary.ts'
import type { AlertsView } from '../../alerts/alerts-view.ts'
import { matchersForKnownWord } from '../matchers-for-word.ts'

export interface SearchOffer {
  readonly word: string
  /** What replaces the search. */
  readonly matcher: Matcher
  /** That matcher, and those of the view's filter. */
  readonly chips: readonly Chip[]
  /** True if the view has only one receiver's alerts, which no matcher can say. */
  readonly ignoresReceiver: boolean
}

/** Returns an offer for each label in which the listed alerts have the searched word as a value, or as a host. */
export function searchOffers(
  { search: word, chips, receiver }: AlertsView,
  listed: readonly Labels[],
): readonly SearchOffer[] {
  if (word === '') return []
  return matchersForKnownWord(word, new LabelVocabulary(() => listed)).map((matcher) => ({
    word,
    matcher,
    chips: addChip(chips, chipOf(matcher)),
    ignoresReceiver: receiver !== '',
  }))
}
