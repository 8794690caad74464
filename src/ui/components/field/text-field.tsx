// A text field with its label above and its error below.

import { useId } from 'react'
import { TextField as AriaTextField, Input, Label, TextArea } from 'react-aria-components'
import { FieldError } from './field-error.tsx'
import classes from './text-field.module.css'

interface TextFieldProps {
  readonly label: string
  /** Whether the label is only for screen readers. */
  readonly isLabelHidden?: boolean
  readonly value: string
  readonly onChange: (value: string) => void
  readonly error?: string | undefined
  readonly isMultiline?: boolean
  readonly isReadOnly?: boolean
  readonly type?: 'text' | 'datetime-local' | 'date' | 'time'
  readonly autoFocus?: boolean
  readonly autoComplete?: string
  readonly placeholder?: string
}

export function TextField(props: TextFieldProps) {
  const { label, isLabelHidden = false, value, onChange, error, isMultiline = false, placeholder } = props
  const { type = 'text', autoComplete = 'off' } = props
  const errorId = useId()
  const shared = { className: classes.input ?? '', ...(placeholder === undefined ? {} : { placeholder }) }
  return (
    <AriaTextField
      value={value}
      onChange={onChange}
      type={type}
      isReadOnly={props.isReadOnly ?? false}
      autoFocus={props.autoFocus ?? false}
      autoComplete={autoComplete}
      isInvalid={error !== undefined}
      validationBehavior="aria"
      {...(error === undefined ? {} : { 'aria-describedby': errorId })}
      className={classes.field ?? ''}
    >
      <Label className={isLabelHidden ? 'visually-hidden' : classes.label} data-field-name={!isLabelHidden}>
        {label}
      </Label>
      {isMultiline ? <TextArea rows={2} {...shared} /> : <Input {...shared} />}
      <FieldError id={errorId} text={error} />
    </AriaTextField>
  )
}
