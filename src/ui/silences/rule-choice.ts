// Converts between the rule of a schedule and its fields in the form. A weekly rule is a cron expression that the user
// does not have to write.

import type { WireRecurrence } from '../../features/schedules/schema.ts'
import { language } from '../i18n/language.ts'

/** The names that cron has for them. */
export const weekdays = ['MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT', 'SUN']

/** It keeps the input for all kinds, so switching between them loses nothing. */
export interface RuleChoice {
  readonly kind: 'weekly' | 'cron' | 'rrule'
  readonly days: readonly string[]
  /** Such as `22:00`. */
  readonly time: string
  readonly cron: string
  readonly rrule: string
}

type Rule = Pick<WireRecurrence, 'cron' | 'rrule'>

const examples = { days: ['SAT'], time: '22:00', cron: '0 22 1 * *', rrule: 'FREQ=MONTHLY;BYDAY=2TU;BYHOUR=22' }

/** Returns the simplest choice that has this rule, or an example if there is none. */
export function choiceOf({ cron, rrule }: Rule): RuleChoice {
  if (rrule !== undefined) return { ...examples, kind: 'rrule', rrule }
  if (cron === undefined) return { ...examples, kind: 'weekly' }
  const [, minute = '', hour = '', list = ''] = /^(\d\d?) (\d\d?) \* \* (\S+)$/.exec(cron) ?? []
  const days = list === '*' ? weekdays : list.split(',')
  if (!days.every((day) => weekdays.includes(day))) return { ...examples, kind: 'cron', cron }
  return { ...examples, kind: 'weekly', cron, days, time: `${hour.padStart(2, '0')}:${minute.padStart(2, '0')}` }
}

/** Returns undefined while a weekly rule lacks a day or the time. */
export function ruleOf({ kind, days, time, cron, rrule }: RuleChoice): Rule | undefined {
  if (kind !== 'weekly') return kind === 'cron' ? { cron } : { rrule }
  if (days.length === 0 || time === '') return undefined
  const [hour, minute] = time.split(':').map(Number)
  const chosen = weekdays.filter((day) => days.includes(day))
  return { cron: `${minute} ${hour} * * ${chosen.length === weekdays.length ? '*' : chosen.join()}` }
}

/** Returns the cron expression that repeats a time such as `2027-01-05T01:00` every week. */
export function weeklyRuleAt(dateTime: string): string {
  const at = new Date(`${dateTime}Z`)
  return `${at.getUTCMinutes()} ${at.getUTCHours()} * * ${weekdays.at(at.getUTCDay() - 1)}`
}

/** Returns the name of one of the `weekdays` in the user's language. */
export function weekdayName(day: string): string {
  // 2024 began on a Monday.
  return new Date(2024, 0, 1 + weekdays.indexOf(day)).toLocaleDateString(language, { weekday: 'short' })
}
