// The first card on the page of a silence: its matchers in words, and its times and annotations.

import { t } from '@lingui/core/macro'
import { useState } from 'react'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { FactList } from '../../components/fact-list/fact-list.tsx'
import { MatcherWords } from '../../components/labels/matcher-words.tsx'
import { suggestedHosts } from '../../silences/host-words.ts'
import { SilenceFacts, SilenceLinks } from './list/silence-details.tsx'
import type { SilenceItem } from './model/silence-item.ts'
import classes from './silence-page.module.css'

/** A longer pattern is folded. */
const maxPatternLength = 120

export function MatchersCard({ item }: { readonly item: SilenceItem }) {
  return (
    <TitledCard title={t`Matchers`} actions={<SilenceLinks id={item.silence.id} />}>
      {[item.matchers, ...item.alternatives].map((matchers, set) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a silence may have the same set twice, and their order never changes
        <ul key={set} className={`${cardRow} ${classes.matchers}`}>
          {set > 0 && <li>{t`or`}</li>}
          {matchers.map((matcher, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: as above
            <MatcherItem key={index} matcher={matcher} />
          ))}
        </ul>
      ))}
      <div className={cardRow}>
        <FactList isRow>
          <SilenceFacts item={item} />
        </FactList>
      </div>
    </TitledCard>
  )
}

/** Shows the exact matcher too, if the words differ from it. */
function MatcherItem({ matcher }: { readonly matcher: Matcher }) {
  const { name, type, value, onlyValues = [] } = matcher
  const [isOpen, setOpen] = useState(false)
  const isList = suggestedHosts(matcher) !== undefined || onlyValues.length > 1
  const isLong = type.endsWith('~') && value.length > maxPatternLength
  return (
    <li>
      {isLong && !isList ? (
        <>
          <span className="quiet">{name + type}</span>
          {value.slice(0, maxPatternLength / 2)}…
        </>
      ) : (
        <MatcherWords matcher={matcher} {...((isOpen || !isLong) && { maxValues: Number.POSITIVE_INFINITY })} />
      )}
      {isList && !isLong && <code>{String(matcher)}</code>}
      {isLong && (
        <details onToggle={(event) => setOpen(event.currentTarget.open)}>
          <summary>{isList ? t`Show all values and the pattern` : t`Show the pattern`}</summary>
          <code>{String(matcher)}</code>
        </details>
      )}
    </li>
  )
}
