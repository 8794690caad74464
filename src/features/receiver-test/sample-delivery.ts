// The notification that the test of a receiver sends.

import type { Alert, AlertStatus } from '../../model/alert.ts'
import { directPath } from '../../model/delivery-path.ts'
import { alertNameLabel, LabelSet } from '../../model/labels/label-set.ts'
import type { Delivery } from '../../model/notification.ts'
import { hour, type Instant, minute, zeroTimestamp } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { WireReceiverTest } from './schema.ts'

/** One run of a test. */
export interface Sample extends WireReceiverTest {
  /** Goes into the group key, by which services identify incidents. So a test can never resolve a real one. */
  readonly id: string
  readonly now: Instant
}

/** Returns a notification with one alert, which began to fire a minute ago. */
export function sampleDelivery({ id, receiver, labels, annotations, now }: Sample, status: AlertStatus): Delivery {
  const alert: Alert = {
    labels: LabelSet.fromRecord({ alertname: 'TocsinTest', instance: 'example:9100', severity: 'info', ...labels }),
    annotations: LabelSet.fromRecord({
      summary: `Test of the receiver ${receiver}`,
      description: 'Someone is checking that notifications arrive. No action is needed.',
      ...annotations,
    }),
    startsAt: timestampOf(now - minute),
    endsAt: status === 'firing' ? zeroTimestamp : timestampOf(now),
    updatedAt: timestampOf(now),
    generatorURL: '',
    timeout: false,
  }
  const groupLabels = alert.labels.filter((name) => name === alertNameLabel)
  const groupKey = `test/${id}:${groupLabels}`
  return {
    notification: {
      groupKey,
      groupLabels,
      routeId: '',
      routeLabels: LabelSet.empty,
      receiver,
      path: directPath(groupKey),
      repeatInterval: hour,
      notifyResolvedWhenMuted: false,
      muteTimeIntervals: [],
      activeTimeIntervals: [],
      now,
      untilNextFlush: minute,
      flush: 1,
      alerts: [alert],
    },
    alerts: [alert],
    reason: status === 'firing' ? 'first notification' : 'all alerts resolved',
    logKey: groupKey,
  }
}
