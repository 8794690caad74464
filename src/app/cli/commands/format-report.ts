// The report on noisy alerts, as text for a terminal.

import type {
  Objection,
  WireAffectedFirings,
  WireFailures,
  WireFinding,
  WireReport,
  WireReportCounts,
  WireReportedAlert,
  WireRouteEdit,
} from '../../../features/report/schema.ts'
import { formatOrigin } from '../../../model/config-origin.ts'
import { targetLabel } from '../../../model/integration-name.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import { type Duration, day, hour, minute, second } from '../../../model/time/instant.ts'
import { formatTable, trimmedLines } from '../output/align-columns.ts'
import type { Screen } from '../output/screen.ts'
import { singleLine } from './single-line.ts'

type LocalTime = (text: string) => string

/** Configuration that people copy is never wrapped. */
type Line = string | { readonly toCopy: string }

/** Alerts with findings are listed beyond this number. */
const maxAlerts = 20
const maxExamples = 3

const countHeader = ['Sent', 'Before', 'Wake-ups', 'Weekend', 'Escalated', 'Median', 'Answered']

/** The columns that a narrow terminal does without, in this order. */
const minorColumns = ['Weekend', 'Escalated', 'Caused', 'Before', 'Median', 'Answered', 'Wake-ups']

const gapTexts = {
  'no history': 'the history does not go back that far',
  stopped: 'the server was stopped',
  killed: 'the server was killed or crashed',
  dropped: 'entries were dropped',
}

const objectionTexts: Readonly<Record<Objection, string>> = {
  'one incident': 'this may have been a single incident or maintenance window rather than a pattern',
  'some alerts': "only some of the rule's alerts are affected, so look for the cause there",
  critical: 'it is critical, or may be, so look for its cause',
  'would never fire': 'with a longer `for`, the rule would never have fired',
  acknowledged: 'a longer `for` would have hidden an alert that someone acknowledged',
  intended: 'its short repeat_interval looks intentional',
}

/** @param localTime converts a time of the API for the reader */
export function formatReport(report: WireReport, localTime: LocalTime, screen?: Screen): string {
  const { total, unused, alertCount } = report
  const period = formatDuration(Date.parse(report.to) - Date.parse(report.from))
  const before = total.previous === undefined ? '' : ` (${total.previous} in the previous period)`
  const alerts = report.alerts.filter(({ findings }, rank) => rank < maxAlerts || findings.length > 0)
  const alertHeader = ['Alert', 'Caused', ...countHeader]
  const withAdvice = [[...alertHeader, 'Finding', 'Advice', 'Would have meant'], alerts.flatMap(alertRows)] as const
  const wideTable = screen && alerts.length > 0 ? screen.table(...withAdvice) : table(...withAdvice)
  const changes = alerts.flatMap(({ alertname, findings }) =>
    findings.map((finding, index) => [
      `${index === 0 ? '' : finding.objection ? 'Also: ' : 'Or instead: '}${alertname} is ${finding.kind}.`,
      ...culpritLines(finding),
      ...(wideTable || finding.objection
        ? []
        : [`  Advice: ${finding.advice}. Would have meant: ${outcomeOf(finding)}.`]),
      ...changeLines(finding, localTime),
    ]),
  )
  const sections: readonly (readonly Line[])[] = [
    [
      `${counted(total.notifications, 'notification')} in ${period}${before}, ${counted(total.wakings, 'wake-up')} at night (${report.timeZone})`,
      ...report.heartbeats.map(
        ({ alertname, notifications }) => `Counted separately: ${notifications} for the heartbeat ${alertname}.`,
      ),
      ...report.gaps.map(
        ({ cause, from, to }) => `Not counted from ${localTime(from)} to ${localTime(to)}: ${gapTexts[cause]}.`,
      ),
    ],
    report.failures.flatMap((failures) => failureLines(failures, localTime)),
    wideTable ?? table(alertHeader, alerts.map(alertCells), screen),
    alertCount > alerts.length ? [`And ${alertCount - alerts.length} more: add matchers, or use --csv.`] : [],
    table(
      ['Receiver', ...countHeader],
      report.receivers.map((counts) => [counts.receiver, ...countCells(counts)]),
      screen,
    ),
    ...(changes.length + report.failures.length === 0 ? [['No findings.']] : changes),
    [
      ...unused.routes.map((route) => `No alert has reached the route ${route.matchers} (${formatOrigin(route)}).`),
      ...unused.receivers.map((name) => `No alert has reached the receiver ${name}.`),
      ...unused.silences.map(({ id, matchers }) => `No alert has matched the silence ${id} ${matchers}.`),
    ],
  ]
  const format = (line: Line): string =>
    typeof line === 'string' ? (screen?.wrap(line) ?? printable(line)) : printable(line.toCopy)
  return sections
    .filter(({ length }) => length > 0)
    .map((lines) => `${lines.map(format).join('\n')}\n`)
    .join('\n')
}

/** Keeps the indentation, which YAML needs. */
function printable(line: string): string {
  return line.replace(/[^ ].*/s, singleLine)
}

function table(header: readonly string[], rows: readonly (readonly string[])[], screen?: Screen): readonly string[] {
  if (rows.length === 0) return []
  for (let count = 0; screen && count <= minorColumns.length; count++) {
    const dropped = minorColumns.slice(0, count).filter((name) => header.includes(name))
    const kept = (cells: readonly string[]) => cells.filter((_, column) => !dropped.includes(header[column] ?? ''))
    const lines = screen.table(kept(header), rows.map(kept))
    if (lines) return count === 0 ? lines : [...lines, `Also with --output=extended: ${dropped.join(', ')}.`]
  }
  // A name can be too long to have a column beside it.
  if (screen)
    return rows.map(([name, ...cells]) => `${name}  ${cells.map((cell, i) => `${header[i + 1]}: ${cell}`).join(', ')}`)
  const printableRows = rows.map((cells) => cells.map(singleLine))
  return trimmedLines(formatTable(header, printableRows).trimEnd())
}

