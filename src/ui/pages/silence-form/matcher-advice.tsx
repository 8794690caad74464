// What the form says below the matchers: what they may have meant, and which later alerts they cover. Only a click
// changes a matcher.

import { t } from '@lingui/core/macro'
import { useMemo } from 'react'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { matcherText } from '../../../model/matchers/typed-matchers.ts'
import { Button } from '../../components/button/button.tsx'
import { type Chip, chipOf, formatFilters } from '../../filter/chip.ts'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import { formatList } from '../../i18n/formats.ts'
import type { SearchOffer } from './choice/search-offers.ts'
import { chipSetsOf, replaceChips, type SilenceDraft } from './draft.ts'
import { laterAlertsText } from './later-alerts.ts'
import classes from './matchers-field.module.css'
import { matchersForTypedWord } from './matchers-for-word.ts'
import type { DraftState } from './use-draft.ts'

export function MatcherAdvice({ draftState }: { readonly draftState: DraftState }) {
  const { draft, preview, known, past, change } = draftState
  const { chips, variants, offers = [] } = draft
  const replace = (isReplaced: (chip: Chip) => boolean, matcher: Matcher): void =>
    change(replaceChips(draft, (chip) => [isReplaced(chip) ? chipOf(matcher) : chip]))
  const words = [chips, ...variants]
    .flat()
    .filter(({ text }) => !/[=~{]/.test(text) && known.vocabulary.counts(text).size === 0)
  const isOfferTaken = offers.some((offer) => textOf(offer) === textOf(draft))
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
          onChoose={(matcher) => replace((chip) => chip === word, matcher)}
        />
      ))}
      {[...known.corrections].map(([wrong, right]) => (
        <p key={String(wrong)} className={classes.choices}>
          <Button
            onClick={() => replace(({ matcher }) => matcher === wrong, right)}
          >{t`Did you mean ${matcherText(right)}?`}</Button>
        </p>
      ))}
      {later !== undefined && words.length === 0 && <p className={classes.note}>{later}</p>}
      {offers.length > 0 && !isOfferTaken && (
        <p className={classes.choices}>
          {t`For maintenance, choose this instead. It covers later alerts too:`}
          {offers.map((offer) => (
            <Button key={String(offer.names)} onClick={() => change({ chips: offer.chips, variants: offer.variants })}>
              {offerText(offer)}
            </Button>
          ))}
        </p>
      )}
    </>
  )
}

function textOf(draft: Pick<SilenceDraft, 'chips' | 'variants'>): string {
  return JSON.stringify(chipSetsOf(draft).map(formatFilters))
}

function offerText({ word, names, ignoresReceiver }: SearchOffer): string {
  const name = formatList(names, 'disjunction')
  return ignoresReceiver
    ? t`All alerts of the ${name} ${word}, for all receivers`
    : t`All alerts of the ${name} ${word}`
}

interface LabelQuestionProps {
  readonly word: string
  readonly vocabulary: LabelVocabulary
  readonly onChoose: (matcher: Matcher) => void
}

function LabelQuestion({ word, vocabulary, onChoose }: LabelQuestionProps) {
  const matchers = useMemo(() => matchersForTypedWord(word, vocabulary), [word, vocabulary])
  return (
    <p className={classes.choices}>
      {t`Which label has the value ${word}? Choose one, or type its name and = before the value.`}
      {matchers.map((matcher) => (
        <Button key={String(matcher)} onClick={() => onChoose(matcher)}>
          {matcherText(matcher)}
        </Button>
      ))}
    </p>
  )
}
