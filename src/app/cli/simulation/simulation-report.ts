// Formats the result of `tocsin simulate` for people.

import type { WireAffectedAlerts, WireNotificationCounts, WireSimulation } from '../../../features/simulation/schema.ts'
import { targetLabel } from '../../../model/integration-name.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { formatTable } from '../output/align-columns.ts'
import { unroutedLines } from '../output/unrouted-lines.ts'

const maxListedAlerts = 20

const stops = {
  flood:
    'The simulation stopped at that point because the configuration causes a flood of notifications. Check group_interval and repeat_interval.',
  'running floods':
    'The simulation stopped at that point because the running configuration causes a flood of notifications.',
  timeout: 'The simulation stopped at that point because it took too long. Check group_interval, or raise --timeout.',
}

const caveats = {
  'config changed':
    'The server loaded a configuration during this period or the day before. Any changes in it are included in the differences.',
  'receivers failed': 'Receivers failed during this period. In the simulation, they accept everything immediately.',
  cluster:
    'Notifications sent by other replicas while this one was down or disconnected are not in this history, and count as added.',
  'older alerts': 'Some alerts were already firing before the replayed period. Their notification times may differ.',
  overrides:
    'A member of a rota covered for another. Overrides are not replayed, so such swaps may appear as differences.',
  'escalate now': 'Someone used Escalate now. That is not replayed, so its notifications may appear as differences.',
}

const notCompared = {
  withServer: 'Not compared: template files, and secrets such as webhook URLs.',
  withFile: 'Not compared: the settings of receivers, such as addresses and texts. That needs a running server.',
}

/** The alerts that would be lost, the summary, and then the differences from the most to the least important. */
export function simulationReport(result: WireSimulation, localTime: (time: string) => string): string {
  const { from, to, events, stopped, total, receivers, hours, failures, settings, unrouted } = result
  const { changed = [] } = settings ?? {}
  const summary = [
    `Replayed ${events} events from ${localTime(from)} to ${localTime(to)}.`,
    ...(stopped === undefined ? [] : [stops[stopped]]),
    `Notifications: ${total.sent} were sent, ${total.simulated} would have been sent${describeChange(total)}.`,
    ...escalationLines(result),
    ...(differs(total) || failures.length + changed.length > 0 ? [] : ['No difference.']),
    ...(changed.length === 0
      ? []
      : [`Receivers whose settings differ from those on the server: ${changed.join(', ')}.`]),
    ...(differs(total) ? [] : [settings ? notCompared.withServer : notCompared.withFile]),
  ]
  const sections = [
    unrouted === undefined
      ? []
      : [
          `Alerts that would have reached no one, because no route takes them and the root route has no integrations: ${unrouted.count}`,
          ...unroutedLines(unrouted, localTime),
        ],
    summary,
    failures.map(
      ({ receiver, integration, count, error }) =>
        `${targetLabel(receiver, integration)} could not render ${count} of its messages: ${error}`,
    ),
    alertLines('Alerts that no receiver would have been notified of', result.noLongerNotified, localTime),
    alertLines('Alerts that would have gone to other receivers', result.rerouted, localTime),
    alertLines('Additional alerts that a receiver would have been notified of', result.newlyNotified, localTime),
    tableLines(
      'Receiver',
      receivers.map((counts) => [counts.receiver, counts]),
    ),
    tableLines(
      'Hour with differences',
      hours.filter(differs).map((counts) => [localTime(counts.at), counts]),
    ),
    differs(total) ? result.caveats.map((caveat) => `Note: ${caveats[caveat]}`) : [],
  ]
  // The names of labels come from outside, and must not control the terminal.
  const printable = (line: string): string => `${line.trimEnd().replaceAll(/\p{Cc}/gu, ' ')}\n`
  return sections
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map(printable).join(''))
    .join('\n')
}

function escalationLines({ escalations }: WireSimulation): readonly string[] {
  if (escalations.length === 0) return []
  const total = escalations.reduce((sum, { count }) => sum + count, 0)
  return [
    `Escalations: there would have been ${total} (${escalations.map(({ receiver, count }) => `${count} to ${receiver}`).join(', ')}).`,
  ]
}

function differs({ sent, simulated, added, removed, moved }: WireNotificationCounts): boolean {
  return sent !== simulated || added + removed + moved > 0
}

function describeChange({ sent, simulated }: WireNotificationCounts): string {
  const change = Math.abs(simulated - sent)
  if (change === 0 || sent === 0) return ''
  return `: ${change} ${simulated < sent ? 'fewer' : 'more'} (${Math.round((100 * change) / sent)} %)`
}

function alertLines(
  title: string,
  { count, alerts }: WireAffectedAlerts,
  localTime: (time: string) => string,
): readonly string[] {
  if (count === 0) return []
  return [
    `${title}: ${count}`,
    ...alerts
      .slice(0, maxListedAlerts)
      .map(
        ({ labels, at, receivers, insteadOf }) =>
          `  ${LabelSet.fromRecord(labels)} at ${localTime(at)}, to ${receivers.join(', ')}${insteadOf ? ` instead of ${insteadOf.join(', ')}` : ''}`,
      ),
    ...(count > maxListedAlerts ? [`  … and ${count - maxListedAlerts} more`] : []),
  ]
}

function tableLines(title: string, rows: readonly (readonly [string, WireNotificationCounts])[]): readonly string[] {
  if (rows.length === 0) return []
  const cells = rows.map(([name, { sent, simulated, removed, added, moved }]) =>
    [name, sent, simulated, removed, added, moved].map(String),
  )
  return formatTable([title, 'Sent', 'Simulated', 'Removed', 'Added', 'At another time'], cells).trimEnd().split('\n')
}
