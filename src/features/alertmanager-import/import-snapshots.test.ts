import { appendFileSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { entryMessage, silenceMessage } from '../../../test/support/storage/snapshot-encoder.ts'
import { AlertStore } from '../../alerting/alerts/alert-store.ts'
import { hypotheticalAlert } from '../../alerting/coordinator/explain-alert.ts'
import { NotificationLog } from '../../alerting/notification-log/notification-log.ts'
import { SilenceStore } from '../../alerting/silences/silence-store.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { hour } from '../../model/time/instant.ts'
import { memoryStorage } from '../../platform/storage/memory-storage.ts'
import { Logger } from '../../platform/telemetry/logger.ts'
import { importSnapshots } from './import-snapshots.ts'

const alerts = { forgetOlderThan: async () => {} }
const now = Date.UTC(2026, 0, 1)
const message = (comment: string, at = now): Buffer =>
  silenceMessage({ id: `00000000-0000-4000-8000-00000000000${comment}`, alertname: 'A', comment, now: at / 1000 })

test('a file that is still being copied: the complete silences are imported at once, and the others by the next start', async () => {
  await using scratch = await scratchDirectory()
  const file = join(scratch.path, 'silences')
  const snapshot = Buffer.concat(['1', '2', '3'].map((comment) => message(comment)))
  const copied = message('1').length + 20
  writeFileSync(file, snapshot.subarray(0, copied))

  const clock = new ManualClock(now)
  const bus = new EventBus()
  const storage = memoryStorage()
  const lines: string[] = []
  const logger = new Logger({
    level: 'info',
    format: 'logfmt',
    clock,
    sink: { write: (line) => void lines.push(line) },
  })
  const start = async (whileImporting: () => void): Promise<readonly string[]> => {
    class Silences extends SilenceStore {
      override importSilences(rows: Parameters<SilenceStore['importSilences']>[0]): Promise<number> {
        whileImporting()
        return super.importSilences(rows)
      }
    }
    const limits = { maxSilences: 0, maxSilenceSizeBytes: 0 }
    const silences = new Silences({ clock, bus, storage, limits, retention: hour })
    await using notificationLog = new NotificationLog({ clock, bus, storage, retention: hour })
    await importSnapshots({ clock, bus, logger, storage, alerts, silences, notificationLog, directory: scratch.path })
    return [...silences.rows.values()].map(({ silence }) => silence.comment)
  }

  expect(await start(() => appendFileSync(file, snapshot.subarray(copied)))).toEqual(['1'])
  expect(lines).toEqual([expect.stringMatching(/level=WARN .*entries=1 .*still writing this file.*restart Tocsin/)])
  expect(await start(() => {})).toEqual(['1', '2', '3'])
  expect(readdirSync(scratch.path)).toEqual(['silences'])
})

test('after a time with Alertmanager, its new silences are imported, and deleted ones stay deleted', async () => {
  await using scratch = await scratchDirectory()
  const clock = new ManualClock(now)
  const bus = new EventBus()
  const storage = memoryStorage()
  const logger = new Logger({ level: 'info', format: 'logfmt', clock, sink: { write: () => {} } })
  const start = async (...snapshot: Buffer[]): Promise<SilenceStore> => {
    writeFileSync(join(scratch.path, 'silences'), Buffer.concat(snapshot))
    const limits = { maxSilences: 0, maxSilenceSizeBytes: 0 }
    const silences = new SilenceStore({ clock, bus, storage, limits, retention: 0 })
    await using notificationLog = new NotificationLog({ clock, bus, storage, retention: hour })
    await importSnapshots({ clock, bus, logger, storage, alerts, silences, notificationLog, directory: scratch.path })
    return silences
  }
  const [id] = (await start(message('1'))).rows.keys()
  await storage.table('silences', { survives: 'power loss', decode: () => undefined }).remove([id as string])
  await clock.advance(hour)
  const silences = await start(message('1'), message('2', now + 60_000))
  expect(silences.list().map(({ comment }) => comment)).toEqual(['2'])
})

test('the alerts from before the last notification of Alertmanager are forgotten, also on disk', async () => {
  await using scratch = await scratchDirectory()
  const shared = { clock: new ManualClock(now), bus: new EventBus(), storage: memoryStorage(), retention: hour }
  const open = () => new AlertStore({ ...shared, gcInterval: hour, perAlertnameLimit: 0 })
  const alerts = open()
  await alerts.put([-2, 0].map((age) => hypotheticalAlert(LabelSet.fromRecord({ age: `${age}` }), now + age * 60_000)))
  writeFileSync(join(scratch.path, 'nflog'), entryMessage({ groupKey: '{}:{}', now: now / 1000 - 60 }))
  const silences = new SilenceStore({ ...shared, limits: { maxSilences: 0, maxSilenceSizeBytes: 0 } })
  const logger = new Logger({ ...shared, level: 'info', format: 'logfmt', sink: { write: () => {} } })
  const notificationLog = new NotificationLog(shared)
  await importSnapshots({ ...shared, logger, alerts, silences, notificationLog, directory: scratch.path })
  expect(Array.from(open().all(), ({ labels }) => labels.get('age'))).toEqual(['0'])
})
