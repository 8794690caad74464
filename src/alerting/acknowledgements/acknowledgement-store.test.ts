// Most of the behaviour is in test/virtual-time/escalation/acknowledging.test.ts.

import { expect, test } from 'vitest'
import { replicate } from '../../../test/support/cluster/replicate-records.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import type { Alert } from '../../model/alert.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { RecordStore } from '../../platform/records/record-store.ts'
import { AlertStore } from '../alerts/alert-store.ts'
import { AcknowledgementStore } from './acknowledgement-store.ts'

const labels = LabelSet.fromRecord({ alertname: 'A' })

function openMember(clock: ManualClock, settling: () => Promise<void> | undefined) {
  const context = { clock, bus: new EventBus(), storage: memoryStorage() }
  const records = new RecordStore(context)
  const alerts = new AlertStore({ ...context, gcInterval: minute, perAlertnameLimit: 0 })
  const store = new AcknowledgementStore({
    ...context,
    records,
    alerts,
    settling,
    groupsOf: () => [],
    routesOf: () => ({ all: [], escalating: [] }),
    isMuted: () => false,
  })
  return { records, alerts, store }
}

/** An alert that a client has posted without a start. */
function postedAt(now: number): Alert {
  const times = { startsAt: timestampOf(now), updatedAt: timestampOf(now), endsAt: timestampOf(now + hour) }
  return { labels, annotations: LabelSet.empty, ...times, generatorURL: '', timeout: false }
}

test.each([
  { outcome: 'keeps it if the others know an earlier start', hasEarlierStart: true },
  { outcome: 'ends it afterwards if the alert has fired again', hasEarlierStart: false },
])('an instance that receives an acknowledgement while it catches up $outcome', async ({ hasEarlierStart }) => {
  const clock = new ManualClock()
  const first = postedAt(clock.now())
  const old = openMember(clock, () => undefined)
  await old.alerts.put([first])
  await old.store.acknowledge([first], { createdBy: 'ada', comment: '', endsAt: undefined })
  await clock.advance(minute)

  const settled = Promise.withResolvers<void>()
  let settling: Promise<void> | undefined = settled.promise
  const fresh = openMember(clock, () => settling)
  await replicate(old.records, fresh.records)
  fresh.store.gc()
  const again = postedAt(clock.now())
  await fresh.alerts.put([again])
  if (hasEarlierStart) await fresh.alerts.put([{ ...again, startsAt: first.startsAt }])
  settling = undefined
  settled.resolve()
  await clock.advance(1)

  await replicate(fresh.records, old.records)
  expect(old.store.find(labels.fingerprint) !== undefined).toBe(hasEarlierStart)
})

test.each([
  { how: 'whose alert has resolved leaves nothing', after: 2 * hour, rows: 0 },
  { how: 'that a person has removed leaves a tombstone', after: minute, rows: 1 },
])('after two days, an acknowledgement $how', async ({ after, rows }) => {
  const clock = new ManualClock()
  const alert = postedAt(clock.now())
  const { alerts, store, records } = openMember(clock, () => undefined)
  await alerts.put([alert])
  await store.acknowledge([alert], { createdBy: 'on-call', comment: '', endsAt: undefined })
  await clock.advance(after)
  await store.end(labels.fingerprint)
  await clock.advance(48 * hour)
  await records.gc()
  expect(records.rows.size).toBe(rows)
})
