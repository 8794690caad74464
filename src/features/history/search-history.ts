// Searches the history in steps, from the newest entries to the oldest. A search stops after a time limit, so that no
// query can occupy the thread for long. If an index can find the entries of an alert, a group or a word, each step
// reads only those.

import { rotaKey } from '../../model/delivery-path.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher, matchAll } from '../../model/matchers/matcher.ts'
import { parseMatcher } from '../../model/matchers/matcher-parser.ts'
import type { Duration } from '../../model/time/instant.ts'
import { type Clock, processCpuTime } from '../../platform/event-loop/clock.ts'
import type { Database, SqlValue, Statement } from '../../platform/storage/database.ts'
import { labelQuery, placeWords, silenceQuery, type WordPlaces } from './full-text.ts'
import {
  coverageKinds,
  endedUnsent,
  type HistoryKind,
  type HistoryPage,
  type HistoryPosition,
  type HistoryQuery,
  maxEntrySpan,
  type RecordedDetails,
  type StoredEntry,
} from './history-entry.ts'
import { isCoverageEntry } from './migrations.ts'

/** The maximum number of alerts that a result contains for each entry. */
const maxAlertsPerEntry = 20

/**
 * With `hasAllAlerts`, a page ends once it has this many alerts, so that the thread that receives it is not blocked for
 * long.
 */
const maxAlertsPerPage = 2000

/** If the matchers select alerts with at most this many entries, the search reads those entries in a single step. */
const maxSelected = 5000

/** How many entries are read between two checks of the time limit. */
const entriesPerStep = 2000

/**
 * Like `entriesPerStep`, for a search that finds the entries of a step with the full-text indexes. It skips most of the
 * entries.
 */
const entriesPerTextStep = 50_000

/** A search whose matchers take longer than this, also in CPU time, is refused. */
const maxMatchTime: Duration = 2000

/**
 * After this time, a search returns the entries that it has found so far, and the position at which the next search can
 * continue.
 */
const maxSearchTime: Duration = 200

interface EntryRow {
  readonly id: number
  readonly at: number
  readonly until: number
  readonly times: number
  readonly kind: HistoryKind
  readonly groupKey: string | null
  readonly receiver: string | null
  readonly integration: string | null
  readonly alertCount: number
  readonly details: string | null
  readonly hasPayload: 0 | 1
}

/** An SQL expression with the values of its parameters. */
interface Condition {
  readonly sql: string
  readonly values: readonly (string | number)[]
}

interface PreparedQuery extends HistoryQuery {
  /** Where the words of `text` may be. */
  readonly words: readonly WordPlaces[] | undefined
}

class SlowMatchersError extends Error {}

/** An explanation makes a dozen searches, and compiling their statements would take longer than running them. */
const statements = new WeakMap<Database, Map<string, Statement>>()

const maxStatements = 100

function prepared<Row>(database: Database, sql: string): Statement<SqlValue[], Row> {
  const known = statements.getOrInsertComputed(database, () => new Map())
  if (known.size >= maxStatements) known.clear()
  return known.getOrInsertComputed(sql, () => database.prepare(sql)) as Statement<SqlValue[], Row>
}

/** Searches the database of a HistoryDatabase. */
export function searchHistory(database: Database, query: HistoryQuery, clock: Pick<Clock, 'now'>): HistoryPage {
  try {
    return search(database, query, clock)
  } catch (error) {
    if (!(error instanceof SlowMatchersError)) throw error
    return { entries: [], refusal: 'the regular expressions take too long to match: add a matcher with =' }
  }
}

function search(database: Database, query: HistoryQuery, clock: Pick<Clock, 'now'>): HistoryPage {
  const matchers = (query.matchers ?? []).map(({ type, name, value }) => new Matcher(type, name, value))
  // Defining a function makes SQLite compile all statements again.
  if (matchers.length > 0) registerMatchers(database, matchers, clock)
  const words = placeWords(database, query.text ?? '', (word) => eventWords.has(word))
  if (words?.length === 0) return { entries: [] }
  const source = sourceOf(database, { ...query, words }, matchers)
  const ofAlerts = source.isComplete ? [] : alertConditions({ ...query, words }, matchers)
  const conditions = [...fieldConditions(query), ...ofAlerts]
  return scan(database, query, { source, conditions, clock })
}

/**
 * Defines the SQL functions `matches`, which tests the labels of an alert, and `names_labels`, which tests the matchers
 * of a silence. They throw a SlowMatchersError when `maxMatchTime` is exceeded. `maxSearchTime` is not sufficient,
 * because it is only checked between two steps of a search.
 */
