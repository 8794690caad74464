// Stores the history in a SQLite file of its own. Nothing else depends on this file, so it can be deleted at any time.
// All methods block until SQLite has finished, so the server uses this class in a worker thread (history-thread.ts).

import { statfsSync } from 'node:fs'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { errorMessage } from '../../model/error-message.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { ignoreUnsupported } from '../../platform/optional-file-calls.ts'
import { Database, type SqlValue } from '../../platform/storage/database.ts'
import { indexText } from './full-text.ts'
import { emptyBacklog } from './history-backlog.ts'
import type {
  HistoryAlert,
  HistoryBatch,
  HistoryEntry,
  HistoryFile,
  HistoryPage,
  HistoryQuery,
  HistoryRepetition,
  HistoryScan,
  HistoryStatus,
  HistorySummary,
  HistorySummaryQuery,
  ScannedIds,
  ScannedPage,
  StoredConfig,
  TextPairs,
  TimelineQuery,
} from './history-entry.ts'
import { migrations } from './migrations.ts'
import { countPastLabels, findPastAlerts } from './past-alerts.ts'
import { lookUpScanned, scanHistory } from './scan-history.ts'
import type { WireHistoryDetails, WirePastAlerts, WirePastLabels } from './schema.ts'
import { searchHistory } from './search-history.ts'
import { summarizeHistory } from './summarize-history.ts'
import { readTimeline } from './timeline/read-timeline.ts'
import type { WireTimeline } from './timeline/schema.ts'

export interface HistoryDatabaseOptions extends HistoryFile {
  readonly clock: Pick<Clock, 'now'>
}

/** Thrown when the file was written by a newer version of Tocsin. */
export class NewerHistoryError extends Error {
  override readonly name = 'NewerHistoryError'
}

/** The length of a block, in characters. Larger blocks are hardly smaller on disk, and take longer to read. */
const payloadBlockLength = 65_536

/**
 * A transaction adds or deletes at most this many entries, or one for this many bytes of the maximum size. That keeps
 * the write-ahead log small, in which each entry can change a page of each index.
 */
const perTransaction = { entries: 1000, bytesForEach: 65_536, minEntries: 10 }

/** The share of its maximum size that a full history is reduced to, so that not every write has to delete. */
const shareAfterDeletion = 0.9

export class HistoryDatabase implements Disposable {
  /** In bytes. It applies from the next write. */
  maxSize: number
  readonly #database: Database
  readonly #retention: Duration
  readonly #clock: Pick<Clock, 'now'>
  readonly #statements: ReturnType<typeof prepareStatements>

  /**
   * Opens or creates the file.
   * @throws NewerHistoryError
   * @throws Error when the file is damaged, is not a database, or cannot be opened, and if SQLite lacks a feature
   */
  constructor({ path, retention, maxSize, clock }: HistoryDatabaseOptions) {
    this.#retention = retention
    this.maxSize = maxSize
    this.#clock = clock
    checkSqlite()
    this.#database = new Database(path)
    try {
      this.#database.pragma('locking_mode = EXCLUSIVE')
      // This affects only a new file, which can then give space back.
      this.#database.pragma('auto_vacuum = INCREMENTAL')
      this.#database.pragma('journal_mode = WAL')
      // Each transaction waits for the disk (fsync), because the log is deleted afterwards.
      this.#database.pragma('synchronous = FULL')
      // 4 MiB of cached pages. The operating system caches the file too, and gives that memory up when it
      // is needed.
      this.#database.pragma('cache_size = -4096')
      this.#emptyLog()
      this.#createSchema(path)
      this.#statements = prepareStatements(this.#database)
    } catch (error) {
      this.#database.close()
      throw error
    }
  }

  /** The size is that of the data, without free pages. */
  get status(): HistoryStatus {
    const { lastId, lastIdInBacklog } = this.#statements
    return {
      lastId: Math.max(lastId.get() ?? 0, lastIdInBacklog.get() ?? 0),
      size: this.#pages.used * this.#pages.size,
    }
  }

  /** Like `writeAll`, for one batch. */
  write(batch: HistoryBatch): HistoryStatus {
    this.writeAll([batch])
    return this.status
  }

