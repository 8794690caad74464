// The fields for the start and the end of a silence. They use the browser's own date picker, which works well on a
// phone.

import { t } from '@lingui/core/macro'
import { useEffect, useRef, useState } from 'react'
import { day, hour, type Instant } from '../../../../model/time/instant.ts'
import { Button } from '../../../components/button/button.tsx'
import { ChoiceGroup } from '../../../components/field/choice-group.tsx'
import { SelectField } from '../../../components/field/select-field.tsx'
import { TextField } from '../../../components/field/text-field.tsx'
import { formatDayAndTime, formatDuration, formatShortTime } from '../../../components/time/format-time.ts'
import { formatLocalDateTime, parseLocalDateTime } from '../../../components/time/local-date-time.ts'
import { useNow } from '../../../components/time/times.tsx'
import { useObservable } from '../../../observable.ts'
import { useServices } from '../../../services.tsx'
import type { TimeZone } from '../../../settings/settings.ts'
import { type DraftErrors, withInputZone } from '../draft.ts'
import form from '../draft-form.module.css'
import { choiceId, presets } from '../duration-choice.ts'
import type { DraftState } from '../use-draft.ts'
import { RepeatLink } from './repeat-link.tsx'
import classes from './time-fields.module.css'

interface TimeFieldsProps {
  readonly draftState: DraftState
  readonly errors: DraftErrors
  /** False for a silence that has begun. */
  readonly hasStart: boolean
  /** Only a new silence can become a schedule. */
  readonly isNew: boolean
}

/** The zone can be chosen as soon as there is a date to enter. */
export function TimeFields({ draftState, errors, hasStart, isNew }: TimeFieldsProps) {
  const { draft, validated, change } = draftState
  const zone = useObservable(useServices().settings.timeZone)
  const now = useNow()
  const { start, duration, inputZone, firstEntered, entered = [] } = draft
  const { end } = validated
  const lastStart = useRef<number>(undefined)
  useEffect(() => {
    if (validated.errors.start === undefined) lastStart.current = validated.start
  }, [validated])
  const choose = (id: string): void => {
    const preset = presets.find(({ choice }) => choiceId(choice) === id)
    change({
      duration: preset?.choice ?? {
        kind: 'until',
        text: formatLocalDateTime(end ?? validated.start + hour, inputZone),
      },
      // This end follows from the start, so another time zone treats both alike.
      entered: entered.includes('start') ? ['start', 'end'] : [],
    })
  }
  const moveStart = (moved: string): void => {
    // Whoever enters the end Sunday 02:00, and then the start Saturday 22:00, means these four hours.
    const keepsEnd = duration.kind === 'until' && firstEntered === 'end'
    const movesEnd = duration.kind === 'until' && !keepsEnd && end !== undefined
    // While a date is being typed, the start is incomplete. The length then counts from the last complete one.
    const length = movesEnd ? end - (lastStart.current ?? end) : 0
    const at = parseLocalDateTime(moved, inputZone)
    const text = at !== undefined && length > 0 ? formatLocalDateTime(at + length, inputZone) : undefined
    change({
      start: moved,
      firstEntered: keepsEnd ? 'end' : 'start',
      entered: text || entered.includes('end') ? ['start', 'end'] : ['start'],
      ...(text && { duration: { kind: 'until', text } }),
    })
  }
  const moveEnd = (text: string): void =>
    change({
      duration: { kind: 'until', text },
      firstEntered: firstEntered ?? 'end',
      entered: entered.includes('start') ? ['start', 'end'] : ['end'],
    })
  const nextDay = duration.kind === 'until' ? dayAfter(duration.text) : undefined
  const isNextDayMeant =
    errors.duration !== undefined &&
    (parseLocalDateTime(nextDay ?? '', inputZone) ?? 0) > Math.max(validated.start, now)
  const zoneField = <ZoneField value={inputZone} onChange={(chosen) => change(withInputZone(draft, chosen))} />
  return (
    <div className={classes.times}>
      {hasStart && (
        <div className={classes.line}>
          <ChoiceGroup
            label={t`Start`}
            value={start === undefined ? 'now' : 'later'}
            onChange={(when) =>
              change({
                start: when === 'now' ? undefined : formatLocalDateTime(Math.ceil(now / hour) * hour, inputZone),
                firstEntered: duration.kind === 'until' ? 'end' : undefined,
                entered: [...entered.filter((each) => each === 'end'), ...(when === 'now' ? [] : (['start'] as const))],
              })
            }
            choices={[
              { value: 'now', text: t`Now` },
              { value: 'later', text: t`Later` },
            ]}
          />
          {start !== undefined && (
            <>
              <TextField
                label={t`Start time`}
                isLabelHidden
                type="datetime-local"
                value={start}
                onChange={moveStart}
                error={errors.start}
              />
              {zoneField}
            </>
          )}
          {isNew && draft.variants.length === 0 && <RepeatLink draftState={draftState} />}
        </div>
      )}
      <div className={classes.duration}>
        <ChoiceGroup
          label={t`Duration`}
          value={duration.kind === 'typed' ? null : choiceId(duration)}
          onChange={choose}
          choices={[
            ...presets.map(({ text, choice }) => ({ value: choiceId(choice), text })),
            { value: 'until', text: t`Custom end` },
          ]}
        />
        <TextField
          label={t`Other duration`}
          isLabelHidden
          placeholder={t`90m, 3d…`}
          value={duration.kind === 'typed' ? duration.text : ''}
          onChange={(text) => change({ duration: { kind: 'typed', text } })}
          error={duration.kind === 'until' ? undefined : errors.duration}
        />
      </div>
      {start === undefined && (duration.kind === 'morning' || duration.kind === 'monday') && inputZone !== zone && (
        <div className={classes.line}>{zoneField}</div>
      )}
      {duration.kind === 'until' && (
        <div className={classes.line}>
          <TextField
            label={t`End`}
            type="datetime-local"
            value={duration.text}
            onChange={moveEnd}
            error={errors.duration}
          />
          {start === undefined && zoneField}
          {isNextDayMeant && nextDay !== undefined && (
            <Button onClick={() => moveEnd(nextDay)}>{t`End the next day`}</Button>
          )}
        </div>
      )}
      <p className={form.note}>{periodSentence(draftState, now, zone)}</p>
    </div>
  )
}

