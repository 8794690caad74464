// The report on noisy alerts, as text for a terminal.

import type {
  WireAffectedFirings,
  WireFinding,
  WireReport,
  WireReportCounts,
  WireReportedAlert,
} from '../../../features/report/schema.ts'
import { formatOrigin } from '../../../model/config-origin.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import { type Duration, day, hour, minute, second } from '../../../model/time/instant.ts'
import { formatTable } from '../output/align-columns.ts'
import { singleLine } from './single-line.ts'

type LocalTime = (text: string) => string

/** Alerts with findings are listed beyond this number. */
const maxAlerts = 20
const maxExamples = 3

const countHeader = ['Sent', 'Before', 'Night', 'Weekend', 'Escalated', 'Median', 'Answered']

const gapTexts = {
  'no history': 'the history does not go back so far',
  stopped: 'the server was stopped',
  killed: 'the server was killed or had crashed',
  dropped: 'entries were dropped',
}

/** @param localTime converts a time of the API for the reader */
export function formatReport(report: WireReport, localTime: LocalTime): string {
  const { total, unused, alertCount } = report
  const period = formatDuration(Date.parse(report.to) - Date.parse(report.from))
  const before = total.previous === undefined ? '' : ` (${total.previous} in the period before)`
  const alerts = report.alerts.filter(({ findings }, rank) => rank < maxAlerts || findings.length > 0)
  const changes = alerts.flatMap(({ alertname, findings }) =>
    findings.map((finding) => changeLines(alertname, finding, localTime)),
  )
  const sections = [
    [
      `${total.notifications} notification${total.notifications === 1 ? '' : 's'} in ${period}${before}, ${total.night} of them at night (${report.timeZone})`,
      ...report.gaps.map(
        ({ cause, from, to }) => `Not counted from ${localTime(from)} to ${localTime(to)}: ${gapTexts[cause]}.`,
      ),
    ],
    table(['Alert', ...countHeader, 'Finding', 'Advice', 'Would have meant'], alerts.flatMap(alertRows)),
    alertCount > alerts.length ? [`And ${alertCount - alerts.length} more: add matchers, or use --csv.`] : [],
    table(
      ['Receiver', ...countHeader],
      report.receivers.map((counts) => [counts.receiver, ...countCells(counts)]),
    ),
    ...(changes.length === 0 ? [['No findings.']] : changes),
    [
      ...unused.routes.map((route) => `No alert has reached the route ${route.matchers} (${formatOrigin(route)}).`),
      ...unused.receivers.map((name) => `No alert has reached the receiver ${name}.`),
      ...unused.silences.map(({ id, matchers }) => `No alert has matched the silence ${id} ${matchers}.`),
    ],
  ]
  return sections
    .filter(({ length }) => length > 0)
    .map((lines) => `${lines.map(printable).join('\n')}\n`)
    .join('\n')
}

/** Keeps the indentation, which YAML needs. */
function printable(line: string): string {
  return line.replace(/[^ ].*/s, singleLine)
}

function table(header: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  if (rows.length === 0) return []
  return formatTable(
    header,
    rows.map((cells) => cells.map(singleLine)),
  )
    .trimEnd()
    .split(/ *\n/)
}

function alertRows(alert: WireReportedAlert): readonly (readonly string[])[] {
  const counts = [alert.alertname, ...countCells(alert)]
  const [first = ['', '', ''], ...others] = alert.findings.map((each) => [each.kind, each.advice, outcomeOf(each)])
  return [[...counts, ...first], ...others.map((cells) => [...counts.map(() => ''), ...cells])]
}

function countCells(counts: WireReportCounts): readonly string[] {
  const { notifications, previous = '-', night, weekend, escalations, firings, answered, medianTimeToAnswer } = counts
  const soon = medianTimeToAnswer === undefined ? '' : ` in ${rounded(medianTimeToAnswer)}`
  const share = firings === 0 ? '-' : `${Math.round((100 * answered) / firings)} %${soon}`
  return [notifications, previous, night, weekend, escalations, rounded(counts.medianDuration), share].map(String)
}

function outcomeOf({ saved, later, never }: WireFinding): string {
  if (saved === undefined) return 'not replayed: name this alert, or shorten --last'
  const price = (firings: WireAffectedFirings | undefined, when: string): string =>
    firings?.count
      ? `; ${firings.count} ${when}${firings.acknowledged > 0 ? ` (${firings.acknowledged} acknowledged!)` : ''}`
      : ''
  return `${saved} fewer${price(later, `up to ${rounded(later?.maxDelay)} later`)}${price(never, 'never')}`
}

function changeLines(alertname: string, finding: WireFinding, localTime: LocalTime): readonly string[] {
  const { kind, rule, routes } = finding
  const examples = (['never', 'later'] as const).flatMap((when) =>
    (finding[when]?.alerts ?? [])
      .slice(0, maxExamples)
      .map(
        ({ labels, at, isAcknowledged }) =>
          `  Notified ${when}, for example: ${localTime(at)} ${LabelSet.fromRecord(labels)}${isAcknowledged ? ' (acknowledged!)' : ''}`,
      ),
  )
  return [
    `${alertname} is ${kind}.`,
    ...(kind === 'silenced' ? ['  Remove its alerting rule, and then its silence.'] : []),
    ...(rule === undefined
      ? []
      : [
          '  Put this into the alerting rule. If the rule already has this key, increase its value by this much:',
          `    ${rule}`,
        ]),
    ...routes.flatMap((edit) => [
      `  In the route at ${formatOrigin(edit)}, after any routes that it has:`,
      ...edit.yaml.split('\n').map((line) => `    ${line}`),
    ]),
    ...examples,
  ]
}

function rounded(duration: Duration | undefined): string {
  if (duration === undefined) return '-'
  const unit = [day, hour, minute].find((each) => duration >= 2 * each) ?? second
  return formatDuration(Math.round(duration / unit) * unit)
}
