// A field in which the user enters a date and a time. The label is only for screen readers.

import { useState } from 'react'
import type { Instant } from '../../../model/time/instant.ts'
import type { TimeZone } from '../../settings/settings.ts'
import { TextField } from '../field/text-field.tsx'
import { formatLocalDateTime, parseLocalDateTime } from './local-date-time.ts'

interface DateTimeFieldProps {
  readonly label: string
  /** The time in RFC 3339 format. Undefined leaves the field empty. */
  readonly at: string | undefined
  /**
   * The time zone of the text in the field. When it changes, also pass a new `key`, so React creates a new field with
   * converted text.
   */
  readonly zone: TimeZone
  /** Called after each edit, with the time in RFC 3339 format, or with undefined if the text is empty or incomplete. */
  readonly onChange: (at: string | undefined) => void
  readonly error?: string | undefined
}

/** Keeps the text in its own state, because `at` may follow an edit only after the next one, as through the URL. */
export function DateTimeField({ label, at, zone, onChange, error }: DateTimeFieldProps) {
  const instant = at === undefined ? undefined : Date.parse(at)
  const given = instant === undefined ? '' : formatLocalDateTime(instant, zone)
  const [text, setText] = useState(given)
  const [previous, setPrevious] = useState(instant)
  /** The edits that have not come back as `at` yet. Any other change, as by the Back button, replaces the text. */
  const [pending, setPending] = useState<readonly (Instant | undefined)[]>([])
  if (!Object.is(instant, previous)) {
    const index = pending.lastIndexOf(instant)
    setPrevious(instant)
    setPending(index < 0 ? [] : pending.slice(index + 1))
    if (index < 0) setText(given)
  }
  const edit = (text: string): void => {
    const edited = parseLocalDateTime(text, zone)
    setText(text)
    if (pending.length > 0 || edited !== instant) setPending([...pending, edited])
    onChange(edited === undefined ? undefined : new Date(edited).toISOString())
  }
  return <TextField label={label} isLabelHidden type="datetime-local" value={text} onChange={edit} error={error} />
}
