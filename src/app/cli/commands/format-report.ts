// The report on noisy alerts, as text for a terminal.

import type {
  Objection,
  WireAffectedFirings,
  WireFailures,
  WireFinding,
  WireForgotten,
  WireLabelRows,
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
import { unroutedLines } from '../output/unrouted-lines.ts'
import { singleLine } from './single-line.ts'

type LocalTime = (text: string) => string

/** Configuration that people copy is never wrapped. */
type Line = string | { readonly toCopy: string }

/** Alerts with findings are listed beyond this number. */
const maxAlerts = 20
const maxValues = 100
const maxExamples = 3

const countHeader = ['Pages', 'Sent', 'Before', 'Wake-ups', 'Weekend', 'Escalated', 'Duration']

const alertHeader = ['Caused', ...countHeader, 'Answered']

/** The columns that a narrow terminal does without, in this order. */
const minorColumns = [
  'Weekend',
  'Caused',
  'Before',
  'Duration',
  'Escalated',
  'Answered',
  'Wake-ups',
  'Answered in time',
]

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
  const { total, unused, unrouted, forgotten, alertCount, by } = report
  const period = formatDuration(Math.round((Date.parse(report.to) - Date.parse(report.from)) / second) * second)
  const before = total.previous === undefined ? '' : ` (${total.previous} in the previous period)`
  const alerts = report.alerts.filter(({ findings }, rank) => rank < maxAlerts || findings.length > 0)
  const withAdvice = [
    ['Alert', ...alertHeader, 'Finding', 'Advice', 'Would have meant'],
    alerts.flatMap(alertRows),
  ] as const
  // Advice is for all alerts of a name, so it does not belong into the row of one value.
  const wideTable = by
    ? undefined
    : screen && alerts.length > 0
      ? fittedTable(...withAdvice, { screen, droppable: minorColumns.slice(0, 1) })
      : table(...withAdvice)
  const alertTables = by
    ? labelTables(by, screen)
    : [
        wideTable ??
          table(
            ['Alert', ...alertHeader],
            alerts.map((alert) => [alert.alertname, ...alertCells(alert)]),
            screen,
          ),
        moreRows(alertCount - alerts.length),
      ]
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
      `${counted(total.pages, 'page')} from ${localTime(report.from)} to ${localTime(report.to)}`,
      ...report.heartbeats.map(
        ({ alertname, notifications }) => `Counted separately: ${notifications} for the heartbeat ${alertname}.`,
      ),
      ...report.gaps.map(
        ({ cause, from, to }) => `Not counted from ${localTime(from)} to ${localTime(to)}: ${gapTexts[cause]}.`,
      ),
    ],
    unrouted.count === 0
      ? []
      : [
          `${counted(unrouted.count, 'alert')} reached no one: no route with a receiver matched, and the root route has no integrations.`,
          ...unroutedLines(unrouted, localTime),
        ],
    report.failures.flatMap((failures) => failureLines(failures, localTime)),
    forgottenLines(forgotten, localTime),
    ...alertTables,
    table(['Receiver', ...countHeader, 'Answered in time'], report.receivers.map(receiverCells), screen),
    ...(changes.length + report.failures.length + unrouted.count + forgotten.count === 0
      ? [['No findings.']]
      : changes),
    [
      ...unused.routes.map((route) => `No alert has reached the route ${route.matchers} (${formatOrigin(route)}).`),
      ...unused.receivers.map((name) => `No alert has reached the receiver ${name}.`),
      ...unused.silences.map(({ id, matchers, schedule, startsAt, ...origin }) => {
        const name = schedule === undefined ? `silence ${id}` : `schedule ${schedule}`
        return `No alert has matched the ${name} ${matchers}, since ${localTime(startsAt)} by ${byline(origin)}`
      }),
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
  const lines = screen && fittedTable(header, rows, { screen, droppable: minorColumns })
  if (lines) return lines
  // A name can be too long to have a column beside it.
  if (screen)
    return rows.map(([name, ...cells]) => `${name}  ${cells.map((cell, i) => `${header[i + 1]}: ${cell}`).join(', ')}`)
  const printableRows = rows.map((cells) => cells.map(singleLine))
  return trimmedLines(formatTable(header, printableRows).trimEnd())
}

