// Copies records from one store to another, as a cluster does.

import { sharedRecords } from '../../../src/cluster/tables/shared-records.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { FairScheduler } from '../../../src/platform/event-loop/fair-scheduler.ts'
import type { RecordStore } from '../../../src/platform/records/record-store.ts'

/** Offers all rows of `from` to `to`, and transfers those that it needs. */
export async function replicate(from: RecordStore, to: RecordStore): Promise<void> {
  const scheduler = new FairScheduler(new SystemClock())
  const source = sharedRecords(from, scheduler)
  const target = sharedRecords(to, scheduler)
  const rows = [...source.keys()].flatMap((key) => source.find(key) ?? [])
  const needed = rows.filter(({ key, version }) => target.needs(key, version))
  await target.merge(Buffer.concat(needed.map(({ bytes }) => bytes)))
}
