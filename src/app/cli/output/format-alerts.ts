// The output of `alert query`, in the formats of amtool (cli/format), or for a Screen.

import type { WireAlert } from '../../../api/v2/schema.ts'
import { sortUtf8 } from '../../../formats/go/text/compare-utf8.ts'
import type { Invocation } from '../command.ts'
import { ageOf, alertLines } from './alert-list.ts'
import { timeFormatter } from './output-format.ts'
import { printList } from './print-list.ts'
import { printLines } from './terminal.ts'

/** @param acknowledgers who has acknowledged each fingerprint. Only a Screen shows that. */
export function printAlerts(
  alerts: readonly WireAlert[],
  acknowledgers: ReadonlyMap<string, string>,
  { flags, io }: Pick<Invocation, 'flags' | 'io'>,
): void {
  const time = timeFormatter(flags)
  const order = (a: WireAlert, b: WireAlert): number => Date.parse(a.startsAt) - Date.parse(b.startsAt)
  const isSimple = flags.output === 'simple'
  const header = isSimple
    ? ['Alertname', 'Starts At', 'Summary', 'State']
    : ['Labels', 'Annotations', 'Starts At', 'Ends At', 'Generator URL', 'State']
  const rowOf = ({ labels, annotations, startsAt, endsAt, generatorURL = '', status }: WireAlert) =>
    isSimple
      ? [labels.alertname ?? '', time(startsAt), annotations.summary ?? '', status.state]
      : [formatPairs(labels), formatPairs(annotations), time(startsAt), time(endsAt), generatorURL, status.state]
  const since = io.screen?.hasDateFormat ? time : ageOf
  if (io.screen) printLines(io, alertLines(alerts, io.screen, { since, acknowledgers }))
  else printList(alerts, { header, rowOf, order }, { flags, io })
}

function formatPairs(pairs: Readonly<Record<string, string>>): string {
  return sortUtf8(Object.entries(pairs).map(([name, value]) => `${name}="${value}"`)).join(' ')
}
