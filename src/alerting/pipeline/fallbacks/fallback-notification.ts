// Turns a notification for a receiver into a notification for the receiver's fallback. The functions are pure.

import { withAnnotations } from '../../../model/alert.ts'
import { fallbackAnnotation } from '../../../model/delivery-policy.ts'
import type { Notification } from '../../../model/notification.ts'
import { fallbackKey } from '../../../model/origin.ts'

/** Addresses a notification to a fallback. The alerts stay the same objects. */
export function redirect(notification: Notification, receiver: string): Notification {
  const { fallbackFor = notification.receiver, failed = [] } = notification
  return {
    ...notification,
    groupKey: fallbackKey(notification),
    receiver,
    fallbackFor,
    failed: [...failed, notification.receiver],
  }
}

/** Annotates each alert of a redirected notification with the receiver for which the alert was meant. An alert that has this annotation keeps it. */
export function annotate(notification: Notification): Notification {
  const { alerts, fallbackFor } = notification
  if (fallbackFor === undefined) return notification
  const annotated = alerts.map((alert) =>
    alert.annotations.has(fallbackAnnotation) ? alert : withAnnotations(alert, [[fallbackAnnotation, fallbackFor]]),
  )
  return { ...notification, alerts: annotated }
}
