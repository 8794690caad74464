// A data directory that an earlier version wrote opens without loss and without an alarm. The rows are copies of what
// that version wrote.
// @module-tag bulk

import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { AlertStore } from '../../../src/alerting/alerts/alert-store.ts'
import { GroupTimers } from '../../../src/alerting/dispatch/group-timers.ts'
import { NotificationLog } from '../../../src/alerting/notification-log/notification-log.ts'
import { SilenceStore } from '../../../src/alerting/silences/silence-store.ts'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { minute } from '../../../src/model/time/instant.ts'
import { RecordStore } from '../../../src/platform/records/record-store.ts'
import { Database } from '../../../src/platform/storage/database.ts'
import { openSqliteStorage } from '../../../src/platform/storage/sqlite/sqlite-storage.ts'
import type { Row } from '../../../src/platform/storage/storage.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { becomeOrdinaryUser } from '../../support/processes/ordinary-user.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

/** When the rows were written. */
const writtenAt = Date.parse('2026-12-18T03:36:35Z')

const setAside = `CREATE TABLE set_aside (
        from_table TEXT NOT NULL,
        key TEXT NOT NULL,
        value TEXT NOT NULL,
        reason TEXT NOT NULL,
        at REAL NOT NULL
      ) STRICT;`

const table = (name: string): string => `CREATE TABLE ${name} (
      key TEXT NOT NULL UNIQUE,
      updated_at REAL NOT NULL,
      expires_at REAL NOT NULL,
      value TEXT NOT NULL,
      seal TEXT NOT NULL
    ) STRICT;`

/** By file. Version 2 is that of December 2026. */
const version2 = {
  'promised.db': `
PRAGMA page_size = 8192; PRAGMA journal_mode = WAL; PRAGMA user_version = 2; PRAGMA application_id = 1415802882;
${setAside} ${table('silences')} ${table('taken_over')}
INSERT INTO silences VALUES ('c6e6009b-6bd9-45c6-8098-5c08116b5606', 1797564994532, 4071340800000, '{"id":"c6e6009b-6bd9-45c6-8098-5c08116b5606","matchers":[{"type":"=","name":"alertname","value":"Other"}],"startsAt":"2026-12-18T03:36:34.532Z","endsAt":"2099-01-01T00:00:00Z","updatedAt":"2026-12-18T03:36:34.532Z","createdBy":"me","comment":"why","annotations":{},"expiresAt":4071340800000}', 'silences:7c01ye');`,
  'hot.db': String.raw`
PRAGMA page_size = 4096; PRAGMA journal_mode = WAL; PRAGMA user_version = 2; PRAGMA application_id = 1415800834;
${setAside} ${table('notification_log')} ${table('alert_journal')} ${table('group_timers')}
INSERT INTO notification_log VALUES ('74123b88-3223-4e7d-af81-8d8ffc4c2a3b', 1797564993328, 1797593793328, '{"rows":[{"key":"{}:{alertname=\"Disk\"}:team/webhook/0","updatedAt":1797564993327,"expiresAt":1797593793327,"groupKey":"{}:{alertname=\"Disk\"}","receiver":"team","integration":"webhook","index":0,"at":1797564993327,"firing":["ad8d30fbf461f124","ad9130fbf465d9fb"],"resolved":[]},{"key":"{}:{alertname=\"Old\"}:team/webhook/0","updatedAt":1797564993328,"expiresAt":1797593793328,"groupKey":"{}:{alertname=\"Old\"}","receiver":"team","integration":"webhook","index":0,"at":1797564993328,"firing":["0b61515ec780e6a5"],"resolved":[]}],"gone":[]}', 'notification_log:11oqwmm');
INSERT INTO alert_journal VALUES ('1', 1, 1, '{"r":1,"n":[["alertname","n"],["summary"],["alertname"],[]],"t":["2026-12-18T03:36:33.259Z","2026-12-18T03:41:33.259Z"],"v":[[0,["Disk","1"],1,["full"],0,1,0,"http://p/",1],[0,[0,"2"],1,[0],0,1,0,0,1],[2,["Old"],3,[],0,1,0,"",1]],"m":[],"g":""}', 'alert_journal:zi0x2m');
INSERT INTO alert_journal VALUES ('2', 2, 2, '{"r":2,"n":[],"t":["2026-12-18T03:41:34.709Z","2026-12-18T03:36:34.709Z"],"v":[],"m":[[0,1,"ad8d30fbf461f124"]],"g":""}', 'alert_journal:18j68t7');
INSERT INTO group_timers VALUES ('67382a28-314d-4e65-a298-94fa3c17f6c8', 1797564993276, 1797564993265, '{"rows":[{"nextFlush":1797564993265,"flushes":0,"toldUntil":1797564993258,"settled":true,"key":"{} -> team:{alertname=\"Disk\"}","updatedAt":1797564993266,"expiresAt":1797564993265},{"nextFlush":1797564993265,"flushes":0,"toldUntil":1797564993258,"settled":true,"key":"{} -> team:{alertname=\"Old\"}","updatedAt":1797564993276,"expiresAt":1797564993265}],"gone":[]}', 'group_timers:12t8f8a');
INSERT INTO group_timers VALUES ('1732c997-99d7-4cf4-8ba3-30e8bfd61d7b', 1797564993329, 1797565053265, '{"rows":[{"nextFlush":1797565053265,"flushes":1,"toldUntil":1797564993276,"settled":true,"key":"{} -> team:{alertname=\"Disk\"}","updatedAt":1797564993329,"expiresAt":1797565053265},{"nextFlush":1797565053265,"flushes":1,"toldUntil":1797564993299,"settled":true,"key":"{} -> team:{alertname=\"Old\"}","updatedAt":1797564993329,"expiresAt":1797565053265}],"gone":[]}', 'group_timers:c298xl');`,
}

