// Marks the alerts of a notification that goes to a fallback. The function is pure.

import { fallbackFor } from '../../../model/delivery-path.ts'
import { withMarks } from '../../../model/marks.ts'
import type { Notification } from '../../../model/notification.ts'

/**
 * Marks each alert of a redirected notification with the receiver for which the alert was meant. An alert that has this
 * mark keeps it.
 */
export function withFallbackMarks(notification: Notification): Notification {
  const marks = { fallbackFor: fallbackFor(notification.path) }
  if (marks.fallbackFor === undefined) return notification
  return {
    ...notification,
    alerts: notification.alerts.map((alert) => (alert.marks?.fallbackFor ? alert : withMarks(alert, marks))),
  }
}