function registerMatchers(database: Database, matchers: readonly Matcher[], clock: Pick<Clock, 'now'>): void {
  const deadline = clock.now() + maxMatchTime
  const cpuLimit = processCpuTime() + maxMatchTime
  const known = new Map<unknown, number>()
  const decide = (key: unknown, isMatch: () => boolean): number =>
    known.getOrInsertComputed(key, () => {
      if (clock.now() > deadline && processCpuTime() > cpuLimit) throw new SlowMatchersError()
      return Number(isMatch())
    })
  database.define('matches', (alert: unknown, labels: unknown) =>
    decide(alert, () => labels !== '' && matchAll(matchers, LabelSet.fromRecord(JSON.parse(String(labels))))),
  )
  database.define('names_labels', (texts: unknown) =>
    decide(texts, () => texts !== null && namesLabels(JSON.parse(String(texts)), matchers)),
  )
}

/**
 * Whether a silence names values that a filter accepts. `cluster=eu1` finds `{cluster=~"eu1|eu2", job="db"}`, but not
 * `{job="db"}`, although that applies in eu1 too.
 */
export function namesLabels(silence: readonly string[], filter: readonly Matcher[]): boolean {
  const own = silence.map((text) => parseMatcher(text, 'utf8-strict-mode'))
  const valuesOf = ({ name }: Matcher) => own.find((each) => each.name === name && each.onlyValues)?.onlyValues
  return filter.some(valuesOf) && filter.every((each) => (valuesOf(each) ?? ['']).some((value) => each.matches(value)))
}

function* fieldConditions({
  kinds,
  hasUnsent,
  groupKey,
  receiver,
  mayBeRota,
  integration,
  from,
  to,
  afterId,
}: HistoryQuery): Generator<Condition> {
  if (afterId !== undefined) yield { sql: 'e.id > ?', values: [afterId] }
  if (kinds !== undefined) yield hasUnsent ? either(oneOf('e.kind', kinds), unsentEntries) : oneOf('e.kind', kinds)
  if (groupKey !== undefined)
    yield { sql: 'e.group_key = (SELECT id FROM group_keys WHERE text = ?)', values: [groupKey] }
  if (receiver !== undefined) yield receiverCondition(receiver, mayBeRota)
  if (integration !== undefined) yield { sql: 'e.integration = ?', values: [integration] }
  if (from !== undefined) yield { sql: 'e.at >= ? AND e.until >= ?', values: [from - maxEntrySpan, from] }
  if (to !== undefined) yield { sql: 'e.at <= ?', values: [to] }
}

const unsentEntries: Condition = all([
  oneOf('e.kind', ['notification unnecessary']),
  oneOf("e.details ->> 'reason'", Object.values(endedUnsent)),
])

function oneOf(expression: string, values: readonly string[]): Condition {
  return { sql: `${expression} IN (${values.map(() => '?').join(', ')})`, values }
}

/**
 * Selects the `entries e` of a receiver. A rota's notifications have the member's name, and the rota in their key. Its
 * suppressions have the rota's name, and the member in their details.
 */
export function receiverCondition(receiver: string, mayBeRota = false): Condition {
  const own = either(
    { sql: 'e.receiver = ?', values: [receiver] },
    { sql: "e.kind = 'alerts suppressed' AND e.details ->> 'onCall' = ?", values: [receiver] },
  )
  const end = rotaKey(receiver)
  const sql = '(SELECT substr(text, -length(?)) FROM group_keys WHERE id = e.group_key) = ?'
  return mayBeRota ? either(own, { sql, values: [end, end] }) : own
}

const isOfStep = "(SELECT instr(text, ':{tocsin_escalated_from=') FROM group_keys WHERE id = e.group_key) > 0"

/** The words with which a line of the history says what has happened. No index has them. */
const eventWords: ReadonlyMap<string, string> = new Map([
  ['fired', "e.kind = 'alert firing'"],
  ['resolved', "e.kind = 'alert resolved' OR e.details ->> 'reason' LIKE '%alerts resolved'"],
  ['notified', "e.kind = 'notification sent'"],
  ['failed', "e.kind LIKE '% failed'"],
  ['acknowledged', "e.kind = 'alert acknowledged'"],
  ['escalated', `e.kind = 'escalation requested' OR e.kind = 'notification sent' AND ${isOfStep}`],
  ['silenced', "e.kind = 'silence created' OR e.details ->> 'reason' = 'silenced'"],
  ['inhibited', "e.details ->> 'reason' = 'inhibited'"],
  ['muted', "e.details ->> 'reason' IN ('muted', 'inactive')"],
])