function writeVersion2(directory: string): void {
  for (const [name, sql] of Object.entries(version2)) {
    const database = new Database(join(directory, name))
    database.exec(sql)
    database.close()
  }
}

/** Everything that the owners of state find in the directory, and the events of the storage. */
async function stateIn(directory: string) {
  const clock = new ManualClock(writtenAt)
  const bus = new EventBus()
  const events: string[] = []
  for (const type of ['storage quarantined', 'storage failed'] as const) bus.on(type, ({ error }) => events.push(error))
  await using storage = await openSqliteStorage({ directory, bus, clock })
  const limits = { maxSilences: 0, maxSilenceSizeBytes: 0 }
  const silences = new SilenceStore({ clock, bus, storage, limits, retention: minute })
  await using log = new NotificationLog({ clock, bus, storage, retention: minute })
  await using alerts = new AlertStore({ clock, bus, storage, gcInterval: minute, perAlertnameLimit: 0 })
  await using timers = new GroupTimers({ clock, storage })
  const disk = timers.get('{} -> team:{alertname="Disk"}')
  if (disk !== undefined) timers.save('{} -> team:{alertname="Disk"}', disk)
  return {
    silences: silences.list().map(({ comment }) => comment),
    notified: log.find('{}:{alertname="Disk"}', { receiver: 'team', name: 'webhook', index: 0 })?.firing,
    alerts: [...alerts.all()].map(({ labels, endsAt }) => `${labels} ${endsAt.text}`),
    timer: disk,
    events,
  }
}

const expected = {
  silences: ['why'],
  notified: ['ad8d30fbf461f124', 'ad9130fbf465d9fb'],
  alerts: [
    '{alertname="Disk", n="1"} 2026-12-18T03:41:34.709Z',
    '{alertname="Disk", n="2"} 2026-12-18T03:41:33.259Z',
    '{alertname="Old"} 2026-12-18T03:41:33.259Z',
  ],
  timer: expect.objectContaining({
    nextFlush: 1797565053265,
    flushes: 1,
    resolvedNotifiedThrough: 1797564993276,
    isDelivered: true,
  }),
  events: [],
}

