// The key by which a service recognizes a notification that it has already received. A notification can arrive twice:
// if the service's response gets lost, or if an instance of a cluster crashes before the others know that it has
// notified.

import { hash } from 'node:crypto'
import { isResolvedAt } from '../../model/alert.ts'
import type { Delivery } from '../../model/notification.ts'

/**
 * Returns 32 hexadecimal digits, such as for the header Idempotency-Key (draft-ietf-httpapi-idempotency-key-header).
 * The key is the same for every attempt to send a notification, whichever instance makes it. A notification that is
 * sent again after the repeat interval has another key, and so has one about alerts that fire again.
 */
export function idempotencyKey({ notification, alerts, logKey, lastNotified, returnedAt }: Delivery): string {
  let text = JSON.stringify([logKey, lastNotified && Math.round(lastNotified)])
  if (returnedAt !== undefined) text += `${Math.round(returnedAt)}\n`
  for (const alert of alerts) {
    const status = isResolvedAt(alert, notification.now) ? 'resolved' : 'firing'
    // The time of the last notification already distinguishes a later notification about the same alerts. Without one,
    // their start does.
    const startsAt = lastNotified === undefined ? alert.startsAt.at : ''
    text += `${alert.labels.fingerprint} ${status} ${startsAt}\n`
  }
  return hash('sha256', text).slice(0, 32)
}
