import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import { day } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Row, Storage } from '../../platform/storage/storage.ts'
import { SilenceStore } from './silence-store.ts'

test('an instance that has missed the end of a silence does not bring it back after the retention, and learns of the end', async () => {
  const clock = new ManualClock()
  const limits = { maxSilences: 0, maxSilenceSizeBytes: 0 }
  const start = (storage: Storage) =>
    new SilenceStore({ clock, bus: new EventBus(), storage, limits, retention: 5 * day })
  const disk = memoryStorage()
  const absent = start(memoryStorage())
  const matchers = [new Matcher('=', 'alertname', 'A')]
  const endsAt = timestampOf(clock.now() + 30 * day)
  await absent.set({ matchers, endsAt, createdBy: 'me', comment: 'why', annotations: LabelSet.empty })
  const [id = ''] = absent.rows.keys()
  await start(disk).merge([...absent.rows.values()])
  await start(disk).expire(id)
  await clock.advance(6 * day)
  expect(await start(disk).gc()).toBe(1)

  const store = start(disk)
  const announced: string[] = []
  store.subscribe((ids) => announced.push(...ids))
  await store.merge([...absent.rows.values()])
  expect([store.count('active'), announced]).toEqual([0, [id]])
  await absent.merge([...store.rows.values()])
  expect(absent.count('active')).toBe(0)

  const tombstones = disk.table('silence_tombstones', { survives: 'power loss', decode: (row) => row as Row })
  expect(tombstones.all()).toHaveLength(1)
  await clock.advance(30 * day)
  await store.gc()
  expect([store.rows.size, tombstones.all()]).toEqual([0, []])
})
