// A radio group in which all choices are visible at once.

import { Label, Radio, RadioGroup } from 'react-aria-components'
import { formatNumber } from '../../i18n/formats.ts'
import classes from './choice-group.module.css'

interface ChoiceGroupProps<Value extends string> {
  readonly label: string
  readonly isLabelHidden?: boolean
  /** Null if none is chosen. */
  readonly value: Value | null
  readonly onChange: (value: Value) => void
  readonly choices: readonly Choice<Value>[]
}

export interface Choice<Value extends string> {
  readonly value: Value
  readonly text: string
  readonly count?: number
}

export function ChoiceGroup<Value extends string>(props: ChoiceGroupProps<Value>) {
  const { label, isLabelHidden = false, value, onChange, choices } = props
  return (
    <RadioGroup
      value={value}
      onChange={(chosen) => onChange(chosen as Value)} // `chosen` is the value of one of the choices
      orientation="horizontal"
      className={classes.group ?? ''}
    >
      <Label className={isLabelHidden ? 'visually-hidden' : classes.label} data-field-name={!isLabelHidden}>
        {label}
      </Label>
      <div className={classes.choices}>
        {choices.map(({ value: each, text, count }) => (
          <Radio key={each} value={each} className={classes.choice ?? ''}>
            {text}
            {count !== undefined && <span className={classes.count}> {formatNumber(count)}</span>}
          </Radio>
        ))}
      </div>
    </RadioGroup>
  )
}
