// Edits when the silences of a schedule begin.

import { t } from '@lingui/core/macro'
import { ChoiceGroup } from '../../components/field/choice-group.tsx'
import { FieldGroup } from '../../components/field/field-group.tsx'
import { TextField } from '../../components/field/text-field.tsx'
import { language } from '../../i18n/language.ts'
import { type RuleChoice, weekdays } from './rule-choice.ts'
import classes from './schedule-form.module.css'

interface RuleFieldProps {
  readonly choice: RuleChoice
  readonly onChange: (choice: RuleChoice) => void
}

export function RuleField({ choice, onChange }: RuleFieldProps) {
  const { kind, days } = choice
  const change = (fields: Partial<RuleChoice>): void => onChange({ ...choice, ...fields })
  const toggle = (day: string): void =>
    change({ days: days.includes(day) ? days.filter((other) => other !== day) : [...days, day] })
  return (
    <>
      <ChoiceGroup
        label={t`Recurrence`}
        value={kind}
        onChange={(kind) => change({ kind })}
        choices={[
          { value: 'weekly', text: t`days of the week` },
          { value: 'cron', text: 'cron' },
          { value: 'rrule', text: 'RRULE' },
        ]}
      />
      {kind === 'cron' && (
        <TextField
          label={t`Minute, hour, day, month and weekday`}
          value={choice.cron}
          onChange={(cron) => change({ cron })}
        />
      )}
      {kind === 'rrule' && (
        <TextField label={t`Rule (RFC 5545)`} value={choice.rrule} onChange={(rrule) => change({ rrule })} />
      )}
      {kind === 'weekly' && (
        <>
          <FieldGroup label={t`Days`}>
            <div className={classes.days}>
              {weekdays.map((day, index) => (
                <label key={day}>
                  <input type="checkbox" checked={days.includes(day)} onChange={() => toggle(day)} />
                  {weekdayName(index)}
                </label>
              ))}
            </div>
          </FieldGroup>
          <TextField label={t`Start time`} type="time" value={choice.time} onChange={(time) => change({ time })} />
        </>
      )}
    </>
  )
}

function weekdayName(index: number): string {
  // 2024 began on a Monday.
  return new Date(2024, 0, 1 + index).toLocaleDateString(language, { weekday: 'short' })
}
