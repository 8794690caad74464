// The flags that describe a schedule, and their conversion to the fields of the API.

import type { WirePostableSchedule } from '../../../features/schedules/schema.ts'
import { text, texts } from '../../../platform/command-line/flag-kinds.ts'
import type { Invocation } from '../command.ts'
import { matcherMode, readPairs } from '../read-arguments.ts'

/** They have no defaults, because `schedule update` changes only what is given. */
export const recurrenceFlags = {
  cron: text({ placeholder: 'EXPRESSION', help: 'When each silence begins, such as `0 22 * * SAT`.' }),
  rrule: text({
    placeholder: 'RULE',
    help: 'The same, as an RFC 5545 rule such as `FREQ=MONTHLY;BYDAY=2TU;BYHOUR=22`.',
  }),
  duration: text({ short: 'd', placeholder: 'DURATION', help: 'Duration of each silence, such as 30m or 4h.' }),
  'time-zone': text({ placeholder: 'NAME', help: 'Time zone, such as Europe/Berlin. New schedules default to UTC.' }),
  start: text({ placeholder: 'DATE', help: 'First day or time, such as `2026-01-31` or `2026-01-31T22:00`.' }),
  until: text({ placeholder: 'DATE', help: 'Last day or time at which a silence may begin.' }),
  except: texts({ placeholder: 'DATE', help: 'A day or time at which no silence begins. Repeatable.' }),
}

/** The flags of `schedule add` and `schedule update`. */
export const scheduleFlags = {
  name: text({ placeholder: 'NAME', help: 'A unique name, which commands take in place of the id.' }),
  ...recurrenceFlags,
  comment: text({ short: 'c', placeholder: 'COMMENT', help: 'Comment, such as the reason for the silences.' }),
  annotation: texts({ placeholder: 'NAME=VALUE', help: 'Annotation for each silence. Repeatable.' }),
}

/** Returns the texts of a recurrence that the command line has. */
export function recurrenceFields(flags: Invocation<typeof recurrenceFlags>['flags']): [string, string][] {
  const { cron, rrule, duration, 'time-zone': timeZone, start, until } = flags
  return Object.entries({ cron, rrule, duration, timeZone, start, until }).filter(([, value]) => value !== '')
}

/**
 * Returns the schedule with the changes that the flags ask for. Exceptions and annotations are added to the existing
 * ones.
 */
export function withFlags(
  schedule: WirePostableSchedule,
  flags: Invocation<typeof scheduleFlags>['flags'],
): WirePostableSchedule {
  const annotations = readPairs(flags.annotation, { what: 'annotations', mode: matcherMode(flags) })
  return {
    ...schedule,
    ...(flags.name !== '' && { name: flags.name }),
    ...((flags.cron || flags.rrule) && { cron: '', rrule: '' }),
    ...Object.fromEntries(recurrenceFields(flags)),
    exceptions: [...new Set([...(schedule.exceptions ?? []), ...flags.except])],
    comment: flags.comment || schedule.comment,
    annotations: { ...schedule.annotations, ...annotations },
  }
}
