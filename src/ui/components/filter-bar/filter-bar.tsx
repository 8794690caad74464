// A list of matchers. It shows each matcher as a chip, and has a combobox to enter the next matcher. The Alerts and History
// pages use it as their filter, the silence form for the matchers of the silence, and the Routes page for the labels of an alert.

import { t } from '@lingui/core/macro'
import { type ReactNode, type Ref, useImperativeHandle, useRef } from 'react'
import { addChip, type Chip } from '../../filter/chip.ts'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import classes from './filter-bar.module.css'
import { FilterChip } from './filter-chip.tsx'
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
  readonly ref?: Ref<FilterBarHandle>
  /** Content at the end of the bar. */
  readonly children?: ReactNode
}

export function FilterBar(props: FilterBarProps) {
  const {
    chips,
    onChange,
    vocabulary,
    label,
    placeholder = t`Add a matcher…`,
    addsOnBlur = false,
    ref,
    children,
  } = props
  const input = useRef<HTMLInputElement>(null)
  useImperativeHandle(ref, () => ({ focus: () => input.current?.focus() }), [])
  return (
    <div className={classes.bar}>
      {chips.map((chip, index) => (
        <FilterChip
          key={chip.text}
          chip={chip}
          onReplace={(replacement) => {
            onChange([...chips.slice(0, index), ...replacement, ...chips.slice(index + 1)])
            if (replacement.length === 0) input.current?.focus()
          }}
        />
      ))}
      <MatcherInput
        inputRef={input}
        vocabulary={vocabulary}
        label={label}
        placeholder={placeholder}
        addsOnBlur={addsOnBlur}
        onAdd={(added) => onChange(added.reduce(addChip, chips))}
        onTakeBackLast={() => {
          onChange(chips.slice(0, -1))
          return chips.at(-1)?.text
        }}
      />
      {children}
    </div>
  )
}
