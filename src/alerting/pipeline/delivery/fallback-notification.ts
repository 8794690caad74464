// Turns the notification of a receiver into that of its fallback. The functions are pure.

import { withAnnotations } from '../../../model/alert.ts'
import { type Fallback, fallbackAnnotation, fallbackKey } from '../../../model/delivery-policy.ts'
import type { Notification } from '../../../model/notification.ts'

/** Addresses a notification to a fallback. The alerts stay the same objects. */
export function redirect(notification: Notification, { receiver }: Fallback): Notification {
  return {
    ...notification,
    groupKey: fallbackKey(notification),
    receiver,
    fallbackFor: notification.fallbackFor ?? notification.receiver,
    // This retains the entry in the notification log. It is needed until the alerts resolve, and no repeat renews it after the outage.
    notifyResolvedWhenMuted: true,
  }
}

/** Adds to each alert of a redirected notification for whom its receiver stands in. */
export function annotate(notification: Notification): Notification {
  const { alerts, fallbackFor = '' } = notification
  return { ...notification, alerts: alerts.map((alert) => withAnnotations(alert, [[fallbackAnnotation, fallbackFor]])) }
}
