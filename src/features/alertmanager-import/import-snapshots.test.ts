import { appendFileSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { entryMessage, silenceMessage } from '../../../test/support/storage/snapshot-encoder.ts'
import { AlertStore } from '../../alerting/alerts/alert-store.ts'
import { hypotheticalAlert } from '../../alerting/explain/explain-alert.ts'
import { NotificationLog } from '../../alerting/notification-log/notification-log.ts'
import { SilenceStore } from '../../alerting/silences/silence-store.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { hour } from '../../model/time/instant.ts'
import { Logger } from '../../platform/telemetry/logger.ts'
import { importSnapshots } from './import-snapshots.ts'

const now = Date.UTC(2026, 0, 1)
const message = (comment: string, at = now): Buffer =>
  silenceMessage({ id: `00000000-0000-4000-8000-00000000000${comment}`, alertname: 'A', comment, now: at / 1000 })

/** Each call of `start` opens the stores again, and imports into them. */
async function setUp() {
  const scratch = await scratchDirectory()
  const shared = { clock: new ManualClock(now), bus: new EventBus(), storage: memoryStorage(), retention: hour }
  const lines: string[] = []
  const logger = new Logger({ ...shared, level: 'info', format: 'logfmt', sink: { write: (line) => lines.push(line) } })
  const start = async (Silences = SilenceStore) => {
    const alerts = new AlertStore({ ...shared, gcInterval: hour, perAlertnameLimit: 0 })
    const silences = new Silences({ ...shared, limits: { maxSilences: 0, maxSilenceSizeBytes: 0 } })
    await using notificationLog = new NotificationLog(shared)
    await importSnapshots({ ...shared, logger, alerts, silences, notificationLog, directory: scratch.path })
    return { alerts, silences, comments: [...silences.rows.values()].map(({ silence }) => silence.comment) }
  }
  return Object.assign(scratch, shared, { lines, start })
}

test('a file that is still being copied: the complete silences are imported at once, and the others by the next start', async () => {
  await using server = await setUp()
  const snapshot = Buffer.concat(['1', '2', '3'].map((comment) => message(comment)))
  const copied = message('1').length + 20
  const file = join(server.path, 'silences')
  writeFileSync(file, snapshot.subarray(0, copied))
  class WhileCopying extends SilenceStore {
    override importSilences(rows: Parameters<SilenceStore['importSilences']>[0]): Promise<number> {
      appendFileSync(file, snapshot.subarray(copied))
      return super.importSilences(rows)
    }
  }
  expect((await server.start(WhileCopying)).comments).toEqual(['1'])
  expect(server.lines).toEqual([expect.stringMatching(/WARN .*entries=1 .*still writing this file.*restart Tocsin/)])
  expect((await server.start()).comments).toEqual(['1', '2', '3'])
  expect(readdirSync(server.path)).toEqual(['silences'])
})

test('after a time with Alertmanager, its new silences are imported, and deleted ones stay deleted', async () => {
  await using server = await setUp()
  writeFileSync(join(server.path, 'silences'), message('1'))
  const ids = [...(await server.start()).silences.rows.keys()]
  await server.storage.table('silences', { survives: 'power loss', decode: () => undefined }).remove(ids)
  await server.clock.advance(hour)
  appendFileSync(join(server.path, 'silences'), message('2', now + 60_000))
  expect((await server.start()).comments).toEqual(['2'])
})

test('the alerts from before the last notification of Alertmanager are forgotten, also on disk', async () => {
  await using server = await setUp()
  const alertOf = (age: number) => hypotheticalAlert(LabelSet.fromRecord({ age: `${age}` }), now - age * 60_000)
  await (await server.start()).alerts.put([alertOf(2), alertOf(0)])
  writeFileSync(join(server.path, 'nflog'), entryMessage({ groupKey: '{}:{}', now: now / 1000 - 60 }))
  for (const _ of ['importing', 'imported'])
    expect(Array.from((await server.start()).alerts.all(), ({ labels }) => labels.get('age'))).toEqual(['0'])
})