/** Drops as few of the first `droppable` columns as possible. Returns undefined if the table is too wide even so. */
function fittedTable(
  header: readonly string[],
  rows: readonly (readonly string[])[],
  { screen, droppable }: { readonly screen: Screen; readonly droppable: readonly string[] },
): readonly string[] | undefined {
  for (let count = 0; count <= droppable.length; count++) {
    const dropped = droppable.slice(0, count).filter((name) => header.includes(name))
    const kept = (cells: readonly string[]) => cells.filter((_, column) => !dropped.includes(header[column] ?? ''))
    const lines = screen.table(kept(header), rows.map(kept))
    if (lines) return count === 0 ? lines : [...lines, `Also with --output=extended: ${dropped.join(', ')}.`]
  }
  return undefined
}

function moreRows(count: number): readonly string[] {
  return count > 0 ? [`And ${count} more: add matchers, or use --csv.`] : []
}

function labelTables(by: WireLabelRows, screen: Screen | undefined): readonly (readonly string[])[] {
  const shown = (value: string): string => value || `(no ${by.label})`
  const values = by.values.slice(0, maxValues).map((row) => [shown(row.value), ...alertCells(row)])
  const alerts = by.alerts
    .slice(0, maxAlerts)
    .map((row) => [`${row.alertname} (${row.value || `no ${by.label}`})`, ...alertCells(row)])
  return [
    table([by.label, ...alertHeader], values, screen),
    moreRows(by.valueCount - values.length),
    table([`Alert (${by.label})`, ...alertHeader], alerts, screen),
    moreRows(by.alertCount - alerts.length),
  ]
}

function alertRows(alert: WireReportedAlert): readonly (readonly string[])[] {
  const counts = [alert.alertname, ...alertCells(alert)]
  const [first = ['', '', ''], ...others] = alert.findings.map((each) =>
    each.objection ? [each.kind, '-', ''] : [each.kind, each.advice, outcomeOf(each)],
  )
  return [[...counts, ...first], ...others.map((cells) => [...counts.map(() => ''), ...cells])]
}

function alertCells(row: WireReportCounts & { readonly caused: number }): readonly string[] {
  return [String(row.caused), ...countCells(row), answerCell(row.answered, row.firings, row.medianTimeToAnswer)]
}

function receiverCells(row: WireReport['receivers'][number]): readonly string[] {
  return [row.receiver, ...countCells(row), answerCell(row.answeredPages, row.pages, row.medianTimeToAnswer)]
}

function countCells(counts: WireReportCounts): readonly string[] {
  const { pages, notifications, previous = '-', wakings, weekend, escalatedPages, medianDuration } = counts
  return [pages, notifications, previous, wakings, weekend, escalatedPages, rounded(medianDuration)].map(String)
}

function answerCell(answered: number, all: number, median: Duration | undefined): string {
  if (all === 0) return '-'
  // One missed page among 300 is not 100 %.
  const percent = Math.min(Math.round((100 * answered) / all), answered < all ? 99 : 100)
  return `${percent} %${median === undefined ? '' : ` in ${rounded(median)}`}`
}

function outcomeOf({ saved, later, never }: WireFinding): string {
  if (saved === undefined) return 'not replayed: name this alert, or choose a shorter period'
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

function forgottenLines({ count, alerts }: WireForgotten, localTime: LocalTime): readonly string[] {
  const lines = alerts.slice(0, maxAlerts).map(({ name, cause, since, ...origin }) => {
    const text =
      cause === 'silenced'
        ? `never sent, began ${localTime(since)}, and is silenced`
        : `acknowledged ${localTime(since)}`
    return `  ${name}: ${text} by ${byline(origin)}`
  })
  if (count > lines.length) lines.push(`  And ${count - lines.length} more: add matchers.`)
  return count === 0 ? [] : [`Still firing, and perhaps forgotten: ${counted(count, 'alert')}.`, ...lines]
}

function byline({ createdBy, comment }: Readonly<Record<'createdBy' | 'comment', string>>): string {
  return comment === '' ? createdBy : `${createdBy}: ${comment}`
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