/** The conditions for the alerts of an entry. A single alert has to meet all of them. */
function* alertConditions({ fingerprint, words }: PreparedQuery, matchers: readonly Matcher[]): Generator<Condition> {
  const ofAlert: Condition[] = []
  if (fingerprint !== undefined) ofAlert.push({ sql: 'a.fingerprint = ?', values: [fingerprint] })
  if (matchers.length > 0) ofAlert.push({ sql: 'matches(a.id, a.labels)', values: [] })
  // The plus keeps SQLite from looking up each row that the index finds.
  const isAmong = (id: string, { sql, values }: Condition): Condition => ({ sql: `+${id} IN (${sql})`, values })
  const ways = (words ?? [{ entry: [], alert: [], event: [] }]).map(({ entry, alert, event }) => {
    const own = alert.length > 0 ? [...ofAlert, isAmong('a.id', rowsWith('alert_text', alert))] : ofAlert
    const mayBeSilence = fingerprint === undefined && alert.length === 0
    return all([
      ...event.map((word) => ({ sql: `(${eventWords.get(word)})`, values: [] })),
      ...(entry.length > 0 ? [isAmong('e.id', rowsWith('entry_text', entry))] : []),
      ...(own.length > 0 ? [mayBeSilence ? either(hasAlert(own), isOfMatchingSilence) : hasAlert(own)] : []),
    ])
  })
  yield ways.reduce(either)
}

const isOfMatchingSilence: Condition = {
  sql: "e.alert_count = 0 AND e.group_key IS NULL AND names_labels(e.details ->> 'matchers')",
  values: [],
}

function hasAlert(conditions: readonly Condition[]): Condition {
  const { sql, values } = all(conditions)
  return {
    sql: `EXISTS (SELECT 1 FROM entry_alerts l JOIN alerts a ON a.id = l.alert WHERE l.entry = e.id AND ${sql})`,
    values,
  }
}

function all(conditions: readonly Condition[]): Condition {
  return {
    sql: conditions.map(({ sql }) => sql).join(' AND ') || 'TRUE',
    values: conditions.flatMap(({ values }) => values),
  }
}

function either(one: Condition, other: Condition): Condition {
  return { sql: `(${one.sql} OR ${other.sql})`, values: [...one.values, ...other.values] }
}

/**
 * A part of the history: the entries from `end` up to but not including `before`. Without `end`, it goes back to the
 * oldest entry.
 */
interface Step {
  readonly before: HistoryPosition
  readonly end: HistoryPosition | undefined
}

/** The entries among which a search looks for results. */
interface Source {
  /** Selects the positions of all entries of the source, as the columns `at` and `id`. */
  readonly positions: Condition
  readonly entriesPerStep: number
  /** Selects the entries of one step, by the columns of the table `entries e`. */
  readonly inStep: (step: Step) => Condition
  /** Whether the source already takes the alerts and words of the query into account. */
  readonly isComplete: boolean
}

/** Returns the smallest source that an index can read in the order of time. */
function sourceOf(
  database: Database,
  { fingerprint, groupKey, words, kinds, hasUnsent }: PreparedQuery,
  matchers: readonly Matcher[],
): Source {
  if (fingerprint !== undefined) return sourceOfAlert(fingerprint)
  if (groupKey !== undefined) {
    const sql = 'SELECT at, id FROM entries WHERE group_key = (SELECT id FROM group_keys WHERE text = ?)'
    return { ...allEntries, positions: { sql, values: [groupKey] } }
  }
  if (!hasUnsent && kinds?.every((kind) => coverageKinds.includes(kind))) return coverageEntries
  if (matchers.length > 0) return sourceWithLabels(database, matchers) ?? allEntries
  return words === undefined ? allEntries : sourceWithWords(database, words)
}

const allEntries: Source = {
  positions: { sql: 'SELECT at, id FROM entries WHERE TRUE', values: [] },
  entriesPerStep,
  inStep: (step) => between('e.at, e.id', step),
  isComplete: false,
}

const coverageEntries: Source = {
  ...allEntries,
  positions: { sql: `SELECT at, id FROM entries WHERE ${isCoverageEntry}`, values: [] },
  inStep: (step) => all([{ sql: `e.${isCoverageEntry}`, values: [] }, allEntries.inStep(step)]),
}

