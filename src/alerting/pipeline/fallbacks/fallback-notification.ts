// Turns a notification for a receiver into a notification for the receiver's fallback. The functions are pure.

import { withMarks } from '../../../model/marks.ts'
import { addressedTo, type Notification } from '../../../model/notification.ts'
import { fallbackFor, toFallbackOf } from '../../../model/way.ts'

/** Addresses a notification to a fallback. The alerts stay the same objects. */
export function redirect(notification: Notification, receiver: string): Notification {
  return addressedTo(notification, { way: toFallbackOf(notification.way, notification.receiver), receiver })
}

/** Marks each alert of a redirected notification with the receiver for which the alert was meant. An alert that has this mark keeps it. */
export function annotate(notification: Notification): Notification {
  const marks = { fallbackFor: fallbackFor(notification.way) }
  if (marks.fallbackFor === undefined) return notification
  return {
    ...notification,
    alerts: notification.alerts.map((alert) => (alert.marks?.fallbackFor ? alert : withMarks(alert, marks))),
  }
}
