// What a flush does with alerts that wait for Prometheus' resends after a downtime. `UnconfirmedAlerts.waitsUntil` says
// which alerts wait.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { isUnconfirmed } from '../../model/extension.ts'
import type { Notification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Delivered, Flush, Next } from './flush-context.ts'

type IsWaiting = (alert: Alert) => boolean

/** Ends the flush without a notification if `mustPostponeResolutions`. */
export function postponeResolutions(notification: Notification, flush: Flush, next: Next): Delivered {
  const { unconfirmed, generation, deliveries, group } = flush
  const { now } = notification
  const isWaiting: IsWaiting = (alert) => unconfirmed.waitsUntil(alert, now) > now
  const unsuppressed = (): readonly Alert[] => generation.pipeline.unsuppressed(notification)
  if (!mustPostponeResolutions(notification, isWaiting, unsuppressed)) return next(notification)
  deliveries.rotaDelivery.drop(group)
  return Promise.resolve(false)
}

/**
 * Tocsin starts at 10:00 with only an imported notification log. At 10:00:10, `DiskFull` of db-1 arrives as resolved.
 * "All resolved" would close the incident, although db-2 still fires and arrives at 10:00:40. So the resolution waits,
 * unless the message would also have a firing alert, which keeps the incident open.
 */
export function mustPostponeResolutions(
  { alerts, now }: Pick<Notification, 'alerts' | 'now'>,
  isWaiting: IsWaiting,
  unsuppressed: () => readonly Alert[],
): boolean {
  if (!alerts.some((alert) => isResolvedAt(alert, now) && isWaiting(alert))) return false
  return unsuppressed().every((alert) => isResolvedAt(alert, now) || isWaiting(alert))
}

/**
 * Adds the firing alerts that wait to `notDue`, and sets `isUnconfirmed` if Prometheus has resent none of the alerts.
 * After a reboot at 03:00, `Watchdog` is then not repeated at 03:05 unless Prometheus has posted it again.
 * @param realNow differs from the notification's time in a forecast, which assumes that the resends go on
 */
export function withUnconfirmed(notification: Notification, isWaiting: IsWaiting, realNow: Instant): Notification {
  const { alerts, now, notDue = [] } = notification
  const waiting = alerts.filter((alert) => !isResolvedAt(alert, now) && isWaiting(alert))
  if (waiting.length === 0 && !alerts.some(({ extension }) => extension)) return notification
  return {
    ...notification,
    isUnconfirmed: alerts.every((alert) => isResolvedAt(alert, now) || isUnconfirmed(alert, Math.min(now, realNow))),
    notDue: [...new Set([...notDue, ...waiting.map(({ labels }) => labels.fingerprint)])],
  }
}