  /**
   * Adds the entries that it does not have yet, and deletes old ones. After an error, some of the entries may be
   * stored.
   */
  writeAll(batches: Iterable<HistoryBatch>): void {
    emptyBacklog(this.#database, (batch) => this.#insertAll([batch]))
    this.#insertAll(batches)
  }

  /** Deletes what exceeds the retention or the maximum size, and makes the file no larger than that. */
  shrink(): void {
    this.#deleteOld()
    const isTooLarge = (): boolean =>
      this.#pages.free > 0 && (this.#pages.used + this.#pages.free) * this.#pages.size > this.maxSize
    if (isTooLarge() && this.#database.pragma('auto_vacuum') === 0) {
      // The file is from an earlier version. Rewriting it takes room for a temporary copy, and for another one in the
      // write-ahead log.
      try {
        const { bavail, bsize } = statfsSync(this.#database.path)
        if (bavail * bsize > 3 * this.status.size) this.#database.exec('VACUUM')
      } catch (error) {
        ignoreUnsupported(error)
      }
    } else {
      while (isTooLarge()) {
        this.#database.pragma(`incremental_vacuum(${this.#transactionSize})`)
        this.#limitLog()
      }
    }
    this.#emptyLog()
  }

  search(query: HistoryQuery): HistoryPage {
    this.#indexForReader()
    return searchHistory(this.#database, query, this.#clock)
  }

  scan(query: HistoryScan): ScannedPage {
    this.#indexForReader()
    return scanHistory(this.#database, query)
  }

  lookUp(query: ScannedIds): readonly string[] {
    return lookUpScanned(this.#database, query)
  }

  summarize(query: HistorySummaryQuery): HistorySummary {
    this.#indexForReader()
    return summarizeHistory(this.#database, query, this.#clock)
  }

  timeline(query: TimelineQuery): WireTimeline {
    this.#indexForReader()
    return readTimeline(this.#database, query, this.#clock)
  }

  pastAlerts(matchers: NonNullable<HistoryQuery['matchers']>): WirePastAlerts {
    this.#indexForReader()
    return findPastAlerts(this.#database, matchers, this.#clock)
  }

  pastLabels(near: readonly string[]): WirePastLabels {
    this.#indexForReader()
    return countPastLabels(this.#database, near)
  }

  configAt(time: Instant): StoredConfig | undefined {
    this.#indexForReader()
    return this.#statements.configAt.get(time)
  }

  payloadOf(id: number): string | undefined {
    const found = this.#statements.payloadOf.get(id)
    return (
      found &&
      inflateRawSync(found.text)
        .toString()
        .slice(found.start, found.start + found.length)
    )
  }

  [Symbol.dispose](): void {
    this.#database.close()
  }

  /**
   * Moves the write-ahead log into the database, and frees its space. SQLite only does this at the second write of a
   * process, so the log would grow forever if every process was killed before that.
   */
  #emptyLog(): void {
    try {
      this.#database.pragma('wal_checkpoint(TRUNCATE)')
    } catch {
      // The disk may be full or read-only. The history can still be read, and the next write reports the problem.
    }
  }

  #createSchema(path: string): void {
    const version = Number(this.#database.pragma('user_version'))
    if (version > migrations.length) {
      throw new NewerHistoryError(
        `${path} was written by a newer version of Tocsin: start that version, or move the file away to begin a new history`,
      )
    }
    if (version === migrations.length) return
    this.#database.transaction(() => {
      for (const statements of migrations.slice(version)) this.#database.exec(statements)
      this.#database.pragma(`user_version = ${migrations.length}`)
    })
  }

  get #pages(): { readonly used: number; readonly free: number; readonly size: number } {
    const { pageCount, freePages, pageSize } = this.#statements
    const free = freePages.get() ?? 0
    return { used: (pageCount.get() ?? 0) - free, free, size: pageSize.get() ?? 0 }
  }

  get #transactionSize(): number {
    const { entries, bytesForEach, minEntries } = perTransaction
    return Math.max(minEntries, Math.min(entries, Math.floor(this.maxSize / bytesForEach)))
  }

  /** SQLite's own limit for the write-ahead log is 4 MiB, which is too much for a small history. */
  #limitLog(): void {
    if (this.#transactionSize < 1000) this.#emptyLog()
  }

  #indexForReader(): void {
    try {
      // A quiet server writes nothing, so its old entries would stay.
      this.writeAll([])
    } catch {
      // The disk may be full. The earlier entries can still be read, and the next write reports the problem.
    }
  }

  #insertAll(batches: Iterable<HistoryBatch>): void {
    const entries: HistoryEntry[] = []
    const repetitions: HistoryRepetition[] = []
    // A batch arrives a second time if its process has ended between the commit and the deletion of its file.
    let lastId = this.#statements.lastId.get() ?? 0
    let length = 0
    const commit = (): void => {
      this.#database.transaction(() => this.#insertBatch({ entries, repetitions }))
      entries.length = repetitions.length = length = 0
      this.#limitLog()
      this.#deleteOld()
    }
    for (const batch of batches) {
      for (const entry of batch.entries.filter(({ id }) => id > lastId)) {
        entries.push(entry)
        lastId = entry.id
        length += approximateLength(entry)
        if (entries.length >= this.#transactionSize || length >= this.#transactionSize * 1000) commit()
      }
      repetitions.push(...batch.repetitions)
    }
    commit()
  }

  #insertBatch({ entries, repetitions }: HistoryBatch): void {
    for (const entry of entries) this.#insert(entry)
    this.#insertPayloads(entries)
    for (const { id, until, times } of repetitions) this.#statements.repeat.run(until, times, id)
  }

  #deleteOld(): void {
    const { endedBefore, firstId, lastId, oldest } = this.#statements
    const before = this.#clock.now() - this.#retention
    const deleted = (ids: readonly number[]): number => {
      if (ids.length > 0) this.#database.transaction(() => this.#delete(ids))
      if (ids.length > 0) this.#limitLog()
      return ids.length
    }
    while (deleted(endedBefore.all(before, before, this.#transactionSize)) > 0);
    const { size } = this.status
    if (size <= this.maxSize) return
    // The full-text indexes free their space only later, so deleting until the size is right would empty a small
    // history.
    let excess = Math.ceil(
      ((lastId.get() ?? 0) - (firstId.get() ?? 0)) * (1 - (shareAfterDeletion * this.maxSize) / size),
    )
    while (excess > 0) excess -= deleted(oldest.all(Math.min(excess, this.#transactionSize))) || excess
  }

  #insert(entry: HistoryEntry): void {
    const { id, at, kind, groupKey, receiver, integration, alerts = [], annotations } = entry
    const details = annotations ? { ...entry.details, annotations: recordOf(annotations) } : entry.details
    const { insertEntry, insertEntryAlert, insertEntryText } = this.#statements
    const group = groupKey === undefined ? null : this.#groupId(groupKey)
    const json = details === undefined ? null : JSON.stringify(details)
    insertEntry.run(id, at, at, kind, group, receiver ?? null, integration ?? null, alerts.length, json)
    const text = searchableText(receiver, details)
    let isIndexed = text === ''
    for (const alert of alerts) {
      const known = this.#statements.findAlert.get(alert.fingerprint)
      const isNew = alert.labels !== undefined && known?.hasLabels !== 1
      insertEntryAlert.run(
        isNew ? this.#insertAlert(alert, known?.id, text) : (known?.id ?? this.#insertAlert(alert)),
        at,
        id,
      )
      isIndexed ||= isNew
    }
    if (!isIndexed) insertEntryText.run(id, indexText(text))
    if (kind === 'config loaded') this.#insertConfig(entry)
  }

  /** Stores the payloads in blocks. Each block has the id of its first entry. */
  #insertPayloads(entries: readonly HistoryEntry[]): void {
    const { insertPayload, insertPayloadBlock } = this.#statements
    let block = 0
    let text = ''
    const finishBlock = (): void => {
      if (text !== '') insertPayloadBlock.run(block, deflateRawSync(text, { level: 3 }))
      text = ''
    }
    for (const { id, payload } of entries) {
      if (payload === undefined) continue
      if (text === '') block = id
      insertPayload.run(id, block, text.length, payload.length)
      text += payload
      if (text.length >= payloadBlockLength) finishBlock()
    }
    finishBlock()
  }

  /** Stores a loaded configuration, and deletes those that were replaced before the retention. */
  #insertConfig({ at, details: { file = '', hash = 0 } = {}, configText }: HistoryEntry): void {
    const statements = this.#statements
    if (configText !== undefined) statements.insertConfigText.run(hash, configText)
    statements.insertConfigLoad.run(at, hash, file)
    statements.deleteConfigLoads.run(this.#clock.now() - this.#retention)
    statements.deleteConfigTexts.run()
  }

  #groupId(text: string): number {
    const { findGroup, insertGroup } = this.#statements
    return findGroup.get(text) ?? insertGroup.run(text).lastInsertRowid
  }

  /**
   * Stores an alert, and returns its id.
   * @param knownId the id of the alert if it is stored without its labels
   * @param text the text of its first entry. It is indexed together with the labels, because an index takes most of the
   * time of an insertion.
   */
  #insertAlert({ fingerprint, labels }: HistoryAlert, knownId?: number, text = ''): number {
    const { insertAlert, setAlertLabels, insertAlertText } = this.#statements
    const json = labels === undefined ? '' : JSON.stringify(recordOf(labels))
    const id = knownId ?? insertAlert.run(fingerprint, json).lastInsertRowid
    if (knownId !== undefined) setAlertLabels.run(json, id)
    if (labels !== undefined) insertAlertText.run(id, indexText(wordsOf(labels) + text))
    return id
  }

  /** Deletes entries, and also the alerts and group keys that no remaining entry refers to. */
  #delete(ids: readonly number[]): void {
    const statements = this.#statements
    const alerts = new Set<number>()
    const groups = new Set<number | null>()
    for (const id of ids) {
      for (const alert of statements.alertsOf.all(id)) alerts.add(alert)
      groups.add(statements.groupOf.get(id) ?? null)
      statements.deleteEntryAlerts.run(id)
      statements.deleteEntryText.run(id)
      statements.deletePayload.run(id)
      statements.deleteEntry.run(id)
    }
    for (const alert of alerts) {
      if (statements.deleteAlert.run(alert).changes > 0) statements.deleteAlertText.run(alert)
    }
    for (const group of groups) if (group !== null) statements.deleteGroup.run(group)
    if (ids.length > 0) statements.deletePayloadBlocks.run()
  }
}

/** A distribution's Node.js may use the system's SQLite, which can be older, or built without the full-text index. */
function checkSqlite(): void {
  const database = new Database(':memory:')
  try {
    database.exec(
      "CREATE VIRTUAL TABLE t USING fts5 (text, content = '', contentless_delete = 1); SELECT concat('[]' -> 0)",
    )
  } catch (cause) {
    const reason = `it needs SQLite 3.44 or newer with FTS5 and JSON, and this Node.js has ${process.versions.sqlite} (${errorMessage(cause)})`
    throw new Error(`the history is off, because ${reason}: use the Node.js of nodejs.org, or Tocsin's archive`, {
      cause,
    })
  } finally {
    database.close()
  }
}

function approximateLength({ payload = '', alerts = [], annotations }: HistoryEntry): number {
  const lengthOf = (pairs: TextPairs | undefined): number =>
    pairs?.values.reduce((sum, { length }) => sum + length, 0) ?? 0
  return alerts.reduce((sum, { labels }) => sum + 100 + lengthOf(labels), payload.length + lengthOf(annotations))
}

function recordOf({ names, values }: TextPairs): Readonly<Record<string, string>> {
  return Object.fromEntries(names.map((name, i) => [name, values[i] ?? '']))
}

function wordsOf({ names, values }: TextPairs): string {
  return names.reduce((text, name, i) => `${text}${name}\n${values[i]}\n`, '')
}

/** Returns the text by which the full-text search finds an entry. The labels of its alerts have their own index. */
function searchableText(receiver: string | undefined, details: WireHistoryDetails = {}): string {
  const { annotations = {}, error, comment, createdBy, author, matchers = [], silence, schedule, by = [] } = details
  const texts = [receiver, ...Object.values(annotations), error, comment, createdBy, ...matchers, silence, ...by]
  const more = [author, schedule, details.replaces, details.replacedBy, details.rota, details.onCall]
  return [...texts, ...more, ...(details.changedFiles ?? [])]
    .filter((text) => text !== undefined && text !== '')
    .join('\n')
}

function prepareStatements(database: Database) {
  const prepare = <P extends SqlValue[], R = unknown>(sql: string) => database.prepare<P, R>(sql)
  return {
    lastId: prepare<[], number | null>('SELECT max(id) FROM entries').pluck(),
    firstId: prepare<[], number | null>('SELECT min(id) FROM entries').pluck(),
    lastIdInBacklog: prepare<[], number | null>('SELECT max(last_entry) FROM backlog').pluck(),
    pageCount: prepare<[], number>('PRAGMA page_count').pluck(),
    freePages: prepare<[], number>('PRAGMA freelist_count').pluck(),
    pageSize: prepare<[], number>('PRAGMA page_size').pluck(),
    insertEntry: prepare('INSERT INTO entries VALUES (?, ?, ?, 1, ?, ?, ?, ?, ?, ?)'),
    insertEntryAlert: prepare('INSERT OR IGNORE INTO entry_alerts VALUES (?, ?, ?)'),
    insertEntryText: prepare('INSERT INTO entry_text (rowid, text) VALUES (?, ?)'),
    insertConfigText: prepare('INSERT OR IGNORE INTO config_texts VALUES (?, ?)'),
    insertConfigLoad: prepare('INSERT OR REPLACE INTO config_loads VALUES (?, ?, ?)'),
    deleteConfigLoads: prepare('DELETE FROM config_loads WHERE at < (SELECT max(at) FROM config_loads WHERE at <= ?)'),
    deleteConfigTexts: prepare('DELETE FROM config_texts WHERE hash NOT IN (SELECT hash FROM config_loads)'),
    configAt: prepare<[number], StoredConfig>(
      'SELECT at, file, hash, text FROM config_loads JOIN config_texts USING (hash) WHERE at <= ? ORDER BY at DESC LIMIT 1',
    ),
    repeat: prepare('UPDATE entries SET until = ?, times = ? WHERE id = ?'),
    findGroup: prepare<[string], number>('SELECT id FROM group_keys WHERE text = ?').pluck(),
    insertGroup: prepare('INSERT INTO group_keys (text) VALUES (?)'),
    findAlert: prepare<[string], { id: number; hasLabels: number }>(
      "SELECT id, labels <> '' AS hasLabels FROM alerts WHERE fingerprint = ?",
    ),
    insertAlert: prepare('INSERT INTO alerts (fingerprint, labels) VALUES (?, ?)'),
    setAlertLabels: prepare('UPDATE alerts SET labels = ? WHERE id = ?'),
    insertAlertText: prepare('INSERT INTO alert_text (rowid, text) VALUES (?, ?)'),
    endedBefore: prepare<[number, number, number], number>(
      'SELECT id FROM entries WHERE at < ? AND until < ? ORDER BY at, id LIMIT ?',
    ).pluck(),
    oldest: prepare<[number], number>('SELECT id FROM entries ORDER BY at, id LIMIT ?').pluck(),
    alertsOf: prepare<[number], number>('SELECT alert FROM entry_alerts WHERE entry = ?').pluck(),
    groupOf: prepare<[number], number | null>('SELECT group_key FROM entries WHERE id = ?').pluck(),
    deleteGroup: prepare(
      'DELETE FROM group_keys AS g WHERE id = ? AND NOT EXISTS (SELECT 1 FROM entries WHERE group_key = g.id)',
    ),
    deleteEntry: prepare('DELETE FROM entries WHERE id = ?'),
    deleteEntryAlerts: prepare('DELETE FROM entry_alerts WHERE entry = ?'),
    insertPayload: prepare('INSERT INTO payloads VALUES (?, ?, ?, ?)'),
    insertPayloadBlock: prepare('INSERT INTO payload_blocks VALUES (?, ?)'),
    payloadOf: prepare<[number], { text: Uint8Array; start: number; length: number }>(
      'SELECT text, start, length FROM payloads JOIN payload_blocks ON payload_blocks.id = block WHERE entry = ?',
    ),
    deletePayload: prepare('DELETE FROM payloads WHERE entry = ?'),
    // Entries are deleted in their order, so only blocks before that of the first remaining payload can be unused.
    deletePayloadBlocks: prepare(
      'DELETE FROM payload_blocks WHERE id < ifnull((SELECT block FROM payloads ORDER BY entry LIMIT 1), 9e15)',
    ),
    deleteEntryText: prepare('DELETE FROM entry_text WHERE rowid = ?'),
    deleteAlert: prepare(
      'DELETE FROM alerts AS a WHERE id = ? AND NOT EXISTS (SELECT 1 FROM entry_alerts WHERE alert = a.id)',
    ),
    deleteAlertText: prepare('DELETE FROM alert_text WHERE rowid = ?'),
  }
}
