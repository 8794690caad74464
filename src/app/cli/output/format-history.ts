// Formats entries of the history as lines.

import type { WireHistoryEntry } from '../../../features/history/schema.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { alertTitle, labelChooser } from './alert-names.ts'
import type { Screen } from './screen.ts'
import { styled } from './terminal.ts'

/** Returns the time and the text of an entry. Its times are those of the API. */
export function entryLine({ at, until, times = 1, kind, text }: WireHistoryEntry): string {
  // The text of failed attempts has their number.
  const count = kind === 'attempt failed' ? '' : `${times} times `
  return `${at}  ${text}${until === undefined ? '' : ` (${count}until ${until})`}`
}

type Entries = readonly WireHistoryEntry[]

/**
 * Lays out entries for a person. An entry about the same alert as the one before is indented, and does not name it.
 * @param printed the entries that are already on the screen, from whose alerts the new ones must differ
 */
export function entryLines(
  entries: Entries,
  printed: Entries,
  screen: Screen,
  time: (text: string) => string,
): readonly string[] {
  const soleAlert = (entry?: WireHistoryEntry) => (entry?.alertCount === 1 ? entry.alerts[0] : undefined)
  const alerts = [...printed, ...entries].flatMap((entry) => soleAlert(entry) ?? [])
  const labelsOf = labelChooser(alerts, { isPartial: true })
  return entries.flatMap((entry, index) => {
    const at = styled('bold', time(entry.at))
    const text = time(entryLine({ ...entry, at: '' })).trim()
    const alert = soleAlert(entry)
    const isSame = alert && alert.fingerprint === soleAlert(entries[index - 1] ?? printed.at(-1))?.fingerprint
    if (isSame || entryAlerts(entry, time) === '') return screen.wrap(`${isSame ? '  ' : ''}${at}  ${text}`)
    const title = `${at}  ${alert ? alertTitle(alert.labels) : entryAlerts(entry, time)}`
    const details = [alert && labelsOf(alert).join(' '), text].flatMap((part) => (part ? `  ${part}` : []))
    const oneLine = title + details.join('')
    return (screen.fits(oneLine) ? [oneLine] : [title, ...details]).map((line) => screen.wrap(line))
  })
}

/**
 * Names the alerts of an entry: a single one by its labels, several by their names, and those of a silence by its
 * matchers and its end. Empty if it has none.
 */
export function entryAlerts(
  { kind, alerts, alertCount, matchers, endsAt }: WireHistoryEntry,
  time: (text: string) => string,
): string {
  const [first] = alerts
  if (matchers !== undefined)
    return `{${matchers.join(', ')}}${endsAt === undefined || kind === 'silence expired' ? '' : ` until ${time(endsAt)}`}`
  if (first === undefined) return ''
  if (alertCount === 1) return String(LabelSet.fromRecord(first.labels))
  return `${alertCount} alerts: ${[...new Set(alerts.flatMap(({ labels }) => labels.alertname ?? []))].join(', ')}`
}
