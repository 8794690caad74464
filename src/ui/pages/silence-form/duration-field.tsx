// The fields for the end and the start of a silence.

import { t } from '@lingui/core/macro'
import { hour } from '../../../model/time/instant.ts'
import { type Choice, ChoiceGroup } from '../../components/field/choice-group.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { TextField } from '../../components/field/text-field.tsx'
import { formatDuration, formatShortTime } from '../../components/time/format-time.ts'
import { formatLocalDateTime, parseLocalDateTime } from '../../components/time/local-date-time.ts'
import { useNow } from '../../components/time/times.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { choiceId, type DurationChoice, type DurationPreset, endTimeOf, presets } from './duration-choice.ts'
import classes from './duration-field.module.css'

interface DurationFieldProps {
  /** The value of a `datetime-local` input. Undefined means that the silence starts now. */
  readonly start: string | undefined
  readonly duration: DurationChoice
  readonly onChange: (duration: DurationChoice) => void
  readonly error: string | undefined
}

export function DurationField({ start, duration, onChange, error }: DurationFieldProps) {
  const zone = useObservable(useServices().settings.timeZone)
  const now = useNow()
  const startTime = (start === undefined ? now : parseLocalDateTime(start, zone)) ?? now
  const end = endTimeOf(duration, { start: startTime, now, zone })
  const offered = withCurrent(presets, duration)
  const choose = (id: string): void => {
    const preset = offered.find(({ choice }) => choiceId(choice) === id)
    onChange(preset?.choice ?? { kind: 'until', text: formatLocalDateTime(end ?? startTime + hour, zone) })
  }
  const choices: readonly Choice<string>[] = [
    ...offered.map(({ text, choice }) => ({ value: choiceId(choice), text })),
    { value: 'until', text: t`custom end` },
  ]
  return (
    <div>
      <ChoiceGroup label={t`Duration`} value={choiceId(duration)} onChange={choose} choices={choices} />
      {duration.kind === 'until' && (
        <DateTimeField
          label={t`End`}
          value={duration.text}
          onChange={(text) => onChange({ kind: 'until', text })}
          error={error}
        />
      )}
      {duration.kind !== 'until' && <FieldError text={error} />}
      {end !== undefined && end > now && (
        <p className={classes.end}>{t`Ends ${formatShortTime(end, now, zone)}, in ${formatDuration(end - now)}`}</p>
      )}
    </div>
  )
}

/** Adds the current duration to the presets if it is missing. This happens when the user recreates a silence with another duration. */
function withCurrent(presets: readonly DurationPreset[], choice: DurationChoice): readonly DurationPreset[] {
  if (choice.kind !== 'for' || presets.some((preset) => choiceId(preset.choice) === choiceId(choice))) return presets
  return [{ text: formatDuration(choice.duration), choice }, ...presets]
}

interface StartFieldProps {
  readonly start: string | undefined
  readonly onChange: (start: string | undefined) => void
  readonly error: string | undefined
}

export function StartField({ start, onChange, error }: StartFieldProps) {
  const { clock, settings } = useServices()
  const zone = useObservable(settings.timeZone)
  return (
    <div>
      <ChoiceGroup
        label={t`Start`}
        value={start === undefined ? 'now' : 'later'}
        onChange={(when) => onChange(when === 'now' ? undefined : formatLocalDateTime(clock.now() + hour, zone))}
        choices={[
          { value: 'now', text: t`now` },
          { value: 'later', text: t`later` },
        ]}
      />
      {start !== undefined && <DateTimeField label={t`Start time`} value={start} onChange={onChange} error={error} />}
    </div>
  )
}

interface DateTimeFieldProps {
  readonly label: string
  readonly value: string
  readonly onChange: (text: string) => void
  readonly error: string | undefined
}

/** A field with the browser's own date picker, which users know and which works well on a phone. */
function DateTimeField({ label, value, onChange, error }: DateTimeFieldProps) {
  const zone = useObservable(useServices().settings.timeZone)
  return (
    <div className={classes.dateTime}>
      <TextField
        label={`${label} (${zone === 'UTC' ? 'UTC' : t`local time`})`}
        type="datetime-local"
        value={value}
        onChange={onChange}
        error={error}
      />
    </div>
  )
}
