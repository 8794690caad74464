// The fields that the form of a schedule has in place of the start and the end of a silence.

import { t } from '@lingui/core/macro'
import { useState } from 'react'
import { TextField } from '../../components/field/text-field.tsx'
import { RuleField } from './rule-field.tsx'
import type { RecurrenceDraft, TextName } from './schedule-fields.ts'
import classes from './schedule-form.module.css'

interface RecurrenceFieldsProps {
  readonly draft: RecurrenceDraft
  readonly onChange: (change: Partial<RecurrenceDraft>) => void
}

export function RecurrenceFields({ draft, onChange }: RecurrenceFieldsProps) {
  const bind = (name: TextName) => ({
    value: draft[name],
    onChange: (text: string) => onChange({ [name]: text }),
  })
  // The API also accepts times, which a date input cannot show.
  const typeOf = (name: TextName) => (draft[name].includes('T') ? 'text' : 'date')
  const hasDates = draft.start + draft.until + draft.exceptions !== ''
  // The fields stay open when the user empties the last of them.
  const [isOpen, setOpen] = useState(hasDates)
  return (
    <>
      <RuleField choice={draft} onChange={onChange} />
      <div className={classes.pair}>
        <TextField label={t`Duration`} placeholder="2h30m" {...bind('duration')} />
        <TextField label={t`Time zone`} placeholder="UTC" {...bind('timeZone')} />
      </div>
      <details
        className={classes.dates}
        open={isOpen || hasDates}
        onToggle={(event) => setOpen(event.currentTarget.open)}
      >
        <summary>{t`First day, last day and exceptions`}</summary>
        <div className={classes.pair}>
          <TextField label={t`First day`} type={typeOf('start')} {...bind('start')} />
          <TextField
            label={t({ message: 'Last day', context: 'of a schedule' })}
            type={typeOf('until')}
            {...bind('until')}
          />
        </div>
        <TextField label={t`Except on`} placeholder="YYYY-MM-DD, YYYY-MM-DD" {...bind('exceptions')} />
      </details>
    </>
  )
}
