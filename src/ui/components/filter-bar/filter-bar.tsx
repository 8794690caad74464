// A list of matchers. It shows each matcher as a chip, and has a combobox to enter the next matcher. The Alerts and
// History pages use it as their filter, the silence form for the matchers of the silence, and the Routes page for the
// labels of an alert.

import { t } from '@lingui/core/macro'
import { type ReactNode, type Ref, useImperativeHandle, useRef, useState } from 'react'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import {
  addChip,
  addValue,
  type Chip,
  lacksLabel,
  matchersOf,
  parseTyped,
  parseTypedStrictly,
  parseWithSearch,
} from '../../filter/chip.ts'
import { sortedMatchers } from '../../filter/matchers-for-labels.ts'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import { moreText } from '../../i18n/terms.ts'
import { Button } from '../button/button.tsx'
import classes from './filter-bar.module.css'
import { FilterChip, SearchChip } from './filter-chip.tsx'
import { MatcherInput } from './matcher-input.tsx'

export interface FilterBarHandle {
  focus(): void
}

interface FilterBarProps {
  readonly chips: readonly Chip[]
  readonly onChange: (chips: readonly Chip[]) => void
  readonly vocabulary: LabelVocabulary
  /** Accessible name of the input, such as 'Filter alerts'. */
  readonly label: string
  readonly placeholder?: string
  /** Whether typed text becomes a chip when the input loses the focus. Otherwise only the Enter key adds it. */
  readonly addsOnBlur?: boolean
  /** Whether the chips are the matchers of a silence, whose form asks for the label of an unknown word. */
  readonly isSilence?: boolean
  /** Whether the chips are the labels of one alert. Otherwise a second value of a label joins the first. */
  readonly isOneAlert?: boolean
  /** Called with the text of the input while the user types. */
  readonly onType?: (text: string) => void
  /** How many alerts each matcher matches. Its chip shows the number. */
  readonly counts?: ReadonlyMap<Matcher, number>
  /**
   * Less important chips are folded away until the user asks for them or changes one. Those that match nothing always
   * show.
   */
  readonly maxChips?: number
  /** The names of the labels whose chips are folded away last. */
  readonly leading?: readonly string[]
  /** With it, words are searched for, unless they are the name of an alert. One text can change both parts. */
  readonly search?: {
    readonly text: string
    readonly onChange: (changed: { readonly search: string; readonly chips?: readonly Chip[] }) => void
  }
  readonly ref?: Ref<FilterBarHandle>
  /** Content at the end of the bar. */
  readonly children?: ReactNode
}

export function FilterBar(props: FilterBarProps) {
  const {
    chips,
    counts,
    maxChips = chips.length,
    leading = [],
    vocabulary,
    label,
    search,
    placeholder = search ? t`Search, or add a matcher…` : t`Add a matcher…`,
    addsOnBlur = false,
    isSilence = false,
    ref,
    children,
  } = props
  const input = useRef<HTMLInputElement>(null)
  useImperativeHandle(ref, () => ({ focus: () => input.current?.focus() }), [])
  const [isUnfolded, setUnfolded] = useState(false)
  const onChange = (changed: readonly Chip[]): void => {
    setUnfolded(true)
    props.onChange(changed)
  }
  const rank = ({ name }: Matcher): number => (leading.includes(name) ? leading.indexOf(name) : leading.length)
  const ranked = sortedMatchers(matchersOf(chips)).toSorted((one, other) => rank(one) - rank(other))
  const lesser = isUnfolded ? [] : ranked.slice(maxChips)
  const parse = (text: string): readonly Chip[] =>
    isSilence ? parseTypedStrictly(text, vocabulary) : parseTyped(text, vocabulary)
  /** Reads a text, and lets `place` put its chips among the others. */
  const enter = (text: string, place: (read: readonly Chip[]) => readonly Chip[]): void => {
    const { chips: read, words } = search ? parseWithSearch(text, vocabulary) : { chips: parse(text), words: '' }
    if (words === '') onChange(place(read))
    else search?.onChange({ search: `${search.text} ${words}`.trim(), chips: place(read) })
  }
  const leave = (): void => input.current?.focus()
  const folded = chips.filter(({ matcher }) => matcher && lesser.includes(matcher) && counts?.get(matcher) !== 0)
  return (
    <div className={classes.bar}>
      {chips.map(
        (chip, index) =>
          !folded.includes(chip) && (
            <FilterChip
              key={keyOf(chip, chips)}
              chip={chip}
              isQuestion={isSilence && lacksLabel(chip, vocabulary)}
              hasValueButtons={isSilence}
              count={chip.matcher && counts?.get(chip.matcher)}
              onLeave={leave}
              onEdit={(text) => enter(text, (read) => chips.toSpliced(index, 1, ...read))}
              onReplace={(replacement) => {
                onChange(chips.toSpliced(index, 1, ...replacement))
                if (replacement.length === 0) leave()
              }}
            />
          ),
      )}
      {folded.length > 0 && (
        <Button variant="text" onClick={() => setUnfolded(true)}>
          {moreText(folded.length)}
        </Button>
      )}
      {search?.text && (
        <SearchChip text={search.text} onChange={(text) => search.onChange({ search: text })} onLeave={leave} />
      )}
      <MatcherInput
        inputRef={input}
        parse={parse}
        vocabulary={vocabulary}
        label={label}
        placeholder={placeholder}
        addsOnBlur={addsOnBlur}
        addsLists={isSilence}
        onAdd={(text) => enter(text, (read) => read.reduce(props.isOneAlert ? addChip : addValue, chips))}
        onType={props.onType}
        onTakeBackLast={() => {
          if (search?.text) {
            search.onChange({ search: '' })
            return search.text
          }
          onChange(chips.slice(0, -1))
          return chips.at(-1)?.text
        }}
      />
      {children}
    </div>
  )
}

/** A chip keeps its key while its values are removed one by one, so that a long list stays unfolded. */
function keyOf({ text, matcher }: Chip, chips: readonly Chip[]): string {
  const isOnly = matcher && chips.filter((chip) => chip.matcher?.name === matcher.name).length === 1
  return isOnly ? `${matcher.name}=` : text
}
