// Tells the reader of a fallback's message for whom it was meant. The function is pure.

import { fallbackFor } from '../../../model/delivery-path.ts'
import { withMarks } from '../../../model/marks.ts'
import { isNoticeAlert, withoutPrivateLines } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'

/**
 * Sets `marks.fallbackFor` of each alert to the receiver that has failed, unless it is set already. Notices lose what
 * was for that receiver alone.
 */
export function withFallbackMarks(notification: Notification): Notification {
  const marks = { fallbackFor: fallbackFor(notification.path) }
  if (marks.fallbackFor === undefined) return notification
  return {
    ...notification,
    alerts: notification.alerts.map((own) => {
      const alert = notification.path.kind === 'notice' || isNoticeAlert(own) ? withoutPrivateLines(own) : own
      return alert.marks?.fallbackFor ? alert : withMarks(alert, marks)
    }),
  }
}
