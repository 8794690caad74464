// A data directory with one table of notes, opened again and again, for tests of the storage itself.

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { EventOf } from '../../../src/model/events/event.ts'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { openSqliteStorage, type SqliteStorageOptions } from '../../../src/platform/storage/sqlite/sqlite-storage.ts'
import type { Row, Storage, Table, TableOptions } from '../../../src/platform/storage/storage.ts'
import { ManualClock } from '../manual-clock.ts'

export interface Note extends Row {
  readonly text: string
}

export const noteOptions: TableOptions<Note> = {
  survives: 'power loss',
  // Tests write nothing else.
  decode: (value) => value as Note,
}

export function note(key: string, text = key, updatedAt = 1): Note {
  return { key, updatedAt, expiresAt: 2, text }
}

export class NoteDirectory implements Disposable {
  readonly path = mkdtempSync(join(tmpdir(), 'tocsin-notes-'))
  readonly clock = new ManualClock(Date.UTC(2026, 0, 2, 3, 4, 5, 6))
  /** What the storage has reported. */
  readonly events: (EventOf<'storage quarantined'> | EventOf<'storage failed'>)[] = []

  /** The path of a file in it. */
  file(name: string): string {
    return join(this.path, name)
  }

  open(options: Partial<SqliteStorageOptions> = {}): Promise<Storage> {
    const bus = new EventBus()
    bus.on('storage quarantined', (event) => this.events.push(event))
    bus.on('storage failed', (event) => this.events.push(event))
    return openSqliteStorage({ directory: this.path, bus, clock: this.clock, ...options })
  }

  notes(storage: Storage, options: Partial<TableOptions<Note>> = {}): Table<Note> {
    return storage.table<Note>('notes', { ...noteOptions, ...options })
  }

  /** Opens it, puts the notes, and closes it. */
  async put(...notes: readonly Note[]): Promise<void> {
    await using storage = await this.open()
    await this.notes(storage).put(notes)
  }

  /** Opens it, reads all notes, and closes it. */
  async all(): Promise<readonly Note[]> {
    await using storage = await this.open()
    return this.notes(storage).all()
  }

  [Symbol.dispose](): void {
    rmSync(this.path, { recursive: true, force: true })
  }
}
