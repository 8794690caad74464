// The output of `alert query`, in the formats of amtool (cli/format).

import type { WireAlert } from '../../../api/v2/schema.ts'
import { sortUtf8 } from '../../../formats/go/text/compare-utf8.ts'
import { formatTable } from './align-columns.ts'
import { jsonLine, type OutputFlags, timeFormatter } from './output-format.ts'

export function formatAlerts(alerts: readonly WireAlert[], flags: OutputFlags): string {
  if (flags.output === 'json') return jsonLine(alerts)
  const time = timeFormatter(flags)
  const sorted = alerts.toSorted((a, b) => Date.parse(a.startsAt) - Date.parse(b.startsAt))
  if (flags.output === 'simple') {
    return formatTable(
      ['Alertname', 'Starts At', 'Summary', 'State'],
      sorted.map(({ labels, annotations, startsAt, status }) => [
        labels.alertname ?? '',
        time(startsAt),
        annotations.summary ?? '',
        status.state,
      ]),
    )
  }
  return formatTable(
    ['Labels', 'Annotations', 'Starts At', 'Ends At', 'Generator URL', 'State'],
    sorted.map(({ labels, annotations, startsAt, endsAt, generatorURL = '', status }) => [
      formatPairs(labels),
      formatPairs(annotations),
      time(startsAt),
      time(endsAt),
      generatorURL,
      status.state,
    ]),
  )
}

function formatPairs(pairs: Readonly<Record<string, string>>): string {
  return sortUtf8(Object.entries(pairs).map(([name, value]) => `${name}="${value}"`)).join(' ')
}