function sourceOfAlert(fingerprint: string): Source {
  const sql = 'SELECT at, entry AS id FROM entry_alerts WHERE alert = (SELECT id FROM alerts WHERE fingerprint = ?)'
  return {
    ...allEntries,
    positions: { sql, values: [fingerprint] },
    inStep(step) {
      const range = between('at, entry', step)
      return { sql: `e.id IN (SELECT id FROM (${sql} AND ${range.sql}))`, values: [fingerprint, ...range.values] }
    },
  }
}

/**
 * Finds the entries of alerts and silences with certain labels, all in one step. Returns undefined if the indexes
 * cannot, or if there are too many.
 */
function sourceWithLabels(database: Database, matchers: readonly Matcher[]): Source | undefined {
  const labels = labelQuery(matchers)
  const silences = silenceQuery(matchers)
  if (labels === undefined || silences === undefined) return undefined
  const parts = [entriesOf(rowsWith('alert_text', [labels])), rowsWith('entry_text', [silences])]
  const sql = parts.map((part) => part.sql).join(' UNION ALL ')
  const values = parts.flatMap((part) => part.values)
  if (database.prepare(`${sql} LIMIT ?`).all(...values, maxSelected + 1).length > maxSelected) return undefined
  return {
    ...allEntries,
    positions: { sql: 'SELECT at, id FROM entries WHERE FALSE', values: [] },
    inStep: (step) => all([{ sql: `e.id IN (${sql})`, values }, allEntries.inStep(step)]),
  }
}

/** Finds the entries of each step that have certain words, or whose alerts have them. */
function sourceWithWords(database: Database, ways: readonly WordPlaces[]): Source {
  if (ways.some(({ entry, alert }) => entry.length + alert.length === 0)) return allEntries
  const idRange = database.prepare<(string | number)[], { first: number; last: number }>(
    'SELECT min(id) AS first, max(id) AS last FROM entries e WHERE (e.at, e.id) < (?, ?) AND (e.at, e.id) >= (?, ?)',
  )
  const isFrequentIn = ({ sql, values }: Condition): boolean =>
    database.prepare(`${sql} LIMIT ?`).all(...values, 1001).length > 1000
  // Where both indexes have words, the labels lead to fewer entries, unless many alerts have them.
  const { byAlert = [], byEntry = [] } = Object.groupBy(ways, ({ entry, alert }) =>
    alert.length > 0 && (entry.length === 0 || !isFrequentIn(rowsWith('alert_text', alert))) ? 'byAlert' : 'byEntry',
  )
  const entries = byEntry.map(({ entry }) => rowsWith('entry_text', entry))
  const alerts = byAlert.map(({ alert }) => rowsWith('alert_text', alert))
  const isFrequent = alerts.some(isFrequentIn)
  const isComplete = ways.every(({ entry, alert, event }) => event.length === 0 && entry.length * alert.length === 0)
  if (isFrequent && !isComplete) return allEntries
  return {
    ...allEntries,
    isComplete,
    // With a frequent word, a few entries fill the page.
    entriesPerStep: isFrequent ? entriesPerStep : entriesPerTextStep,
    inStep({ before, end = { at: Number.NEGATIVE_INFINITY, id: 0 } }) {
      const { first = 0, last = 0 } = idRange.get(before.at, before.id, end.at, end.id) ?? {}
      const parts = [
        ...entries.map((rows) => all([rows, { sql: 'rowid BETWEEN ? AND ?', values: [first, last] }])),
        ...alerts.map((rows) => all([entriesOf(rows), { sql: 'at BETWEEN ? AND ?', values: [end.at, before.at] }])),
      ]
      const sql = `e.id IN (${parts.map((part) => part.sql).join(' UNION ALL ')})`
      return all([{ sql, values: parts.flatMap(({ values }) => values) }, allEntries.inStep({ before, end })])
    },
  }
}

/** Limits a pair of columns, a time and an id, to a step. */
function between(columns: string, { before, end }: Step): Condition {
  const older = { sql: `(${columns}) < (?, ?)`, values: [before.at, before.id] }
  return end === undefined ? older : all([older, { sql: `(${columns}) >= (?, ?)`, values: [end.at, end.id] }])
}

/** Selects the rows of a full-text index that match all of the full-text queries. */
function rowsWith(index: 'alert_text' | 'entry_text', queries: readonly string[]): Condition {
  return { sql: `SELECT rowid FROM ${index} WHERE ${index} MATCH ?`, values: [queries.join(' AND ')] }
}

