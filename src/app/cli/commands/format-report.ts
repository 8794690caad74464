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
import { formatTable } from '../output/align-columns.ts'
import { singleLine } from './single-line.ts'

type LocalTime = (text: string) => string

/** Alerts with findings are listed beyond this number. */
const maxAlerts = 20
const maxExamples = 3

const countHeader = ['Sent', 'Before', 'Wake-ups', 'Weekend', 'Escalated', 'Median', 'Answered']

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
export function formatReport(report: WireReport, localTime: LocalTime): string {
  const { total, unused, alertCount } = report
  const period = formatDuration(Date.parse(report.to) - Date.parse(report.from))
  const before = total.previous === undefined ? '' : ` (${total.previous} in the previous period)`
  const alerts = report.alerts.filter(({ findings }, rank) => rank < maxAlerts || findings.length > 0)
  const changes = alerts.flatMap(({ alertname, findings }) =>
    findings.map((finding, index) => [
      `${index === 0 ? '' : finding.objection ? 'Also: ' : 'Or instead: '}${alertname} is ${finding.kind}.`,
      ...culpritLines(finding),
      ...changeLines(finding, localTime),
    ]),
  )
  const sections = [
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
    table(['Alert', 'Caused', ...countHeader, 'Finding', 'Advice', 'Would have meant'], alerts.flatMap(alertRows)),
    alertCount > alerts.length ? [`And ${alertCount - alerts.length} more: add matchers, or use --csv.`] : [],
    table(
      ['Receiver', ...countHeader],
      report.receivers.map((counts) => [counts.receiver, ...countCells(counts)]),
    ),
    ...(changes.length + report.failures.length === 0 ? [['No findings.']] : changes),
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
  const counts = [alert.alertname, String(alert.caused), ...countCells(alert)]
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

function changeLines(finding: WireFinding, localTime: LocalTime): readonly string[] {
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
          `    ${rule}`,
        ]),
    ...routes.flatMap(editLines),
    ...examples,
  ]
}

/** Lines to paste get no further indentation. */
function editLines(edit: WireRouteEdit): readonly string[] {
  if (edit.paste === undefined)
    return [
      `  Merge this into the route at ${formatOrigin(edit)}. Put a new child route after the existing ones:`,
      ...edit.yaml.split('\n'),
    ]
  const { after, replaces, lines } = edit.paste
  const replaced = replaces === 1 ? `line ${after + 1}` : `lines ${after + 1} to ${after + replaces}`
  return [
    `  In the configuration, ${replaces === 0 ? `insert this after line ${after}` : `replace ${replaced} with this`}:`,
    ...lines.split('\n'),
  ]
}

function rounded(duration: Duration | undefined): string {
  if (duration === undefined) return '-'
  const unit = [day, hour, minute].find((each) => duration >= 2 * each) ?? second
  return formatDuration(Math.round(duration / unit) * unit)
}
