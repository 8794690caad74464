// Edits the annotations that decide when a silence ends, and what happens then.

import { t } from '@lingui/core/macro'
import { useState } from 'react'
import { silenceAnnotations } from '../../../../model/silence-annotations.ts'
import { SelectField } from '../../../components/field/select-field.tsx'
import type { Annotation } from '../draft.ts'
import classes from './options-field.module.css'

const { expireWhenIdle, remindBefore, renotify } = silenceAnnotations

const fields = [
  { name: expireWhenIdle, label: t`Expire when no alert has matched for`, values: ['5m', '15m', '1h', '1d', '0'] },
  { name: remindBefore, label: t`Remind before the end (needs silence_events)`, values: ['15m', '1h', '1d', '0'] },
  { name: renotify, label: t`Notify again about alerts that are still firing`, values: ['true', 'false'] },
]

const valueTexts = new Map([
  ['', t`Default`],
  ['0', t`Never`],
  ['true', t`Yes`],
  ['false', t`No`],
])

/** Whether OptionsField edits this annotation. One with a value that it does not offer stays among the others. */
export function isOption({ name, text }: Annotation): boolean {
  return fields.some((field) => field.name === name && field.values.includes(text))
}

interface OptionsFieldProps {
  readonly options: readonly Annotation[]
  readonly onChange: (options: readonly Annotation[]) => void
}

export function OptionsField({ options, onChange }: OptionsFieldProps) {
  const [isOpen, setOpen] = useState(false)
  const set = (name: string, text: string): void =>
    onChange([...options.filter((option) => option.name !== name), ...(text === '' ? [] : [{ row: -1, name, text }])])
  return (
    <details
      className={classes.options}
      open={options.length > 0 || isOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>{t`Expiry and reminders`}</summary>
      {isOpen &&
        fields.map(({ name, label, values }) => (
          <SelectField
            key={name}
            label={label}
            value={options.find((option) => option.name === name)?.text ?? ''}
            onChange={(text) => set(name, text)}
            options={['', ...values].map((value) => ({ value, text: valueTexts.get(value) ?? value }))}
          />
        ))}
    </details>
  )
}
