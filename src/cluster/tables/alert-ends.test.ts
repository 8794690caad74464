import { describe, expect, test } from 'vitest'
import { replicate } from '../../../test/support/cluster/replicate-records.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { AlertStore } from '../../alerting/alerts/alert-store.ts'
import type { LogEntry } from '../../alerting/notification-log/log-entry.ts'
import { NotificationLog } from '../../alerting/notification-log/notification-log.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { withEnd } from '../../model/extension.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { RecordStore } from '../../platform/records/record-store.ts'
import { AlertEnds } from './alert-ends.ts'

const labels = LabelSet.fromRecord({ alertname: 'A' })

function instance(clock: ManualClock) {
  const shared = { clock, scheduler: new FairScheduler(clock), bus: new EventBus(), storage: memoryStorage() }
  const alerts = new AlertStore({ ...shared, gcInterval: hour, perAlertnameLimit: 0 })
  const notificationLog = new NotificationLog({ ...shared, retention: hour })
  const parts = { ...shared, alerts, notificationLog, records: new RecordStore(shared) }
  new AlertEnds({ ...parts, hasOthers: true, groupsWithKey: () => [{ alerts: alerts.all() }] })
  return parts
}

function posted(at: number, validity: number): Alert {
  return {
    labels,
    annotations: LabelSet.empty,
    generatorURL: 'http://prometheus',
    timeout: false,
    startsAt: timestampOf(at),
    updatedAt: timestampOf(at),
    endsAt: timestampOf(at + validity),
  }
}

/** Two instances. An alert was valid for four minutes, and `here` has extended it. Five minutes have passed. */
async function setUp({ postedLater = 0 } = {}) {
  const clock = new ManualClock()
  const here = instance(clock)
  const there = instance(clock)
  const postedAt = (at: number): Alert => ({ ...posted(at, 4 * minute), startsAt: timestampOf(clock.now()) })
  const alert = postedAt(clock.now())
  here.alerts.replace([withEnd(postedAt(clock.now() + postedLater), clock.now() + 15 * minute)])
  await clock.advance(5 * minute)
  return {
    alert,
    fires: () => !isResolvedAt(here.alerts.get(labels.fingerprint)!, clock.now()),
    async timesOutThere(copy: Alert) {
      there.bus.emit({ type: 'alerts timed out', alerts: [copy] })
      await replicate(there.records, here.records)
    },
    notifiedThere(resolved: string[]) {
      const entry = { key: 'key', groupKey: '{}:{}', at: clock.now(), expiresAt: clock.now() + hour, firing: [] }
      here.notificationLog.merge([{ ...entry, resolved } as unknown as LogEntry])
    },
  }
}

test.each([
  ['ends the extended copy of the same post', 3, false],
  ['does not end a later post', minute, true],
])('a timeout at another instance %s', async (_, postedLater, expected) => {
  const { alert, timesOutThere, fires } = await setUp({ postedLater })
  await timesOutThere(alert)
  expect(fires()).toBe(expected)
})

test('a timeout ends nothing if the other instance had to extend the alert too', async () => {
  const { alert, timesOutThere, fires } = await setUp()
  await timesOutThere(withEnd(alert, alert.endsAt.at + minute))
  expect(fires()).toBe(true)
})

test.each([
  ['lists it as resolved', [labels.fingerprint], false],
  ['is about other alerts', ['0123456789abcdef'], true],
])('an unconfirmed alert and a notification of an Alertmanager that %s', async (_, resolved, expected) => {
  const { notifiedThere, fires } = await setUp()
  notifiedThere(resolved)
  expect(fires()).toBe(expected)
})

describe('an alert that is valid for an hour, and resolves after a minute', () => {
  /** `away` leaves while the alert fires, and returns two hours later. */
  async function afterAbsence({ firesAgain = false } = {}) {
    const clock = new ManualClock()
    const away = instance(clock)
    const running = instance(clock)
    const outage = async () => {
      await clock.advance(minute)
      const alert = posted(clock.now(), hour)
      await running.alerts.put([alert])
      return alert
    }
    const resolve = async (alert: Alert) => {
      await clock.advance(minute)
      await running.alerts.put([{ ...posted(clock.now(), 0), startsAt: alert.startsAt }])
    }
    const alert = await outage()
    running.bus.emit({ type: 'cluster changed', change: 'left', peer: 'away', address: '' })
    await resolve(alert)
    if (firesAgain) await resolve(await outage())
    await clock.advance(2 * hour)
    return {
      old: withEnd(alert, clock.now() + 15 * minute),
      later: posted(clock.now() - minute, hour),
      async firesAfterReturn(copy: Alert) {
        away.alerts.replace([copy])
        await replicate(running.records, away.records)
        return !isResolvedAt(away.alerts.get(labels.fingerprint)!, clock.now())
      },
    }
  }

  test.each([
    ['', false],
    [', also if it has fired and resolved once more', true],
  ])('ends at an instance that returns after that hour%s', async (_, firesAgain) => {
    const { old, firesAfterReturn } = await afterAbsence({ firesAgain })
    expect(await firesAfterReturn(old)).toBe(false)
  })

  test('does not end a later outage', async () => {
    const { later, firesAfterReturn } = await afterAbsence()
    expect(await firesAfterReturn(later)).toBe(true)
  })

  test('does not end a later outage that is unconfirmed', async () => {
    const { later, firesAfterReturn } = await afterAbsence()
    expect(await firesAfterReturn(withEnd(later, later.endsAt.at + 15 * minute))).toBe(true)
  })
})
