// The choices for the end of a silence: after a duration, on a later day at 9:00, or at an exact time. All functions are pure.

import { t } from '@lingui/core/macro'
import { type Duration, hour, type Instant, minute } from '../../../model/time/instant.ts'
import { formatDuration, formatShortTime } from '../../components/time/format-time.ts'
import { nextMondayAt9, parseLocalDateTime, tomorrowAt9 } from '../../components/time/local-date-time.ts'
import type { TimeZone } from '../../settings/settings.ts'

export type DurationChoice =
  | { readonly kind: 'for'; readonly duration: Duration }
  | { readonly kind: 'tomorrow' }
  | { readonly kind: 'monday' }
  /** @property text the value of a `datetime-local` input */
  | { readonly kind: 'until'; readonly text: string }

export interface DurationPreset {
  readonly text: string
  readonly choice: DurationChoice
}

export const presets: readonly DurationPreset[] = [
  { text: formatDuration(30 * minute), choice: { kind: 'for', duration: 30 * minute } },
  { text: formatDuration(hour), choice: { kind: 'for', duration: hour } },
  { text: formatDuration(4 * hour), choice: { kind: 'for', duration: 4 * hour } },
  { text: t`until tomorrow 9:00`, choice: { kind: 'tomorrow' } },
  { text: t`until Monday 9:00`, choice: { kind: 'monday' } },
]

/** Returns a string that identifies a choice. It is the same for all exact times, because they are one choice in the form. */
export function choiceId(choice: DurationChoice): string {
  return choice.kind === 'for' ? `for ${choice.duration}` : choice.kind
}

interface ChoiceContext {
  /** When the silence starts. */
  readonly start: Instant
  readonly now: Instant
  readonly zone: TimeZone
}

/** Returns the end of the silence, or undefined while the exact time in the form is incomplete. */
export function endTimeOf(choice: DurationChoice, { start, now, zone }: ChoiceContext): Instant | undefined {
  switch (choice.kind) {
    case 'for':
      return start + choice.duration
    case 'tomorrow':
      return tomorrowAt9(Math.max(start, now), zone)
    case 'monday':
      return nextMondayAt9(Math.max(start, now), zone)
    case 'until':
      return parseLocalDateTime(choice.text, zone)
    default:
      return choice satisfies never
  }
}

/** Describes a choice, as in `for 4 h`, `until tomorrow 9:00` or `until 18:30`. */
export function durationText(choice: DurationChoice, context: ChoiceContext): string {
  if (choice.kind === 'for') return t`for ${formatDuration(choice.duration)}`
  if (context.start <= context.now) {
    if (choice.kind === 'tomorrow') return t`until tomorrow 9:00`
    if (choice.kind === 'monday') return t`until Monday 9:00`
  }
  const end = endTimeOf(choice, context)
  return end === undefined ? t`until …` : t`until ${formatShortTime(end, context.now, context.zone)}`
}
