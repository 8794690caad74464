// What the history knows about alerts themselves, for someone who plans a silence. These queries read the table of
// alerts, which has each label set once, so their time does not grow with the number of entries.

import { Matcher } from '../../model/matchers/matcher.ts'
import type { Duration } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { Database } from '../../platform/storage/database.ts'
import { labelQuery, wordQuery } from './full-text.ts'
import type { HistoryQuery } from './history-entry.ts'
import type { WirePastAlerts, WirePastLabels } from './schema.ts'

/** After this time, the count ends with the alerts that were read so far, which are the newest. */
const maxTime: Duration = 150

const maxListed = 100

/** The receivers of an alert are taken from this many of its latest entries. */
const entriesForReceivers = 50

/** How many alerts `countPastLabels` reads: the newest of all, and the newest for each text. */
const maxCounted = { newest: 2000, near: 200 }

/** No one types a longer value, and the response stays small. */
const maxValueLength = 200

interface AlertRow {
  readonly id: number
  readonly fingerprint: string
  readonly labels: string
}

/** Finds the alerts in the database of a HistoryDatabase that match all matchers. */
export function findPastAlerts(
  database: Database,
  inputs: NonNullable<HistoryQuery['matchers']>,
  clock: Pick<Clock, 'now'>,
): WirePastAlerts {
  const matchers = inputs.map(({ type, name, value }) => new Matcher(type, name, value))
  const deadline = clock.now() + maxTime
  const listed: AlertRow[] = []
  const rules = new Set<string | undefined>()
  let count = 0
  let isPartial = false
  for (const row of newestAlerts(database, labelQuery(matchers))) {
    isPartial = clock.now() > deadline
    if (isPartial) break
    const labels = labelsOf(row)
    if (!matchers.every((each) => each.matches((Object.hasOwn(labels, each.name) && labels[each.name]) || ''))) continue
    if (count++ < maxListed) listed.push(row)
    rules.add(labels.alertname)
  }
  const from = database.prepare<[], number | null>('SELECT min(at) FROM entries').pluck().get() ?? undefined
  return {
    ...(from !== undefined && { from: new Date(from).toISOString() }),
    count,
    rules: rules.size,
    isPartial,
    ...describe(database, listed),
  }
}

function describe(database: Database, rows: readonly AlertRow[]): Pick<WirePastAlerts, 'alerts' | 'receivers'> {
  const lastAt = database.prepare<[number], number>('SELECT max(at) FROM entry_alerts WHERE alert = ?').pluck()
  const receivers = database
    .prepare<[number], string>(
      `SELECT DISTINCT e.receiver
      FROM (SELECT entry FROM entry_alerts WHERE alert = ? ORDER BY at DESC LIMIT ${entriesForReceivers}) l JOIN entries e ON e.id = l.entry
      WHERE e.kind = 'notification sent'`,
    )
    .pluck()
  return {
    receivers: [...new Set(rows.flatMap(({ id }) => receivers.all(id)))].sort(),
    alerts: rows
      .map((row) => ({ row, at: lastAt.get(row.id) ?? 0 }))
      .sort((a, b) => b.at - a.at)
      .map(({ row, at }) => ({
        fingerprint: row.fingerprint,
        labels: labelsOf(row),
        lastAt: new Date(at).toISOString(),
      })),
  }
}

/**
 * Counts the labels of the newest alerts.
 * @param near texts whose words also find older alerts
 */
export function countPastLabels(database: Database, near: readonly string[]): WirePastLabels {
  const rows = new Map<number, AlertRow>()
  for (const row of newestAlerts(database, undefined).take(maxCounted.newest)) rows.set(row.id, row)
  for (const query of near.flatMap((text) => wordQuery(text) ?? [])) {
    for (const row of newestAlerts(database, query).take(maxCounted.near)) rows.set(row.id, row)
  }
  const counts = new Map<string, Map<string, number>>()
  for (const row of rows.values()) {
    for (const [name, value] of Object.entries(labelsOf(row))) {
      const values = counts.get(name) ?? new Map<string, number>()
      if (value.length <= maxValueLength) counts.set(name, values.set(value, (values.get(value) ?? 0) + 1))
    }
  }
  return { labels: Object.fromEntries([...counts].map(([name, values]) => [name, Object.fromEntries(values)])) }
}

/** @param query a full-text query. Undefined selects all alerts */
function* newestAlerts(database: Database, query: string | undefined): Generator<AlertRow> {
  const sql =
    query === undefined
      ? "SELECT id, fingerprint, labels FROM alerts WHERE labels <> '' ORDER BY id DESC"
      : 'SELECT id, fingerprint, labels FROM alert_text t JOIN alerts a ON a.id = t.rowid WHERE alert_text MATCH ? ORDER BY t.rowid DESC'
  yield* database.prepare<string[], AlertRow>(sql).iterate(...(query === undefined ? [] : [query]))
}

function labelsOf({ labels }: AlertRow): Readonly<Record<string, string>> {
  return JSON.parse(labels)
}