test('version 2 is migrated, and stays as it was after another start', async () => {
  await using scratch = await scratchDirectory()
  writeVersion2(scratch.path)
  expect(await stateIn(scratch.path)).toEqual(expected)
  expect(await stateIn(scratch.path)).toEqual(expected)
})

test.each(['new', 'migrated'])('a %s directory has no files under the old names', async (kind) => {
  await using scratch = await scratchDirectory()
  if (kind === 'migrated') writeVersion2(scratch.path)
  await stateIn(scratch.path)
  expect(Object.keys(version2).filter((name) => existsSync(join(scratch.path, name)))).toEqual([])
})

describe('files of version 2 beside the current ones', () => {
  async function directoryWithBoth(oldFiles: (directory: string) => void) {
    const scratch = await scratchDirectory()
    await stateIn(scratch.path)
    oldFiles(scratch.path)
    return scratch
  }

  test('are refused by their names, and open whole when the others are moved away', async () => {
    await using scratch = await directoryWithBoth(writeVersion2)
    await expect(stateIn(scratch.path)).rejects.toThrow(/promised\.db and \S+hot\.db, .*silences\.db and \S+alerts\.db/)
    for (const name of ['silences.db', 'alerts.db']) rmSync(join(scratch.path, name))
    expect(await stateIn(scratch.path)).toEqual(expected)
  })

  test('are no obstacle if they have no rows', async () => {
    await using scratch = await directoryWithBoth((directory) => {
      new Database(join(directory, 'promised.db')).exec(`PRAGMA user_version = 2; ${table('silences')}`).close()
    })
    expect(await stateIn(scratch.path)).toMatchObject({ events: [] })
  })

  test('are quarantined if no row can be found in them', async () => {
    await using scratch = await directoryWithBoth((directory) =>
      writeFileSync(join(directory, 'hot.db'), 'x'.repeat(9000)),
    )
    expect(await stateIn(scratch.path)).toMatchObject({ events: [expect.stringContaining('hot.db is not')] })
  })
})

test('files of version 2 that cannot be renamed are refused, and not ignored', async () => {
  await using scratch = await scratchDirectory()
  writeVersion2(scratch.path)
  using _user = becomeOrdinaryUser(scratch.path)
  chmodSync(scratch.path, 0o555)
  await expect(stateIn(scratch.path)).rejects.toThrow('promised.db')
  chmodSync(scratch.path, 0o755)
})

test('records of a later format are refused, and stay as they are', async () => {
  await using scratch = await scratchDirectory()
  const options = { directory: scratch.path, bus: new EventBus(), clock: new ManualClock() }
  await using storage = await openSqliteStorage(options)
  const later = storage.table('records', { survives: 'power loss', format: 2, decode: (row) => row as Row })
  await later.put([{ key: 'notes/x', updatedAt: 0, expiresAt: 0 }])
  expect(() => new RecordStore({ ...options, storage })).toThrow(/the table records of \S+silences\.db has version 2/)
  expect(later.all()).toHaveLength(1)
})

test('the rows of a damaged file of version 2 are recovered', async () => {
  await using scratch = await scratchDirectory()
  writeVersion2(scratch.path)
  for (const name of Object.keys(version2)) {
    const file = join(scratch.path, name)
    writeFileSync(file, readFileSync(file).fill(0, 0, 100))
  }
  const events = [expect.stringContaining('silences.db is not'), expect.stringContaining('alerts.db is not')]
  expect(await stateIn(scratch.path)).toEqual({ ...expected, events })
  expect(await stateIn(scratch.path)).toEqual(expected)
})

test('a directory that a process of version 2 has open is refused, and left as it is', async () => {
  await using scratch = await scratchDirectory()
  writeVersion2(scratch.path)
  const old = new Database(join(scratch.path, 'promised.db'))
  old.pragma('locking_mode = EXCLUSIVE')
  old.exec("UPDATE silences SET key = 'changed'")
  await expect(stateIn(scratch.path)).rejects.toMatchObject({ code: 'in use' })
  old.close()
  expect(existsSync(join(scratch.path, 'promised.db'))).toBe(true)
})
