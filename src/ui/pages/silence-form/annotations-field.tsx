// Edits the annotations of a silence, such as the URL of a ticket.

import { t } from '@lingui/core/macro'
import { Button } from '../../components/button/button.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { FieldGroup } from '../../components/field/field-group.tsx'
import { TextField } from '../../components/field/text-field.tsx'
import classes from './annotations-field.module.css'
import type { Annotation } from './draft.ts'

interface AnnotationsFieldProps {
  readonly annotations: readonly Annotation[]
  readonly onChange: (annotations: readonly Annotation[]) => void
  readonly error: string | undefined
}

export function AnnotationsField({ annotations, onChange, error }: AnnotationsFieldProps) {
  const update = (row: number, change: Partial<Annotation>): void =>
    onChange(annotations.map((annotation) => (annotation.row === row ? { ...annotation, ...change } : annotation)))
  const nextRow = Math.max(-1, ...annotations.map(({ row }) => row)) + 1
  const add = (
    <Button
      variant="text"
      onClick={() => onChange([...annotations, { row: nextRow, name: '', text: '' }])}
    >{t`Add annotation`}</Button>
  )
  if (annotations.length === 0) return add
  return (
    <FieldGroup label={t`Annotations`}>
      {annotations.map(({ row, name, text }, index) => (
        <div key={row} className={classes.annotation}>
          <TextField
            label={t`Annotation ${index + 1}: name`}
            isLabelHidden
            placeholder="ticket"
            value={name}
            onChange={(name) => update(row, { name })}
          />
          <TextField
            label={t`Annotation ${index + 1}: value`}
            isLabelHidden
            placeholder="https://…"
            value={text}
            onChange={(text) => update(row, { text })}
          />
          <Button
            variant="icon"
            aria-label={t`Remove annotation ${index + 1}`}
            onClick={() => onChange(annotations.filter((annotation) => annotation.row !== row))}
          >
            ×
          </Button>
        </div>
      ))}
      {add}
      <FieldError text={error} />
    </FieldGroup>
  )
}