function alertCells(alert: WireReportedAlert): readonly string[] {
  return [alert.alertname, String(alert.caused), ...countCells(alert)]
}

function alertRows(alert: WireReportedAlert): readonly (readonly string[])[] {
  const counts = alertCells(alert)
  const [first = ['', '', ''], ...others] = alert.findings.map((each) =>
    each.objection ? [each.kind, '-', ''] : [each.kind, each.advice, outcomeOf(each)],
  )
  return [[...counts, ...first], ...others.map((cells) => [...counts.map(() => ''), ...cells])]
}

function countCells(counts: WireReportCounts): readonly string[] {
  const { notifications, previous = '-', wakings, weekend, escalations, firings, answered, medianTimeToAnswer } = counts
  const soon = medianTimeToAnswer === undefined ? '' : ` in ${rounded(medianTimeToAnswer)}`
  const share = firings === 0 ? '-' : `${Math.round((100 * answered) / firings)} %${soon}`
  return [notifications, previous, wakings, weekend, escalations, rounded(counts.medianDuration), share].map(String)
}

function outcomeOf({ saved, later, never }: WireFinding): string {
  if (saved === undefined) return 'not replayed: name this alert, or shorten --last'
  const price = (firings: WireAffectedFirings | undefined, when: string): string =>
    firings?.count
      ? `; ${firings.count} ${when}${firings.acknowledged > 0 ? ` (${firings.acknowledged} acknowledged!)` : ''}`
      : ''
  return `${saved} fewer${price(later, `up to ${rounded(later?.maxDelay)} later`)}${price(never, 'never')}`
}

function failureLines(failures: WireFailures, localTime: LocalTime): readonly string[] {
  const { receiver, integration, attempts, accepted, lastAt, lastError, failingSince, missed } = failures
  const names = withMore(
    missed.alerts.map(({ name }) => name),
    missed.count,
  )
  return [
    `Failed deliveries to ${targetLabel(receiver, integration)}: ${attempts} failed, ${accepted} accepted.`,
    ...(failingSince ? [`  Nothing has arrived since ${localTime(failingSince)}.`] : []),
    ...(missed.count > 0 ? [`  ${counted(missed.count, 'alert')} reached no one: ${names}.`] : []),
    `  The last, at ${localTime(lastAt)}: ${lastError}`,
  ]
}

function culpritLines({ culprits, rule }: WireFinding): readonly string[] {
  if (culprits === undefined) return []
  const names = culprits.alerts.map(({ name, notifications }) => `${name} (${counted(notifications, 'notification')})`)
  const isLocal = rule !== undefined && culprits.count === names.length
  return [
    `  It comes from ${withMore(names, culprits.count)}.`,
    ...(isLocal
      ? ['  Look for the cause there first, because changing the rule also affects all its other alerts.']
      : []),
  ]
}

function withMore(names: readonly string[], count: number): string {
  return [...names, ...(count > names.length ? [`and ${count - names.length} more`] : [])].join('; ')
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`
}

function changeLines(finding: WireFinding, localTime: LocalTime): readonly Line[] {
  const { kind, rule, routes, objection } = finding
  if (objection !== undefined) return [`  No advice: ${objectionTexts[objection]}.`]
  const examples = (['never', 'later'] as const).flatMap((when) =>
    (finding[when]?.alerts ?? [])
      .slice(0, maxExamples)
      .map(
        ({ labels, at, isAcknowledged }) =>
          `  Notified ${when}, for example: ${localTime(at)} ${LabelSet.fromRecord(labels)}${isAcknowledged ? ' (acknowledged!)' : ''}`,
      ),
  )
  return [
    ...(kind === 'silenced'
      ? [
          '  If no one needs this alert, remove its alerting rule and then its silence. Otherwise, narrow the silence, because it also hides other instances and severities.',
        ]
      : []),
    ...(rule === undefined
      ? []
      : [
          '  Add this to the alerting rule. If the rule already has this key, increase its value by this amount:',
          { toCopy: `    ${rule}` },
        ]),
    ...routes.flatMap(editLines),
    ...examples,
  ]
}

/** Lines to paste get no further indentation. */
function editLines(edit: WireRouteEdit): readonly Line[] {
  const toCopy = (text: string): readonly Line[] => text.split('\n').map((line) => ({ toCopy: line }))
  if (edit.paste === undefined)
    return [
      `  Merge this into the route at ${formatOrigin(edit)}. Put a new child route after the existing ones:`,
      ...toCopy(edit.yaml),
    ]
  const { after, replaces, lines } = edit.paste
  const replaced = replaces === 1 ? `line ${after + 1}` : `lines ${after + 1} to ${after + replaces}`
  return [
    `  In the configuration, ${replaces === 0 ? `insert this after line ${after}` : `replace ${replaced} with this`}:`,
    ...toCopy(lines),
  ]
}

function rounded(duration: Duration | undefined): string {
  if (duration === undefined) return '-'
  const unit = [day, hour, minute].find((each) => duration >= 2 * each) ?? second
  return formatDuration(Math.round(duration / unit) * unit)
}
