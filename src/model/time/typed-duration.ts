// Reads durations as people type them. The configuration and Alertmanager's flags have stricter formats (duration.ts).

import { type Duration, day, hour, minute, second } from './instant.ts'

const units: readonly (readonly [names: RegExp, length: Duration])[] = [
  [/^(?:y|years?|年)$/, 365 * day],
  [/^(?:w|wks?|weeks?|周)$/, 7 * day],
  [/^(?:d|days?|天)$/, day],
  [/^(?:h|hrs?|hours?|小时)$/, hour],
  [/^(?:m|mins?|minutes?|分钟?)$/, minute],
  [/^(?:s|secs?|seconds?|秒)$/, second],
  [/^ms$/, 1],
]

/** The longest duration that Go has. */
const maxDuration: Duration = 292 * 365 * day

/** Whether a text has a capital `M` that may mean months, as in Grafana. In `1H30M`, it cannot. */
export function mayMeanMonths(typed: string): boolean {
  return /^\s*(?:\d+ *[yY][a-z]* *)?[\d.,]+ *M(?![a-zA-Z])/.test(typed)
}

/**
 * Reads a text such as `90m`, `2 days`, `1 h 30 min`, `1.5h` or `1h30`. Larger units come first. Returns undefined for
 * anything else, such as a number without a unit, which may mean minutes or hours.
 */
export function readTypedDuration(typed: string): Duration | undefined {
  if (mayMeanMonths(typed)) return undefined
  const text = typed
    .trim()
    .toLowerCase()
    .replace(/(?<=\d ?h ?[0-5]\d)$/, 'm')
  const parts = [...text.matchAll(/(\d+(?:[.,]\d\d?)?) *(\p{L}+)(?: and |,? *)/guy)]
  if (parts.map(([part]) => part).join('') !== text || text === '') return undefined
  let total = 0
  let previous = Number.POSITIVE_INFINITY
  for (const [, count = '', name = ''] of parts) {
    const [, length] = units.find(([names]) => names.test(name)) ?? []
    if (length === undefined || length >= previous) return undefined
    total += Number(count.replace(',', '.')) * length
    previous = length
  }
  return total <= maxDuration ? Math.round(total) : undefined
}
