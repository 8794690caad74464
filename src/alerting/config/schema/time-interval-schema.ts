// The schema of named time intervals. Follows Alertmanager's timeinterval/timeinterval.go and config/config.go.

import { Location } from '../../../formats/go/time/location.ts'
import { parseShifts } from '../../../model/time/shifts.ts'
import type { TimeInterval } from '../../../model/time/time-interval.ts'
import {
  formatRange,
  formatTimeRange,
  formatWeekdayRange,
  type InclusiveRange,
  parseDayOfMonthRange,
  parseMonthRange,
  parseTimeRange,
  parseWeekdayRange,
  parseYearRange,
  type TimeRange,
} from '../../../model/time/time-range.ts'
import { type Field, member, optional } from '../../../platform/schema/field.ts'
import { list } from '../../../platform/schema/fields/collection-fields.ts'
import { object, type ReportIssueIn } from '../../../platform/schema/fields/object.ts'
import { duration, parsedText, text } from '../../../platform/schema/fields/text-fields.ts'

function range(options: {
  parse: (text: string) => InclusiveRange
  print: (range: InclusiveRange) => string
  hint: string
}): Field<InclusiveRange> {
  return parsedText({ ...options, format: 'range', zero: { begin: 0, end: 0 }, isZero: () => false })
}

const timeMembers = {
  start_time: member(text, 'Start, as `HH:MM`.', { always: true }),
  end_time: member(text, 'End, as `HH:MM`. Not included in the range. Use `24:00` for the end of the day.', {
    always: true,
  }),
}

const timeRange = object<typeof timeMembers, TimeRange>('a time range', timeMembers, {
  zero: { startMinute: 0, endMinute: 0 },
  finish(value, report) {
    try {
      return parseTimeRange({ start_time: value.startTime, end_time: value.endTime })
    } catch (error) {
      report(
        value.startTime === '' ? undefined : 'start_time',
        (error as Error).message,
        timeHint(value.startTime, value.endTime),
      )
      return { startMinute: 0, endMinute: 0 }
    }
  },
  restore(value) {
    const { start_time, end_time } = formatTimeRange(value)
    return { startTime: start_time, endTime: end_time }
  },
})

/** Returns a hint for a range that is invalid, for example because it goes beyond midnight. */
function timeHint(start: string, end: string): string {
  const isTime = (text: string): boolean => /^(?:[01]\d|2[0-3]):[0-5]\d$/.test(text)
  if (!isTime(start) || !isTime(end) || start === end) {
    const advice = 'Use 24-hour HH:MM, with the earlier time first, such as 09:00 and 17:00.'
    // YAML 1.1 reads an unquoted 17:00 as a number in base 60, so a tool that rewrites the file makes it 1020.
    const isConverted = [start, end].some((text) => /^[1-9]\d{2,}$/.test(text))
    return isConverted
      ? `${advice} If a tool such as Ansible generates this file, quote the times in its source.`
      : advice
  }
  const evening = `{start_time: "${start}", end_time: "24:00"}`
  return end === '00:00'
    ? `Write the end of the day as 24:00: times: [${evening}].`
    : `Split the range at midnight: times: [${evening}, {start_time: "00:00", end_time: "${end}"}].`
}

/** The name of a time zone. */
export const location: Field<Location | undefined> = parsedText<Location | undefined>({
  format: 'location',
  zero: undefined,
  parse: (name) => Location.parse(name),
  print: (value) => value?.name ?? '',
  isZero: (value) => value === undefined,
  hint: 'Use a name from the time zone database, such as Europe/Berlin, or UTC.',
})

const recurrence = object('a recurrence', {
  rrule: member(text, 'When shifts begin, as an RFC 5545 rule such as `FREQ=WEEKLY;INTERVAL=3`.'),
  start: member(text, 'When the first shift begins, such as `2026-12-07T09:00`. The rule counts from this time.'),
  duration: member(duration, 'How long each shift lasts in local clock time, such as `7d` or `12h`.'),
})

const intervalMembers = {
  times: member(list(timeRange), 'Times of day. Defaults to the whole day.'),
  weekdays: member(
    list(
      range({
        parse: parseWeekdayRange,
        print: formatWeekdayRange,
        hint: 'Use a weekday or a range, such as monday or monday:friday.',
      }),
    ),
    'Days of the week, such as `monday:friday` or `saturday:sunday`. Defaults to all days.',
    { flow: true },
  ),
  days_of_month: member(
    list(
      range({
        parse: parseDayOfMonthRange,
        print: formatRange,
        hint: 'Use a day or a range, such as 1, 1:15 or -3:-1; -1 is the last day of the month.',
      }),
    ),
    'Days of the month, such as `1:5`, or `-3:-1` for the last three. Defaults to all days.',
    { flow: true },
  ),
  months: member(
    list(
      range({
        parse: parseMonthRange,
        print: formatRange,
        hint: 'Use a month or a range, such as may, 5 or january:march.',
      }),
    ),
    'Months, such as `january:march` or `1:3`. Defaults to all months.',
    { flow: true },
  ),
  years: member(
    list(
      range({ parse: parseYearRange, print: formatRange, hint: 'Use a year or a range, such as 2030 or 2030:2032.' }),
    ),
    'Years, such as `2030:2032`. Defaults to all years.',
    { flow: true },
  ),
  location: member(location, 'Time zone for the other fields, such as `Europe/Berlin`. Defaults to UTC.', {
    flow: true,
  }),
  recurrence: member(optional(recurrence), 'Shifts that repeat, such as every third week.', {
    isExtension: true,
  }),
}

const interval = object<typeof intervalMembers, TimeInterval>('a time interval', intervalMembers, {
  finish({ recurrence: rule, ...fields }, _report, context) {
    if (rule === undefined || context.faultyKeysOf(rule).size > 0) return fields
    const shifts = parseShifts(rule, fields.location ?? Location.utc)
    if ('rule' in shifts) return { ...fields, recurrence: shifts }
    context.reportAt(rule, shifts.key, shifts.message, shifts.hint)
    return fields
  },
  restore: (value) => ({ ...value, recurrence: value.recurrence?.rule }),
})

const namedMembers = {
  name: member(text, 'The name that routes use. Required.', { always: true }),
  time_intervals: member(
    list(interval),
    'The times this name covers. A time must match all keys of at least one entry.',
    { always: true },
  ),
}

/** An entry of `time_intervals`: a name for one or more intervals. */
export const namedTimeIntervals = object('a time interval', namedMembers, {
  finish(value, report: ReportIssueIn<typeof namedMembers>) {
    if (value.name === '') report('name', 'this time interval has no name', 'Add name.')
    return value
  },
})
