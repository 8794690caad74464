// Formats schedules and their occurrences as tables, or as JSON.

import type { WireOccurrence, WirePeriod, WireSchedule } from '../../../features/schedules/schema.ts'
import { creatorText } from '../../../model/silence-names.ts'
import type { Invocation } from '../command.ts'
import { formatTable } from '../output/align-columns.ts'
import { authorLine, toMatcher } from '../output/format-silences.ts'
import { jsonLine, localTimes, type OutputFlags } from '../output/output-format.ts'
import { printList } from '../output/print-list.ts'
import { styled } from '../output/terminal.ts'

/** Prints a row or a block for each schedule, followed by their problems. */
export function printSchedules(
  schedules: readonly WireSchedule[],
  { flags, io }: Pick<Invocation, 'flags' | 'io'>,
): void {
  const time = localTimes(flags)
  const hasNames = schedules.some(({ name }) => name !== undefined)
  const rowOf = (schedule: WireSchedule) => {
    const { id, name = '', matchers, cron, rrule, timeZone, duration, next, comment } = schedule
    const first = next.find(({ state }) => state !== 'skipped' && state !== 'expired')
    const when = first === undefined ? 'none' : time(first.startsAt)
    const rule = `${cron ?? rrule} (${timeZone})`
    const last = hasNames ? [name] : []
    return [id, matchers.map(toMatcher).join(' '), rule, duration, when, creatorText(schedule), comment, ...last]
  }
  const blockOf = (schedule: WireSchedule): readonly string[] => {
    const [, matchers, rule, duration, when] = rowOf(schedule)
    const { id, name, comment } = schedule
    return [
      `${styled('bold', id)}${name ? `  ${name}` : ''}  next: ${when}`,
      `  ${matchers}`,
      `  ${rule} for ${duration}`,
      authorLine(creatorText(schedule), comment),
    ]
  }
  const header = ['ID', 'Matchers', 'Rule', 'Duration', 'Next', 'Created By', 'Comment', ...(hasNames ? ['Name'] : [])]
  printList(schedules, { header, rowOf, blockOf, isPlain: true }, { flags, io })
  const problems = schedules.flatMap(({ id, problem }) => (problem ? `${id} cannot create silences: ${problem}` : []))
  for (const line of flags.output === 'json' ? [] : problems) io.stdout(`${io.screen?.wrap(line) ?? line}\n`)
}

/** Lists the fields in which two versions differ, as in `duration "6h" -> "3h"`. */
export function formatChanges(before: WireSchedule, after: WireSchedule): string {
  const fields = [
    'matchers',
    'cron',
    'rrule',
    'timeZone',
    'duration',
    'start',
    'until',
    'exceptions',
    'comment',
    'annotations',
  ] as const
  const textOf = (schedule: WireSchedule, field: (typeof fields)[number]): string =>
    field === 'matchers' ? schedule.matchers.map(toMatcher).join(' ') : (JSON.stringify(schedule[field]) ?? 'none')
  return fields
    .filter((field) => textOf(before, field) !== textOf(after, field))
    .map((field) => `${field} ${textOf(before, field)} -> ${textOf(after, field)}`)
    .join(', ')
}

/** One line for each occurrence. */
export function formatOccurrences(
  occurrences: readonly (WirePeriod & Partial<WireOccurrence>)[],
  flags: OutputFlags,
): string {
  if (flags.output === 'json') return jsonLine(occurrences)
  const time = localTimes(flags)
  const rows = occurrences.map((each) => [
    time(each.startsAt),
    time(each.endsAt),
    each.state ?? 'planned',
    each.silenceID ?? '',
  ])
  return formatTable(['Starts At', 'Ends At', 'State', 'Silence'], rows)
}
