// The bars of the chart of the last day: how many alerts began to fire in each hour. The functions are pure.

import type { WireHistorySummary } from '../../../../features/history/schema.ts'
import { hour, type Instant } from '../../../../model/time/instant.ts'
import { type Severity, severities, severityOf } from '../../../alerts/severity.ts'
import { formatNumber } from '../../../i18n/formats.ts'
import { alertCountText, severityNames } from '../../../i18n/terms.ts'

export interface HourBar {
  /** When the hour begins. */
  readonly start: Instant
  readonly total: number
  /** The number of alerts of each severity that occurs, the most severe first. */
  readonly parts: readonly { readonly severity: Severity; readonly count: number }[]
}

/** Returns a bar for each hour, the oldest first. */
export function toHourBars({
  firstHour,
  firing,
}: Pick<WireHistorySummary, 'firstHour' | 'firing'>): readonly HourBar[] {
  const start = Date.parse(firstHour)
  const bySeverity = Map.groupBy(firing, ({ severity }) => severityOf({ severity }))
  return (firing[0]?.hours ?? []).map((_, index) => {
    const parts = severities.flatMap((severity) => {
      const count = (bySeverity.get(severity) ?? []).reduce((sum, { hours }) => sum + (hours[index] ?? 0), 0)
      return count === 0 ? [] : [{ severity, count }]
    })
    return { start: start + index * hour, total: parts.reduce((sum, { count }) => sum + count, 0), parts }
  })
}

/** Describes a bar, such as `3 alerts: 1 critical, 2 warning`. */
export function barText({ total, parts }: HourBar): string {
  const counts = parts.map(({ severity, count }) => `${formatNumber(count)} ${severityNames[severity]}`)
  return `${alertCountText(total)}: ${counts.join(', ')}`
}
