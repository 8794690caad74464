// One matcher of the filter bar. A click turns the chip into an input. When the matcher has a syntax error, the chip
// underlines it.

import { t } from '@lingui/core/macro'
import { type KeyboardEvent, useState } from 'react'
import { hostListMatcher, type ListedHost, readHostList } from '../../../model/matchers/host-list.ts'
import { matcherText } from '../../../model/matchers/typed-matchers.ts'
import { type Chip, chipOf } from '../../filter/chip.ts'
import { formatNumber } from '../../i18n/formats.ts'
import { alertCountText } from '../../i18n/terms.ts'
import { whenCompilable } from '../../regexps/re2js-on-demand.ts'
import { matcherInWords, suggestedHosts } from '../../silences/host-words.ts'
import { Button } from '../button/button.tsx'
import { MatcherWords } from '../labels/matcher-words.tsx'
import { ChipValues } from './chip-values.tsx'
import classes from './filter-chip.module.css'

interface FilterChipProps {
  readonly chip: Chip
  /** How many alerts it matches. Undefined shows no number. */
  readonly count: number | undefined
  /** Whether the chip is a word for whose label the form asks. That is no error. */
  readonly isQuestion: boolean
  /** Whether each value of a list has a button that removes it. */
  readonly hasValueButtons: boolean
  /** Called with the text that the user has made of the chip. */
  readonly onEdit: (text: string) => void
  /** Called with the chips that replace this chip. An empty list removes it. */
  readonly onReplace: (replacement: readonly Chip[]) => void
  /** Moves the focus on, when a key has ended the editing. */
  readonly onLeave: () => void
}

export function FilterChip({ chip, count, isQuestion, hasValueButtons, onEdit, onReplace, onLeave }: FilterChipProps) {
  const [isEditing, setEditing] = useState(false)
  if (isEditing) {
    return (
      <ChipInput
        text={chip.text}
        onLeave={onLeave}
        onDone={(text) => {
          setEditing(false)
          if (text !== chip.text) whenCompilable(text, onEdit)
        }}
      />
    )
  }
  const { matcher } = chip
  const words = matcher ? matcherInWords(matcher) : chip.text
  const isInvalid = matcher === undefined && !isQuestion
  const meant = chip.matcher === undefined ? chip.meant : undefined
  const hosts = (hasValueButtons && matcher && (matcher.onlyValues ? readHostList : suggestedHosts)(matcher)) || []
  const remove = (host: ListedHost): void => {
    onReplace([
      chipOf(
        hostListMatcher(
          matcher?.name ?? '',
          hosts.filter((each) => each !== host),
        ),
      ),
    ])
    onLeave()
  }
  return (
    <span className={classes.chip} data-invalid={isInvalid} data-question={isQuestion} data-list={hosts.length > 1}>
      <button
        type="button"
        className={classes.text}
        aria-label={matcher && words}
        title={matcher && chip.text.slice(0, 500)}
        onClick={() => setEditing(true)}
      >
        <span>
          {matcher === undefined && (isQuestion ? chip.text : <MarkedError chip={chip} />)}
          {matcher &&
            (hosts.length > 1 ? <span className="quiet">{matcher.name}=</span> : <MatcherWords matcher={matcher} />)}
        </span>
      </button>
      {hosts.length > 1 && <ChipValues hosts={hosts} onRemove={remove} />}
      {count !== undefined && (
        <span className={classes.count} data-none={count === 0} title={alertCountText(count)}>
          {formatNumber(count)}
        </span>
      )}
      <button
        type="button"
        className={classes.remove}
        aria-label={t`Remove ${matcher && suggestedHosts(matcher) ? words : chip.text}`}
        onClick={() => onReplace([])}
      >
        ×
      </button>
      {isInvalid && (
        <span className={classes.error} role="alert">
          {chip.error}{' '}
          {meant && (
            <Button
              onClick={() => {
                onReplace(meant.map(chipOf))
                onLeave()
              }}
            >{t`Did you mean ${meant.map(matcherText).join(', ')}?`}</Button>
          )}
        </span>
      )}
    </span>
  )
}

/** The words of a search, in quotation marks. */
export function SearchChip({
  text,
  onChange,
  onLeave,
}: Omit<ChipInputProps, 'onDone'> & { readonly onChange: (text: string) => void }) {
  const [isEditing, setEditing] = useState(false)
  const finish = (edited: string): void => {
    setEditing(false)
    if (edited !== text) onChange(edited.trim())
  }
  if (isEditing) return <ChipInput text={text} onDone={finish} onLeave={onLeave} />
  return (
    <span className={classes.chip} data-invalid={false}>
      <button type="button" className={classes.text} onClick={() => setEditing(true)}>
        <span>“{text}”</span>
      </button>
      <button type="button" className={classes.remove} aria-label={t`Remove ${text}`} onClick={() => onChange('')}>
        ×
      </button>
    </span>
  )
}

interface ChipInputProps extends Pick<FilterChipProps, 'onLeave'> {
  readonly text: string
  /** Called with the new text, or with the old text when the user presses Escape. */
  readonly onDone: (text: string) => void
}

function ChipInput({ text, onDone, onLeave }: ChipInputProps) {
  const [edited, setEdited] = useState(text)
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    event.stopPropagation()
    if (event.key !== 'Enter' && event.key !== 'Escape') return
    // Otherwise the Enter key would submit the form around the input.
    event.preventDefault()
    if (event.key === 'Escape') event.currentTarget.value = text
    onLeave()
  }
  return (
    <input
      // biome-ignore lint/a11y/noAutofocus: the user has just clicked the chip to edit it
      autoFocus
      className={classes.input}
      style={{ width: `${Math.min(edited.length + 3, 60)}ch` }}
      aria-label={t`Edit ${text}`}
      spellCheck={false}
      value={edited}
      onChange={(event) => setEdited(event.currentTarget.value)}
      onKeyDown={onKeyDown}
      onBlur={(event) => onDone(event.currentTarget.value)}
    />
  )
}

/** The text of the chip, underlined from the position of the error to the end. */
function MarkedError({ chip }: { readonly chip: Extract<Chip, { readonly error: string }> }) {
  const characters = [...chip.text]
  const position = Math.min(chip.position ?? 0, Math.max(0, characters.length - 1))
  return (
    <>
      {characters.slice(0, position).join('')}
      <span className={classes.marked}>{characters.slice(position).join('')}</span>
    </>
  )
}
