// The process that storage-process.ts starts: puts rows into the directory given, one after the other, and prints of
// each whether it was written.

import { writeSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { openSqliteStorage } from '../../../src/platform/storage/sqlite/sqlite-storage.ts'
import { noteOptions } from './note-directory.ts'

const directory = process.argv[2] ?? ''
const storage = await openSqliteStorage({ directory, bus: new EventBus(), clock: new SystemClock() })
const table = storage.table('notes', noteOptions)
for (let count = 1; ; count++) {
  try {
    await table.put([{ key: `${count}`, updatedAt: 1, expiresAt: 2, text: 'x'.repeat(500) }])
    writeSync(1, `written ${count}\n`)
  } catch {
    writeSync(1, `failed ${count}\n`)
    await setTimeout(10)
  }
}
