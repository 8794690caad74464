// Formats schedules and their occurrences as tables, or as JSON.

import type { WireOccurrence, WirePeriod, WireSchedule } from '../../../features/schedules/schema.ts'
import { formatTable } from '../output/align-columns.ts'
import { toMatcher } from '../output/format-silences.ts'
import { jsonLine, localTimes, type OutputFlags } from '../output/output-format.ts'

/** One line for each schedule, followed by their problems. */
export function formatSchedules(schedules: readonly WireSchedule[], flags: OutputFlags): string {
  if (flags.output === 'json') return jsonLine(schedules)
  const rows = schedules.map(({ id, matchers, cron, rrule, timeZone, duration, next, createdBy, comment }) => {
    const first = next.find(({ state }) => state !== 'skipped' && state !== 'expired')
    const when = first === undefined ? 'none' : localTimes(flags)(first.startsAt)
    return [id, matchers.map(toMatcher).join(' '), `${cron ?? rrule} (${timeZone})`, duration, when, createdBy, comment]
  })
  const problems = schedules.map(({ id, problem }) => (problem ? `${id} cannot create silences: ${problem}\n` : ''))
  return formatTable(['ID', 'Matchers', 'Rule', 'Duration', 'Next', 'Created By', 'Comment'], rows) + problems.join('')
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
