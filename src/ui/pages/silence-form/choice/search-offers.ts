// A silence of a search covers only the alerts that it has found. Someone who has searched for a host before its reboot
// also means its later alerts, so the form offers that. The function is pure.

import { addChip, type Chip, chipOf } from '../../../filter/chip.ts'
import type { Labels } from '../../../filter/labels.ts'
import { LabelVocabulary } from '../../../filter/vocabulary.ts'
import type { AlertsView } from '../../alerts/alerts-view.ts'
import { matchersForKnownWord, matchersForNewWord } from '../matchers-for-word.ts'

export interface SearchOffer {
  readonly word: string
  /** The labels in which the word is matched. Each takes a silence of its own. */
  readonly names: readonly string[]
  /** As in a draft. They include the view's filter. */
  readonly chips: readonly Chip[]
  readonly variants: readonly (readonly Chip[])[]
  /** True if the view has only one receiver's alerts, which no matcher can say. */
  readonly ignoresReceiver: boolean
}

/** Returns an offer for each label in which the listed alerts have the searched word as a value, or as a host. */
export function searchOffers(
  { search: word, chips, receiver }: AlertsView,
  listed: readonly Labels[],
): readonly SearchOffer[] {
  if (word === '') return []
  const vocabulary = new LabelVocabulary(() => listed)
  const known = matchersForKnownWord(word, vocabulary)
  // A search for the healthy db-1 finds the alerts of db-12.
  const matchers = known.length > 0 ? known : matchersForNewWord(word, vocabulary).slice(0, 1)
  const common = { word, ignoresReceiver: receiver !== '' }
  const offers = matchers.map((each) => ({
    ...common,
    names: [each.name],
    chips: addChip(chips, chipOf(each)),
    variants: [],
  }))
  if (matchers.length < 2) return offers
  // A node of Kubernetes is the `node` of some alerts, and the `instance` of others.
  const variants = matchers.map((each) => [chipOf(each)])
  return [{ ...common, names: matchers.map(({ name }) => name), chips, variants }, ...offers]
}
