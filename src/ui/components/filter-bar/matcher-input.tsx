// The input of the filter bar. It first suggests label names, then operators, then values, until the matcher is
// complete. It loads with the page, so it does without React Aria's combobox, which would delay the first alerts.

import { type ClipboardEvent, type KeyboardEvent, type Ref, useId, useMemo, useState } from 'react'
import { splitValues } from '../../../model/matchers/host-list.ts'
import { type Chip, isListOfWords } from '../../filter/chip.ts'
import { type Suggestion, suggest } from '../../filter/completion.ts'
import type { LabelVocabulary } from '../../filter/vocabulary.ts'
import { formatNumber } from '../../i18n/formats.ts'
import { whenCompilable } from '../../regexps/re2js-on-demand.ts'
import classes from './matcher-input.module.css'

interface MatcherInputProps {
  readonly vocabulary: LabelVocabulary
  readonly parse: (text: string) => readonly Chip[]
  readonly label: string
  readonly placeholder: string
  readonly addsOnBlur: boolean
  /** Whether a pasted list of words, such as hosts, becomes a chip at once. */
  readonly addsLists: boolean
  readonly inputRef: Ref<HTMLInputElement>
  readonly onType: ((text: string) => void) | undefined
  readonly onAdd: (text: string) => void
  /** Removes the last chip and returns its text, so the user can edit it. Returns undefined when there is no chip. */
  readonly onTakeBackLast: () => string | undefined
}

export function MatcherInput(props: MatcherInputProps) {
  const { vocabulary, parse, label, placeholder, addsOnBlur, inputRef, onAdd, onTakeBackLast } = props
  const id = useId()
  const [text, setText] = useState('')
  // The list closes after a matcher is added, because it would hide the alerts that the matcher has found.
  const [isOpen, setOpen] = useState(false)
  /** The index of the suggestion that the arrow keys have reached, or -1. */
  const [chosen, setChosen] = useState(-1)
  const suggestions = useMemo(() => (isOpen ? suggest(text, vocabulary) : []), [isOpen, text, vocabulary])

  const show = (next: string, hasList: boolean): void => {
    setText(next)
    setOpen(hasList)
    setChosen(-1)
  }
  const edit = (next: string): void => {
    show(next, true)
    props.onType?.(next)
  }
  const clear = (): void => show('', false)
  const add = (written: string): void => {
    onAdd(written)
    clear()
  }
  const addText = (written: string): void => whenCompilable(written, add)
  const accept = ({ isComplete, text }: Suggestion): void => (isComplete ? addText(text) : edit(text))

  /** Adds pasted matchers immediately. Puts any other pasted text into the input, so the user can edit it. */
  const onPaste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const pasted = event.clipboardData.getData('text/plain').trim()
    if (props.addsLists && isListOfWords(pasted, vocabulary)) {
      event.preventDefault()
      // The browser would turn the line breaks into spaces, which do not separate values.
      const { selectionStart: from, selectionEnd: to } = event.currentTarget
      const changed = text.slice(0, from ?? 0) + splitValues(pasted).join(', ') + text.slice(to ?? 0)
      if (text === '') add(pasted)
      else edit(changed)
      return
    }
    if (text !== '' || pasted === '') return
    event.preventDefault()
    whenCompilable(pasted, (compilable) => {
      const chips = parse(compilable)
      // A word alone may be a part of a value, which the suggestions complete.
      if (!/[=~]|: |":|^map\[/.test(compilable) || chips.some(({ matcher }) => matcher === undefined)) edit(compilable)
      else add(compilable)
    })
  }

  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const { key } = event
    const suggestion = suggestions[chosen]
    if (event.nativeEvent.isComposing) return
    if (suggestion !== undefined && (key === 'Enter' || key === 'Tab')) accept(suggestion)
    else if (key === 'Enter') {
      if (text.trim() !== '') addText(text)
    } else if (key === 'ArrowDown' || key === 'ArrowUp') {
      const last = suggest(text, vocabulary).length - 1
      setOpen(true)
      setChosen(key === 'ArrowDown' ? Math.min(chosen + 1, last) : chosen < 0 ? last : Math.max(chosen - 1, 0))
    } else if (key === 'Escape') {
      if (suggestions.length === 0) event.currentTarget.blur()
      else event.stopPropagation()
      show(text, false)
    } else if (key === 'Backspace' && text === '') {
      const last = onTakeBackLast()
      if (last !== undefined) edit(last)
    } else return
    event.preventDefault()
  }

  return (
    <div className={classes.combobox}>
      <input
        ref={inputRef}
        role="combobox"
        className={classes.input}
        aria-label={label}
        aria-autocomplete="list"
        aria-expanded={suggestions.length > 0}
        aria-controls={suggestions.length > 0 ? id : undefined}
        aria-activedescendant={suggestions[chosen] && `${id}-${chosen}`}
        placeholder={placeholder}
        autoCapitalize="off"
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={(event) => edit(event.currentTarget.value)}
        onPaste={onPaste}
        onKeyDown={onKeyDown}
        onClick={() => setOpen(true)}
        onBlur={() => {
          show(text, false)
          if (addsOnBlur && text.trim() !== '') addText(text)
        }}
      />
      {suggestions.length > 0 && (
        // A press on the list must not take the focus from the input.
        <div id={id} role="listbox" aria-label={label} className={classes.list} onMouseDown={(e) => e.preventDefault()}>
          {suggestions.map((suggestion, index) => (
            // biome-ignore lint/a11y/useFocusableInteractive: the focus stays in the input
            // biome-ignore lint/a11y/useKeyWithClickEvents: the input handles the keys
            <div
              key={`${suggestion.kind} ${suggestion.text}`}
              ref={index === chosen ? scrollIntoView : undefined}
              id={`${id}-${index}`}
              role="option"
              className={classes.option}
              aria-selected={index === chosen}
              data-focused={index === chosen || undefined}
              onClick={() => accept(suggestion)}
            >
              <span className={classes.text}>{suggestion.label}</span>
              {suggestion.count !== undefined && (
                <span className={classes.count}>{formatNumber(suggestion.count)}</span>
              )}
            </div>
          ))}
        </div>
      )}
    </div>
  )
}

function scrollIntoView(option: HTMLElement | null): void {
  option?.scrollIntoView({ block: 'nearest' })
}
