// An integration needs the resolution of each alert that it has as firing, even if it gets no other notifications of
// the group. A fallback gets `DiskFull` at 10:05, and the receiver recovers at 10:10. When `DiskFull` resolves at
// 11:00, the fallback is notified too, or its incident would stay open.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { firingIn, type Notification, noRepeats } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { GroupHandle } from './delivery-layer.ts'
import { type DeliveryStatuses, isOpen } from './delivery-status.ts'
import { withFallbackMarks } from './fallbacks/fallback-notification.ts'
import type { DeliveryLoops, Recipient } from './retries/delivery-loops.ts'

interface Sources {
  readonly loops: Pick<DeliveryLoops, 'targetsOf' | 'notifyOne'>
  readonly statuses: Pick<DeliveryStatuses, 'of'>
}

/** Whether an integration has an alert as firing, and so needs its resolution, now or when the alert resolves. */
export function isResolutionPending(
  { last, deliveryStatusOf }: Pick<Recipient, 'last' | 'deliveryStatusOf'>,
  alert: Alert,
  now: Instant,
): boolean {
  return isOpen(deliveryStatusOf(alert.labels)) || last?.needsResolution(alert, now) === true
}

/**
 * Sends each integration of the notification's receiver its pending resolutions. The message also lists the alerts that
 * the integration knows as firing and that still fire. No other alert is sent, and no repeat. The group may forget its
 * resolved alerts if all results are true.
 */
export function sendResolutions(
  notification: Notification,
  group: GroupHandle,
  { loops, statuses }: Sources,
): readonly (boolean | Promise<boolean>)[] {
  const { groupKey, now } = notification
  const targets = loops.targetsOf(notification, group)
  // If the page for `DiskFull` is still being sent when it resolves, the group keeps the alert for its next flush.
  const isSending = targets.some(
    ({ activity }) => activity?.attempt && firingIn(activity.attempt.notification).size > 0,
  )
  const sent = targets.map(({ integration, last }) => {
    const recipient = { last, deliveryStatusOf: statuses.of(groupKey, integration) }
    const alerts = notification.alerts.filter((alert) => isResolutionPending(recipient, alert, now))
    if (!alerts.some((alert) => isResolvedAt(alert, now))) return true
    return loops.notifyOne(
      withFallbackMarks({ ...notification, alerts, repeatInterval: noRepeats, renotify: undefined }),
      group,
      integration,
    )
  })
  return [!isSending, ...sent]
}
