// Starts the whole server in this process on a crashed data directory, at the instant of the crash, and reads what it
// has recovered.

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { App } from '../../../src/app/create-app.ts'
import type { HistoryStore } from '../../../src/features/history/history-entry.ts'
import { Database } from '../../../src/platform/storage/database.ts'
import { openSqliteStorage } from '../../../src/platform/storage/sqlite/sqlite-storage.ts'
import type { ListedGroup } from '../../support/crash/notification-checker.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { memoryDirectory, scratchDirectory } from '../../support/scratch-directory.ts'
import { loggedHistory } from '../../support/storage/history.ts'
import { virtualApp } from '../../support/virtual-app.ts'
import { type DiskState, writeState } from './disk-replay.ts'
import { loadConfiguration, loadFlags } from './traced-load.ts'

/** What a server shows after its start. */
export interface RecoveredState {
  /** The end of each alert, by name. */
  readonly alerts: ReadonlyMap<string, number>
  /** The state of each silence, by comment. */
  readonly silences: ReadonlyMap<string, string>
  /** The next flush of each group, by name. */
  readonly timers: ReadonlyMap<string, string>
  /** The time of each group's entry in the notification log, by name. It is 0 for a group without an entry. */
  readonly notified: ReadonlyMap<string, number>
  /** The comments of all silences whose creation is in the history. */
  readonly silencesInHistory: ReadonlySet<string>
  /** Everything above INFO that it has logged. */
  readonly complaints: readonly string[]
  /** Files that are neither a database nor part of one. */
  readonly leftovers: readonly string[]
}

/** @throws when the server does not start */
export async function recover(state: DiskState, at: number): Promise<RecoveredState> {
  await using scratch = await scratchDirectory(memoryDirectory)
  const data = join(scratch.path, 'data')
  writeState(state, data)
  const configFile = await scratch.write('alertmanager.yml', loadConfiguration('http://webhook.example'))
  const flags = [`--config.file=${configFile}`, `--storage.path=${data}`, '--cluster.listen-address=', ...loadFlags]
  const lines: string[] = []
  const clock = new ManualClock(at)
  let history: HistoryStore | undefined
  const app = await virtualApp(flags, {
    clock,
    openStorage: openSqliteStorage,
    openHistory: (file) => (history = loggedHistory(file, clock)),
    logSink: { write: (line) => void lines.push(line) },
  })
  let shown: Omit<RecoveredState, 'complaints' | 'leftovers'>
  try {
    shown = { ...(await readState(app.server)), silencesInHistory: await readHistory(history) }
  } finally {
    // Also writes what the start adds to the history.
    await app.close()
  }
  return {
    ...shown,
    complaints: lines.filter((line) => !/level=(?:INFO|DEBUG)/.test(line)),
    leftovers: readdirSync(data).filter((name) => !/^\w+\.db(?:-wal|-shm|-journal|-log\.\d+)?$|^boot-id$/.test(name)),
  }
}

async function readState(
  server: App['server'],
): Promise<Pick<RecoveredState, 'alerts' | 'silences' | 'timers' | 'notified'>> {
  const get = async (url: string): Promise<unknown> => {
    const { statusCode, body } = await server.inject({ method: 'GET', url })
    if (statusCode !== 200) throw new Error(`GET ${url}: ${statusCode} ${body}`)
    return JSON.parse(body)
  }
  const alerts = (await get('/api/v2/alerts')) as readonly { labels: { instance: string }; endsAt: string }[]
  const silences = (await get('/api/v2/silences')) as readonly { comment: string; status: { state: string } }[]
  const { groups } = (await get('/api/tocsin/v1/groups')) as {
    groups: readonly (ListedGroup & { nextFlush: string })[]
  }
  return {
    alerts: new Map(alerts.map(({ labels, endsAt }) => [labels.instance, Date.parse(endsAt)])),
    silences: new Map(silences.map(({ comment, status }) => [comment, status.state])),
    timers: new Map(groups.map(({ labels, nextFlush }) => [labels.alertname ?? '', nextFlush])),
    notified: new Map(
      groups.map(({ labels, integrations: [webhook] }) => [
        labels.alertname ?? '',
        webhook?.last ? Date.parse(webhook.last.at) : 0,
      ]),
    ),
  }
}

async function readHistory(history: HistoryStore | undefined): Promise<ReadonlySet<string>> {
  const { entries = [] } = (await history?.search({ kinds: ['silence created'], limit: 10_000 })) ?? {}
  return new Set(entries.map(({ details }) => details?.comment ?? ''))
}

/**
 * The databases of silences and alerts after SQLite itself has recovered them: the reference for what was committed.
 */
export async function recoveredBySqlite(state: DiskState): Promise<DiskState> {
  await using scratch = await scratchDirectory(memoryDirectory)
  writeState(new Map([...state].filter(([name]) => !name.startsWith('history.db'))), scratch.path)
  const result = new Map<string, Buffer>()
  for (const name of readdirSync(scratch.path).filter((each) => each.endsWith('.db'))) {
    const database = new Database(join(scratch.path, name))
    result.set(name, Buffer.from(database.serialize()))
    database.close()
  }
  return result
}
