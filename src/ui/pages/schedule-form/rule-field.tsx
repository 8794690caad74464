// Edits when the silences of a schedule begin.

import { t } from '@lingui/core/macro'
import { ChoiceGroup } from '../../components/field/choice-group.tsx'
import { FieldGroup } from '../../components/field/field-group.tsx'
import { TextField } from '../../components/field/text-field.tsx'
import { type RuleChoice, weekdayName, weekdays } from '../../silences/rule-choice.ts'
import form from '../silence-form/draft-form.module.css'
import classes from './schedule-form.module.css'

interface RuleFieldProps {
  readonly choice: RuleChoice
  readonly onChange: (change: Partial<RuleChoice>) => void
}

export function RuleField({ choice, onChange }: RuleFieldProps) {
  const { kind, days } = choice
  const toggle = (day: string): void =>
    onChange({ days: days.includes(day) ? days.filter((other) => other !== day) : [...days, day] })
  return (
    <>
      <ChoiceGroup
        label={t`Recurrence`}
        value={kind}
        onChange={(kind) => onChange({ kind })}
        choices={[
          { value: 'weekly', text: t`Days of the week` },
          { value: 'cron', text: 'Cron' },
          { value: 'rrule', text: 'RRULE' },
        ]}
      />
      {kind === 'cron' && (
        <div>
          <TextField label={t`Cron rule`} value={choice.cron} onChange={(cron) => onChange({ cron })} />
          <p className={form.note}>{t`Minute, hour, day, month and weekday`}</p>
        </div>
      )}
      {kind === 'rrule' && (
        <TextField label={t`Rule (RFC 5545)`} value={choice.rrule} onChange={(rrule) => onChange({ rrule })} />
      )}
      {kind === 'weekly' && (
        <>
          <FieldGroup label={t`Days`}>
            <div className={classes.days}>
              {weekdays.map((day) => (
                <label key={day}>
                  <input type="checkbox" checked={days.includes(day)} onChange={() => toggle(day)} />
                  {weekdayName(day)}
                </label>
              ))}
            </div>
          </FieldGroup>
          <div className={classes.pair}>
            <TextField label={t`Start time`} type="time" value={choice.time} onChange={(time) => onChange({ time })} />
          </div>
        </>
      )}
    </>
  )
}
