// Starts that change more than usual in the data directory: a migration, an import, and the recovery of damaged files.
// The real server starts with its file operations traced. The simulator then crashes it at many instants, and the next
// start has to finish the work.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Database } from '../../../src/platform/storage/database.ts'
import { dataFiles } from '../../../src/platform/storage/sqlite/data-files.ts'
import { filesIn } from '../../support/corruption/storage-sample.ts'
import { dataDirectory, serverCommand, startRouter } from '../../support/processes/alert-router.ts'
import { memoryDirectory, scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'
import { entryMessage, silenceMessage } from '../../support/storage/snapshot-encoder.ts'
import { DiskReplay, type DiskState, writeState } from './disk-replay.ts'
import { parseTrace, straceCommand } from './file-trace.ts'
import { type RecoveredState, recover } from './recovered-server.ts'
import { type CrashOptions, type CrashReport, simulate } from './simulator.ts'
import { loadConfiguration, loadFlags, type Trace } from './traced-load.ts'

export type StartKind = 'migration' | 'import' | 'recovery'

/** A traced start, and what a server has after it. */
export interface TracedStart extends Trace {
  readonly expected: RecoveredState
  /** Whether the start finds damaged files, and may say so. */
  readonly isDamaged: boolean
}

/**
 * Traces a start on a directory that needs the work.
 * @param before a sound directory
 */
export async function traceStart(kind: StartKind, before: DiskState): Promise<TracedStart> {
  const initial = await directories[kind](before)
  return {
    ...(await traceFrom(initial)),
    // SQLite reads the undamaged files, so no recovered row may differ from it.
    expected: await recover(kind === 'recovery' ? before : initial, Date.now()),
    isDamaged: kind === 'recovery',
  }
}

/** Kills a traced start after half of its operations, and traces the next one. */
export async function traceSecondStart(first: TracedStart): Promise<TracedStart> {
  const replay = new DiskReplay(first.initial)
  for (const event of first.events.slice(0, first.events.length / 2)) replay.apply(event)
  return { ...first, ...(await traceFrom(replay.afterKill())) }
}

async function traceFrom(initial: DiskState): Promise<Trace> {
  await using scratch = await scratchDirectory()
  const traceFile = join(scratch.path, 'trace')
  const directory = dataDirectory('tocsin', scratch.path)
  writeState(initial, directory)
  await using sink = await openWebhookSink({ record: false })
  await using router = await startRouter('tocsin', {
    configFile: await scratch.write('alertmanager.yml', loadConfiguration(sink.url)),
    directory: scratch.path,
    flags: loadFlags,
    program: [...straceCommand(traceFile), ...serverCommand],
  })
  // The first flushes and writes follow the start.
  await sleep(500)
  router.process.signal('SIGKILL')
  await router.process.exited
  return { initial, events: parseTrace(readFileSync(traceFile, 'latin1'), directory) }
}

/** Simulates crashes during a start. Every later start has to show the same. */
export function simulateStartCrashes(start: TracedStart, options: CrashOptions): Promise<CrashReport> {
  return simulate(start, options, async (state, { at }) => {
    const found = await recover(state, at)
    const { expected, isDamaged } = start
    const complaints = found.complaints.filter((line) => !isDamaged || !line.includes('Damaged data quarantined'))
    const leftovers = found.leftovers.filter(
      (name) => !isDamaged || !/^(?:silences|alerts)\.db\.corrupt-[\dTZ-]+(?:-wal|-shm)?$/.test(name),
    )
    return [
      ...complaints.map((line) => `logs ${line.trim()}`),
      ...leftovers.filter((name) => !expected.leftovers.includes(name)).map((name) => `leaves ${name}`),
      ...missing(
        'silence',
        [...expected.silences].filter(([, is]) => is === 'active').map(([name]) => name),
        found.silences,
      ),
      ...missing(
        'alert',
        [...expected.alerts].filter(([, end]) => end > at).map(([name]) => name),
        found.alerts,
      ),
      ...[...found.silences.keys()]
        .filter((name) => !expected.silences.has(name))
        .map((name) => `silence ${name} is back`),
      ...[...found.alerts.keys()].filter((name) => !expected.alerts.has(name)).map((name) => `alert ${name} is back`),
    ]
  })
}

function missing(what: string, names: readonly string[], found: ReadonlyMap<string, unknown>): readonly string[] {
  return names.filter((name) => !found.has(name)).map((name) => `${what} ${name} is lost`)
}

const directories: Readonly<Record<StartKind, (before: DiskState) => Promise<DiskState>>> = {
  migration: toVersion2,
  import: async () => alertmanagerDirectory(),
  // SQLite would refuse these files for the version of their format. Everything else in them is sound.
  recovery: async (before) =>
    new Map([...before].map(([name, bytes]) => [name, isDataFile(name) ? withByte(bytes, 18, 9) : bytes])),
}

function isDataFile(name: string): boolean {
  return Object.values(dataFiles).some((file) => file.name === name)
}

function withByte(bytes: Buffer, at: number, value: number): Buffer {
  const copy = Buffer.from(bytes)
  copy.writeUInt8(value, at)
  return copy
}

/** The same rows in the files of schema version 2, which had other names for the files, a column and a table. */
async function toVersion2(before: DiskState): Promise<DiskState> {
  await using scratch = await scratchDirectory(memoryDirectory)
  const files = Object.values(dataFiles)
  for (const { name, oldName } of files) {
    for (const suffix of ['', '-wal']) {
      const bytes = before.get(name + suffix)
      if (bytes !== undefined) writeState(new Map([[oldName + suffix, bytes]]), scratch.path)
    }
  }
  for (const { oldName, mark } of files) {
    const database = new Database(join(scratch.path, oldName))
    const tables = database.prepare<[], string>("SELECT name FROM sqlite_master WHERE type = 'table'").pluck().all()
    for (const table of tables.filter((each) => each !== 'quarantine')) {
      database.exec(`ALTER TABLE ${table} RENAME COLUMN checksum TO seal`)
    }
    database.exec('ALTER TABLE quarantine RENAME TO set_aside')
    database.pragma('user_version = 2')
    database.pragma(`application_id = ${mark * 256 + 2}`)
    database.close()
  }
  return filesIn(scratch.path)
}

function alertmanagerDirectory(): DiskState {
  const now = Math.floor(Date.now() / 1000)
  const numbers = Array.from({ length: 200 }, (_, index) => index)
  const silences = numbers.map((index) =>
    silenceMessage({
      id: `00000000-0000-4000-8000-${String(index).padStart(12, '0')}`,
      alertname: `A${index}`,
      comment: `silence ${index}`,
      now,
    }),
  )
  const entries = numbers.map((index) => entryMessage({ groupKey: `{}:{alertname="A${index}"}`, now }))
  return new Map([
    ['silences', Buffer.concat(silences)],
    ['nflog', Buffer.concat(entries)],
  ])
}
