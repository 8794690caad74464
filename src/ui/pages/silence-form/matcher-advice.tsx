// What the form says below the matchers: what they may have meant, and which later alerts they cover. Only a click
// changes a matcher.

import { t } from '@lingui/core/macro'
import { useMemo } from 'react'
import { splitValues } from '../../../model/matchers/host-list.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { Button } from '../../components/button/button.tsx'
import { type Chip, chipOf, formatFilters, joinList, lacksLabel, matchersOf } from '../../filter/chip.ts'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import { formatList } from '../../i18n/formats.ts'
import { matcherInWords } from '../../silences/host-words.ts'
import type { SearchOffer } from './choice/search-offers.ts'
import { chipSetsOf, replaceChips, type SilenceDraft } from './draft.ts'
import form from './draft-form.module.css'
import { laterAlertsText } from './later-alerts.ts'
import classes from './matchers-field.module.css'
import { matchersForTypedWords } from './matchers-for-word.ts'
import type { DraftState } from './use-draft.ts'

export function MatcherAdvice({ draftState }: { readonly draftState: DraftState }) {
  const { draft, preview, known, past, change } = draftState
  const { chips, variants } = draft
  const replace = (isReplaced: (chip: Chip) => boolean, matcher: Matcher): void =>
    change(replaceChips(draft, (chip) => [isReplaced(chip) ? chipOf(matcher) : chip]))
  const words = [chips, ...variants].flat().filter((chip) => lacksLabel(chip, known.vocabulary))
  const answer = (word: Chip, matcher: Matcher): void => {
    const answered = (own: readonly Chip[]): readonly Chip[] =>
      own.includes(word)
        ? joinList(
            own.filter((chip) => chip !== word),
            chipOf(matcher),
          )
        : own
    change({ chips: answered(chips), variants: variants.map(answered) })
  }
  const later = useMemo(() => {
    const listed = preview.matching.length > 0 ? preview.matching : (past?.alerts ?? [])
    return laterAlertsText(
      preview.sets,
      listed.map(({ labels }) => labels),
    )
  }, [preview, past])
  return (
    <>
      {words.map((word) => (
        <LabelQuestion
          key={word.text}
          word={word.text}
          vocabulary={known.vocabulary}
          chips={chips}
          onChoose={(matcher) => answer(word, matcher)}
        />
      ))}
      {[...known.corrections].map(([wrong, right]) => (
        <p key={String(wrong)} className={classes.choices}>
          <Button
            onClick={() => replace(({ matcher }) => matcher === wrong, right)}
          >{t`Did you mean ${matcherInWords(right)}?`}</Button>
        </p>
      ))}
      {[...known.hostSuggestions].map(([typed, suggested]) => (
        <p key={String(typed)} className={classes.choices}>
          {t`Suggestion:`}
          <Button
            title={String(suggested).slice(0, 500)}
            onClick={() => replace(({ matcher }) => matcher === typed, suggested)}
          >
            {matcherInWords(suggested)}
          </Button>
        </p>
      ))}
      {later !== undefined && words.length === 0 && <p className={form.note}>{later}</p>}
    </>
  )
}

/** After a search for a host, offers to silence all of its alerts instead of those that the search has found. */
export function SearchOffers({ draftState: { draft, change } }: { readonly draftState: DraftState }) {
  const { offers = [] } = draft
  if (offers.length === 0 || offers.some((offer) => textOf(offer) === textOf(draft))) return null
  return (
    <p className={classes.choices}>
      {t`For maintenance, choose this instead. It covers future alerts too:`}
      {offers.map((offer) => (
        <Button key={String(offer.names)} onClick={() => change({ chips: offer.chips, variants: offer.variants })}>
          {offerText(offer)}
        </Button>
      ))}
    </p>
  )
}

function textOf(draft: Pick<SilenceDraft, 'chips' | 'variants'>): string {
  return JSON.stringify(chipSetsOf(draft).map(formatFilters))
}

function offerText({ word, names, ignoresReceiver }: SearchOffer): string {
  const name = formatList(names, 'disjunction')
  return ignoresReceiver ? t`All alerts with ${name} ${word}, across all receivers` : t`All alerts with ${name} ${word}`
}

interface LabelQuestionProps {
  readonly word: string
  readonly vocabulary: LabelVocabulary
  readonly chips: readonly Chip[]
  readonly onChoose: (matcher: Matcher) => void
}

function LabelQuestion({ word, vocabulary, chips, onChoose }: LabelQuestionProps) {
  const matchers = useMemo(() => matchersForTypedWords(word, vocabulary, matchersOf(chips)), [word, vocabulary, chips])
  return (
    <p className={classes.choices}>
      {splitValues(word).some((value) => /[\s;]/.test(value)) && (
        <strong>{t`Only commas and line breaks separate values.`}</strong>
      )}
      {splitValues(word).length > 1 ? t`Match these values against:` : t`Match ${word} against:`}
      {matchers.map((matcher) => (
        <Button key={String(matcher)} title={String(matcher).slice(0, 500)} onClick={() => onChoose(matcher)}>
          {matcherInWords(matcher)}
        </Button>
      ))}
    </p>
  )
}
