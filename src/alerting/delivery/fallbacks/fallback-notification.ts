// Tells the reader of a fallback's message for whom it was meant. The function is pure.

import { fallbackFor } from '../../../model/delivery-path.ts'
import { withMarks } from '../../../model/marks.ts'
import type { Notification } from '../../../model/notification.ts'

/** Sets `marks.fallbackFor` of each alert to the receiver that has failed, unless it is set already. */
export function withFallbackMarks(notification: Notification): Notification {
  const marks = { fallbackFor: fallbackFor(notification.path) }
  if (marks.fallbackFor === undefined) return notification
  return {
    ...notification,
    alerts: notification.alerts.map((alert) => (alert.marks?.fallbackFor ? alert : withMarks(alert, marks))),
  }
}
