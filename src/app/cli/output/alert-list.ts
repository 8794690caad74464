// The output of `alert query` for a person: a heading for each name and severity, the most urgent first, and a line for
// each alert.

import type { WireAlert } from '../../../api/v2/schema.ts'
import { severityRank, urgencyOf } from '../../../model/severity.ts'
import { day, hour, minute, second } from '../../../model/time/instant.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { alertTitle, labelChooser } from './alert-names.ts'
import type { Screen } from './screen.ts'

/** The beginning of a list with this many lines may scroll away. */
const longList = 20
const maxUrgentNames = 3

interface Details {
  /** Returns the age or the start of an alert. */
  readonly since: (startsAt: string) => string
  /** Who has acknowledged each fingerprint. */
  readonly acknowledgers: ReadonlyMap<string, string>
}

/** Returns the wrapped lines of the list. A long one ends with a summary. */
export function alertLines(
  alerts: readonly WireAlert[],
  screen: Screen,
  { since, acknowledgers }: Details,
): readonly string[] {
  const urgency = (alert: WireAlert): number =>
    urgencyOf(severityRank({ get: (name) => alert.labels[name] ?? '' }), isSuppressed(alert))
  const sorted = alerts.toSorted((a, b) => urgency(a) - urgency(b) || Date.parse(b.startsAt) - Date.parse(a.startsAt))
  const labelsOf = labelChooser(sorted)
  const groups = Map.groupBy(sorted, ({ labels }) => JSON.stringify([labels.alertname, labels.severity]))
  const lines = [...groups.values()].flatMap((group) => {
    const labels = group.map(labelsOf)
    const [first = [], ...others] = labels
    const shared = first.filter((label) => others.length > 0 && others.every((each) => each.includes(label)))
    const [summary = '', otherSummary] = new Set(group.map(({ annotations }) => annotations.summary ?? ''))
    const title = spaced(alertTitle(group[0]?.labels ?? {}, group.length), shared.join(' '))
    const heading = spaced(title, otherSummary === undefined && summary)
    const rows = group.map((alert, index) => {
      const own = (labels[index] ?? []).filter((label) => !shared.includes(label))
      const ownSummary = otherSummary !== undefined && alert.annotations.summary
      const age = since(alert.startsAt)
      const state = stateOf(alert, acknowledgers.get(alert.fingerprint))
      const line = `  ${spaced(age.padStart(3), own.join(' '), ownSummary, state)}`
      return screen.wrap(line, Math.min(age.length, 3) + 2)
    })
    const headings = screen.fits(heading) || heading === title ? [heading] : [title, `  ${summary}`]
    return [...headings.map((line) => screen.wrap(line)), ...rows]
  })
  return lines.join('\n').split('\n').length < longList ? lines : [...lines, '', screen.wrap(overview(sorted))]
}

/** Returns the time since a time of the API in its largest unit, such as `26m` or `2d`. */
export function ageOf(time: string): string {
  const age = Math.max(new SystemClock().now() - Date.parse(time), 0)
  const [unit, length] = Object.entries({ d: day, h: hour, m: minute }).find(([, each]) => age >= each) ?? ['s', second]
  return `${Math.floor(age / length)}${unit}`
}

function overview(sorted: readonly WireAlert[]): string {
  const bySeverity = Map.groupBy(sorted, ({ labels }) => labels.severity ?? 'without severity')
  const counts = Array.from(bySeverity, ([severity, { length }]) => `${length} ${severity}`)
  const names = [...new Set(sorted.flatMap((each) => (isSuppressed(each) ? [] : (each.labels.alertname ?? []))))]
  const urgent = names.length === 0 ? '' : ` Most urgent: ${names.slice(0, maxUrgentNames).join(', ')}.`
  return `${sorted.length} ${sorted.length === 1 ? 'alert' : 'alerts'}: ${counts.join(', ')}.${urgent}`
}

function isSuppressed({ status }: WireAlert): boolean {
  return status.state === 'suppressed'
}

/** Most alerts are active, so only the other states are named. */
function stateOf({ status: { state, silencedBy, inhibitedBy } }: WireAlert, acknowledger: string | undefined): string {
  const causes = [silencedBy.length > 0 && 'silenced', inhibitedBy.length > 0 && 'inhibited'].filter(Boolean)
  const marks = [state !== 'active' && (causes.join(', ') || state), acknowledger && `acknowledged by ${acknowledger}`]
  return marks.some(Boolean) ? `(${marks.filter(Boolean).join(', ')})` : ''
}

function spaced(...texts: readonly (string | false | undefined)[]): string {
  return texts.filter(Boolean).join('  ')
}