/** @param alerts selects the ids of alerts */
function entriesOf(alerts: Condition): Condition {
  return { sql: `SELECT entry FROM entry_alerts WHERE alert IN (${alerts.sql})`, values: alerts.values }
}

/** Reads the entries step by step until the page is full or the time limit is reached. */
function scan(
  database: Database,
  { from, to, before: start, limit, hasAllAlerts = false, fingerprint }: HistoryQuery,
  {
    source,
    conditions,
    clock,
  }: { readonly source: Source; readonly conditions: readonly Condition[]; readonly clock: Pick<Clock, 'now'> },
): HistoryPage {
  const { positions, inStep } = source
  const endOfStep = prepared<HistoryPosition>(
    database,
    `SELECT at, id FROM (${positions.sql}) WHERE (at, id) < (?, ?) ORDER BY at DESC, id DESC LIMIT 1 OFFSET ${source.entriesPerStep - 1}`,
  )
  const deadline = clock.now() + maxSearchTime
  const oldest = from === undefined ? Number.NEGATIVE_INFINITY : from - maxEntrySpan
  const entries: StoredEntry[] = []
  let before = start ?? { at: to ?? Number.MAX_SAFE_INTEGER, id: Number.MAX_SAFE_INTEGER }
  for (;;) {
    const end = endOfStep.get(...positions.values, before.at, before.id)
    const page = readPage(database, [inStep({ before, end }), ...conditions], {
      limit: limit - entries.length,
      hasAllAlerts,
      fingerprint,
    })
    entries.push(...page.entries)
    if (page.next !== undefined) return { entries, next: page.next }
    if (end === undefined || end.at < oldest) return { entries }
    const isFull = entries.length === limit || (hasAllAlerts && countFitting(entries) < entries.length)
    if (isFull || clock.now() >= deadline) return { entries, next: end }
    before = end
  }
}

function readPage(
  database: Database,
  conditions: readonly Condition[],
  { limit, hasAllAlerts, fingerprint }: { limit: number; hasAllAlerts: boolean; fingerprint: string | undefined },
): HistoryPage {
  const { sql, values } = all(conditions)
  const rows = prepared<EntryRow>(
    database,
    `SELECT e.id, e.at, e.until, e.times, e.kind, g.text AS groupKey, e.receiver, e.integration,
        e.alert_count AS alertCount, e.details,
        EXISTS (SELECT 1 FROM payloads WHERE entry = e.id) AS hasPayload
      FROM entries e LEFT JOIN group_keys g ON g.id = e.group_key
      WHERE ${sql} ORDER BY e.at DESC, e.id DESC LIMIT ?`,
  ).all(...values, limit + 1)
  const count = hasAllAlerts ? Math.min(limit, countFitting(rows)) : limit
  const last = rows.length > count ? rows[count - 1] : undefined
  const alertsOf = prepared<AlertRow>(
    database,
    'SELECT a.fingerprint, a.labels FROM entry_alerts l JOIN alerts a ON a.id = l.alert WHERE l.entry = ? LIMIT ?',
  )
  return {
    entries: rows
      .slice(0, count)
      .map((row) =>
        storedEntry(row, alertsOf.all(row.id, hasAllAlerts ? row.alertCount : maxAlertsPerEntry), fingerprint),
      ),
    ...(last && { next: { at: last.at, id: last.id } }),
  }
}

/** Returns how many of the first entries fill a page with their alerts. */
function countFitting(entries: readonly { readonly alertCount: number }[]): number {
  let alerts = 0
  for (const [index, { alertCount }] of entries.entries()) {
    alerts += alertCount
    if (alerts >= maxAlertsPerPage) return index + 1
  }
  return entries.length
}

interface AlertRow {
  readonly fingerprint: string
  readonly labels: string
}

function storedEntry(row: EntryRow, alerts: readonly AlertRow[], searched: string | undefined): StoredEntry {
  const { groupKey, receiver, integration, details: json, hasPayload, ...fields } = row
  const { ended, added, laterSteps, ...details } = JSON.parse(json ?? '{}') as RecordedDetails
  return {
    ...fields,
    hasPayload: hasPayload === 1,
    ...(groupKey !== null && { groupKey }),
    ...(receiver !== null && { receiver }),
    ...(integration !== null && { integration }),
    ...(json !== null && { details }),
    ...(ended !== undefined && searched !== undefined && { isEnd: ended.includes(searched) }),
    alerts: alerts.map(({ fingerprint, labels }) => ({ fingerprint, labels: labels === '' ? {} : JSON.parse(labels) })),
  }
}
