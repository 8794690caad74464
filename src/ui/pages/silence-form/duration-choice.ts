// The choices for the end of a silence: after a duration, at 9:00, or at an exact time. All functions are pure.

import { t } from '@lingui/core/macro'
import { formatDuration as durationSyntax } from '../../../model/time/duration.ts'
import { type Duration, hour, type Instant, minute } from '../../../model/time/instant.ts'
import { readTypedDuration } from '../../../model/time/typed-duration.ts'
import { formatDuration, formatShortTime } from '../../components/time/format-time.ts'
import {
  formatLocalDateTime,
  nextMondayAt9,
  nextMorningAt9,
  parseLocalDateTime,
} from '../../components/time/local-date-time.ts'
import type { TimeZone } from '../../settings/settings.ts'

export type DurationChoice =
  | { readonly kind: 'for'; readonly duration: Duration }
  /** @property text such as `90m` or `3d` */
  | { readonly kind: 'typed'; readonly text: string }
  | { readonly kind: 'morning' }
  | { readonly kind: 'monday' }
  /** @property text the value of a `datetime-local` input */
  | { readonly kind: 'until'; readonly text: string }

interface DurationPreset {
  readonly text: string
  readonly choice: DurationChoice
}

export const presets: readonly DurationPreset[] = [
  { text: formatDuration(30 * minute), choice: { kind: 'for', duration: 30 * minute } },
  { text: formatDuration(hour), choice: { kind: 'for', duration: hour } },
  { text: formatDuration(4 * hour), choice: { kind: 'for', duration: 4 * hour } },
  { text: t`Until 9:00`, choice: { kind: 'morning' } },
  { text: t`Until Monday 9:00`, choice: { kind: 'monday' } },
]

/**
 * Returns a string that identifies a choice. It is the same for all exact times, because they are one choice in the
 * form.
 */
export function choiceId(choice: DurationChoice): string {
  return choice.kind === 'for' ? `for ${choice.duration}` : choice.kind
}

interface ChoiceContext {
  /** When the silence starts. */
  readonly start: Instant
  readonly now: Instant
  readonly zone: TimeZone
  /** The zone of an exact time, and of 9:00. By default, that of the page. */
  readonly inputZone?: string
}

/** Returns the end of the silence, or undefined while what the user has typed is incomplete. */
export function endTimeOf(
  choice: DurationChoice,
  { start, now, zone, inputZone = zone }: ChoiceContext,
): Instant | undefined {
  switch (choice.kind) {
    case 'for':
      return start + choice.duration
    case 'typed':
      return endAfter(choice.text, start)
    case 'morning':
      return inZone(nextMorningAt9, Math.max(start, now), inputZone)
    case 'monday':
      return inZone(nextMondayAt9, Math.max(start, now), inputZone)
    case 'until':
      return parseLocalDateTime(choice.text, inputZone)
    default:
      return choice satisfies never
  }
}

/** Applies a rule about the time of day in any zone, by reading that zone's clock as UTC. */
function inZone(next: (after: Instant, zone: 'UTC') => Instant, after: Instant, zone: string): Instant | undefined {
  const found = next(Date.parse(`${formatLocalDateTime(after, zone)}Z`), 'UTC')
  return parseLocalDateTime(formatLocalDateTime(found, 'UTC'), zone)
}

function endAfter(text: string, start: Instant): Instant | undefined {
  const length = readTypedDuration(text)
  return length === undefined ? undefined : start + length
}

/**
 * Returns the preset for a duration, or else its text. It is rounded to minutes, because the server moves the start of
 * a silence a little.
 */
export function choiceFor(length: Duration): DurationChoice {
  const duration = Math.max(1, Math.round(length / minute)) * minute
  const preset = presets.find(({ choice }) => choice.kind === 'for' && choice.duration === duration)
  return preset?.choice ?? { kind: 'typed', text: durationSyntax(duration) }
}

/**
 * Returns for how long a silence will apply, not counting a part in the past. Undefined while its times are invalid.
 * A started minute counts, so that "until 9:00" at 09:10:20 is 23 h 50 m, as the clock suggests.
 */
export function remainingLength(choice: DurationChoice, context: ChoiceContext): Duration | undefined {
  const { start, now } = context
  const length = (endTimeOf(choice, context) ?? start) - Math.max(start, now)
  if (length <= 0) return undefined
  return choice.kind === 'typed' && start >= now ? length : Math.ceil(length / minute) * minute
}

/** Describes a choice, as in `for 4 h`, `until 9:00` or `until 18:30`. A part in the past does not count. */
export function durationText(choice: DurationChoice, context: ChoiceContext): string {
  const end = endTimeOf(choice, context)
  if (end === undefined) return t`until …`
  if (choice.kind === 'for' || choice.kind === 'typed')
    return t`for ${formatDuration(remainingLength(choice, context) ?? 0)}`
  if (context.start <= context.now && (context.inputZone ?? context.zone) === context.zone) {
    if (choice.kind === 'morning') return t`until 9:00`
    if (choice.kind === 'monday') return t`until Monday 9:00`
  }
  return t`until ${formatShortTime(end, context.now, context.zone)}`
}