/** Says when the silence applies, in the page's time zone. Empty while the times are invalid. */
function periodSentence(
  { draft, validated: { start, end, length } }: DraftState,
  now: Instant,
  zone: TimeZone,
): string {
  if (end === undefined || length === undefined) return ''
  const inZone = zone === 'local' && draft.inputZone !== zone ? ` (${t`local time`})` : ''
  // The server moves a start that is in the past.
  if (draft.start === undefined || start <= now)
    return t`Ends ${formatShortTime(end, now, zone) + inZone}, in ${formatDuration(length)}.`
  const from = formatDayAndTime(start, now, zone)
  const to = formatShortTime(end, start, zone) + inZone
  return t`${from} to ${to}, for ${formatDuration(end - start)}.`
}

/** Returns the same time of day on the next date. Both are values of `datetime-local` inputs. */
function dayAfter(text: string): string | undefined {
  const at = parseLocalDateTime(text, 'UTC')
  return at === undefined ? undefined : formatLocalDateTime(at + day, 'UTC')
}

/** Chrome and Safari list zones by names that their cities no longer have. */
const renamedZones: Readonly<Record<string, string>> = {
  'Africa/Asmera': 'Africa/Asmara',
  'America/Buenos_Aires': 'America/Argentina/Buenos_Aires',
  'America/Godthab': 'America/Nuuk',
  'Asia/Calcutta': 'Asia/Kolkata',
  'Asia/Katmandu': 'Asia/Kathmandu',
  'Asia/Rangoon': 'Asia/Yangon',
  'Asia/Saigon': 'Asia/Ho_Chi_Minh',
  'Atlantic/Faeroe': 'Atlantic/Faroe',
  'Europe/Kiev': 'Europe/Kyiv',
}

function ZoneField(props: { readonly value: string; readonly onChange: (zone: string) => void }) {
  const [options] = useState(() =>
    [
      ...new Set([
        'local',
        'UTC',
        ...Intl.supportedValuesOf('timeZone')
          .map((name) => renamedZones[name] ?? name)
          .sort(),
      ]),
    ].map((value) => ({
      value,
      text: value === 'local' ? t`Local time` : value,
    })),
  )
  return <SelectField label={t`Time zone`} isLabelHidden options={options} {...props} />
}
