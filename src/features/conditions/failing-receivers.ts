// The metric behind TocsinNotificationsFailing. Alertmanager's counter of failures names no receiver by default.

import { failureWindow } from '../../model/conditions.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Metric } from '../../platform/telemetry/exposition.ts'
import { gauge } from '../../platform/telemetry/instruments.ts'
import type { Services } from '../feature.ts'
import { isFailing } from './find-problems.ts'

type Needs = Pick<Services, 'clock' | 'bus' | 'api' | 'coordinator'>

/** Returns a gauge with a series for each kind of integration of each receiver that is failing. */
export function failingReceivers({ clock, bus, api, coordinator }: Needs): Metric {
  /** When this replica has last given up a notification, by receiver and then by the name of the integration. */
  const failedAt = new Map<string, Map<string, Instant>>()
  bus.on('notification failed', ({ integration: { receiver, name } }) => {
    failedAt.getOrInsert(receiver, new Map()).set(name, clock.now())
  })
  bus.on('config loaded', ({ receivers }) => {
    for (const receiver of new Set(failedAt.keys()).difference(new Set(receivers))) failedAt.delete(receiver)
  })
  const stillFails = (receiver: string, integration: string): boolean =>
    (coordinator.current.receivers.get(receiver) ?? []).some(
      ({ name, index }) => name === integration && isFailing({ receiver, name, index }, api),
    )
  return gauge({
    name: 'tocsin_receiver_failing',
    help: 'Has a series with the value 1 if a notification of this replica has failed in the last ten minutes, and the integration has not worked since.',
    read: () =>
      [...failedAt].flatMap(([receiver, times]) =>
        [...times]
          .filter(([integration, at]) => clock.now() < at + failureWindow && stillFails(receiver, integration))
          .map(([integration]) => ({ labels: { receiver, integration }, value: 1 })),
      ),
  })
}
