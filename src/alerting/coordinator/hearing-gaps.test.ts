import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { SharedAlerts } from '../../cluster/tables/shared-alerts.ts'
import { isResolvedAt } from '../../model/alert.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { AlertStore } from '../alerts/alert-store.ts'
import { LastNotification } from '../notification-log/last-notification.ts'
import { HearingGaps } from './hearing-gaps.ts'

const labels = LabelSet.fromRecord({ alertname: 'A' })

test.each([
  ['keeps firing if only another instance has heard it from Prometheus', 'http://prometheus', false, true],
  ['times out if this instance has heard it from another Prometheus', 'http://prometheus', true, false],
  ['times out if it is not from Prometheus', '', false, false],
])('an alert that begins while a client is refused %s', async (_, generatorURL, isHeardHere, keepsFiring) => {
  const clock = new ManualClock()
  const scheduler = new FairScheduler(clock)
  const instance = () => {
    const bus = new EventBus()
    const alerts = new AlertStore({ clock, bus, storage: memoryStorage(), gcInterval: hour, perAlertnameLimit: 0 })
    return { alerts, table: new SharedAlerts({ alerts, bus, clock, scheduler }) }
  }
  const [here, there] = [instance(), instance()]
  const gaps = new HearingGaps({ clock, scheduler, alerts: here.alerts, onProlonged: () => undefined })
  const since = clock.now()
  await clock.advance(minute)
  const [now, endsAt] = [timestampOf(clock.now()), timestampOf(clock.now() + 4 * minute)]
  const alert = {
    labels,
    annotations: LabelSet.empty,
    startsAt: now,
    endsAt,
    updatedAt: now,
    generatorURL,
    timeout: false,
  }

  await there.alerts.put([alert])
  await here.table.merge(there.table.find(labels.fingerprint)!.bytes)
  if (isHeardHere) await here.alerts.put([alert])
  for (let count = 0; count < 10; count++) {
    await clock.advance(minute)
    await gaps.refused({ since, latestSince: since, isLasting: true })
  }
  expect(!isResolvedAt(here.alerts.get(labels.fingerprint)!, clock.now())).toBe(keepsFiring)

  const notified = (firing: string[], resolved: string[]) => {
    gaps.notifiedElsewhere(
      here.alerts.all(),
      new LastNotification({ groupKey: '{}:{}', at: clock.now(), firing, resolved }),
    )
    return !isResolvedAt(here.alerts.get(labels.fingerprint)!, clock.now())
  }
  expect(notified([], []), 'after a message without it').toBe(keepsFiring)
  expect(notified([], [labels.fingerprint]), 'after another instance has reported its end').toBe(false)
})
