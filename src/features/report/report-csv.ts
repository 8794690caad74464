// The alerts and receivers of a report as CSV (RFC 4180), for a spreadsheet.

import { type Cell, formatCsv } from '../../model/csv.ts'
import { second } from '../../model/time/instant.ts'
import type { WireFinding, WireReport, WireReportCounts, WireReportedAlert } from './schema.ts'

type Row = WireReportCounts &
  Partial<Pick<WireReportedAlert, 'caused' | 'findings' | 'unreached'>> & { readonly value?: string }

const sums = [
  'notifications',
  'previous',
  'night',
  'weekend',
  'escalations',
  'firings',
  'acknowledged',
  'silenced',
] as const

const pageSums = ['pages', 'escalatedPages', 'answeredPages'] as const

const header = [
  'type',
  'name',
  ...sums,
  'median_seconds',
  'median_seconds_to_answer',
  'finding',
  'advice',
  'saved',
  'later',
  'never',
  'acknowledged_later',
  'acknowledged_never',
  'caused',
  'pages',
  'escalated_pages',
  'answered_pages',
  'reached_no_one',
  'from',
  'to',
]

/**
 * Returns one row for each alert name and each receiver. Of several findings, a row has the first. The rows for the
 * values of a label come first, and a last column has that value.
 */
export function reportCsv({
  from,
  to,
  alerts,
  receivers,
  by,
}: Pick<WireReport, 'from' | 'to' | 'alerts' | 'receivers' | 'by'>): string {
  const rowOf = (type: string, name: string, counts: Row): readonly Cell[] => [
    type,
    name,
    ...cellsOf(counts, counts.findings?.[0]),
    counts.caused,
    ...pageSums.map((key) => counts[key]),
    counts.unreached,
    from,
    to,
    ...(by ? [counts.value] : []),
  ]
  return formatCsv([
    by ? [...header, 'value'] : header,
    ...(by?.values.map((counts) => rowOf('value', counts.value, counts)) ?? []),
    ...(by?.alerts.map((counts) => rowOf('alert and value', counts.alertname, counts)) ?? []),
    ...alerts.map((counts) => rowOf('alert', counts.alertname, counts)),
    ...receivers.map((counts) => rowOf('receiver', counts.receiver, counts)),
  ])
}

function cellsOf(
  counts: WireReportCounts,
  { kind, advice, saved, later, never }: Partial<WireFinding> = {},
): readonly Cell[] {
  const medians = [counts.medianDuration, counts.medianTimeToAnswer].map((time) => time && time / second)
  return [
    ...sums.map((key) => counts[key]),
    ...medians,
    kind,
    advice,
    saved,
    later?.count,
    never?.count,
    later?.acknowledged,
    never?.acknowledged,
  ]
}
