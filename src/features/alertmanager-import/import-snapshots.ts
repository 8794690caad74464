// Imports Alertmanager's silences and notification log from its snapshot files. This happens at the first start in
// Alertmanager's data directory, and again for what Alertmanager has added since. The files are not changed, so users
// can go back to Alertmanager. The only exception is a damaged file. It is quarantined, because Alertmanager would not
// start with it.

import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { AlertStore } from '../../alerting/alerts/alert-store.ts'
import type { NotificationLog } from '../../alerting/notification-log/notification-log.ts'
import { readLogSnapshot } from '../../alerting/notification-log/notification-log-snapshot.ts'
import { readSilenceSnapshot } from '../../alerting/silences/silence-snapshot.ts'
import type { SilenceStore } from '../../alerting/silences/silence-store.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { quarantineFile } from '../../platform/storage/recovery/quarantine-file.ts'
import type { Row, Storage, Table } from '../../platform/storage/storage.ts'
import { StorageError } from '../../platform/storage/storage-error.ts'
import type { Logger } from '../../platform/telemetry/logger.ts'

export interface ImportOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly logger: Logger
  readonly storage: Storage
  readonly alerts: Pick<AlertStore, 'forgetOlderThan'>
  readonly silences: SilenceStore
  readonly notificationLog: NotificationLog
  /** The directory that contains the snapshots, from --storage.path. */
  readonly directory: string
}

/**
 * Imports what is new in the snapshots since the last import. From a damaged file, it imports everything that can be
 * read. Never rejects. When the storage cannot be written, the entries are only in memory, and the next start tries
 * again.
 * @returns whether a file was read for the first time, or had new entries
 */
export async function importSnapshots(options: ImportOptions): Promise<boolean> {
  const { storage, alerts, silences, notificationLog } = options
  const imported = storage.table<Row>('taken_over', { survives: 'power loss', decode: (value) => value as Row })
  const context = { ...options, imported, importTimes: new Map(imported.all().map((row) => [row.key, row.updatedAt])) }
  // What is older than the last import may have been deleted here since, and must not come back.
  const hasNewSilences = await importFile('silences', context, (bytes, since) => {
    const { rows, problems, gaps } = readSilenceSnapshot(bytes)
    return { problems, gaps, write: () => silences.importSilences(rows.filter(({ updatedAt }) => updatedAt > since)) }
  })
  const hasNewLog = await importFile('nflog', context, (bytes, since) => {
    const { entries, gaps } = readLogSnapshot(bytes)
    const added = entries.filter(({ at }) => at > since)
    const write = async (): Promise<number> => {
      // Alertmanager has notified since the stored alerts were received. Compared with its log, they would cause false
      // notifications.
      const lastAt = added.reduce((last, { at }) => Math.max(last, at), Number.NEGATIVE_INFINITY)
      const [, count] = await Promise.all([alerts.forgetOlderThan(lastAt), notificationLog.importEntries(added)])
      return count
    }
    return { problems: [], gaps, write }
  })
  return hasNewSilences || hasNewLog
}

interface ImportContext extends ImportOptions {
  readonly imported: Table<Row>
  /** When each file was last imported, by its name. */
  readonly importTimes: ReadonlyMap<string, Instant>
}

/** The content of a snapshot. */
interface Snapshot {
  /** Descriptions of valid entries that cannot be imported. */
  readonly problems: readonly string[]
  /** The number of damaged places in the file. */
  readonly gaps: number
  /** Imports the entries, and resolves with their number. */
  write(): Promise<number>
}

async function importFile(
  name: string,
  options: ImportContext,
  read: (bytes: Uint8Array, since: Instant) => Snapshot,
): Promise<boolean> {
  const { clock, logger, directory, imported, importTimes } = options
  const file = join(directory, name)
  const since = importTimes.get(name) ?? Number.NEGATIVE_INFINITY
  let isNew = false
  try {
    const bytes = await readFileIfChanged(file, since)
    if (bytes === undefined) return false
    const { problems, gaps, write } = read(bytes, since)
    const entries = await write()
    isNew = entries > 0 || !importTimes.has(name)
    if ((await stat(file)).size !== bytes.length) {
      const problem =
        'another program is still writing this file, so only a part of it was imported: restart Tocsin when it is complete'
      logger.warn('Not imported from Alertmanager', { file, entries, problem })
      return isNew
    }
    await imported.put([{ key: name, updatedAt: clock.now(), expiresAt: Number.MAX_SAFE_INTEGER }])
    if (isNew) logger.info('Imported from Alertmanager', { file, entries })
    for (const problem of problems) logger.warn('Not imported from Alertmanager', { file, problem })
    if (gaps > 0) quarantine(file, { ...options, recoveredRows: entries, error: `it is damaged in ${gaps} places` })
  } catch (error) {
    // The storage has already reported this error.
    if (error instanceof StorageError) return isNew
    if (hasCode(error, 'EISDIR')) quarantine(file, { ...options, recoveredRows: 0, error: 'it is a directory' })
    else logger.warn('Not imported from Alertmanager', { file, problem: error })
  }
  return isNew
}

/** Resolves with undefined if the file is absent, or was last written before `since`. */
async function readFileIfChanged(file: string, since: Instant): Promise<Uint8Array | undefined> {
  try {
    const stats = await stat(file)
    if (stats.mtimeMs < since) return undefined
    // Reading a named pipe or a device may never end.
    if (!stats.isFile() && !stats.isDirectory()) throw new Error('it is not a regular file')
    return await readFile(file)
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return undefined
    throw error
  }
}

function quarantine(
  file: string,
  {
    clock,
    bus,
    logger,
    error,
    recoveredRows,
  }: ImportOptions & { readonly error: string; readonly recoveredRows: number },
): void {
  try {
    const to = quarantineFile(file, clock.now())
    bus.emit({ type: 'storage quarantined', file, to, error, recoveredRows })
  } catch (problem) {
    logger.warn('A damaged file of Alertmanager could not be quarantined', { file, problem })
  }
}

function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code
}
