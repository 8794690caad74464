// Alerts whose `endsAt` Tocsin has extended, because their resends may not have been able to arrive. The functions are
// pure, and unconfirmed-alerts.ts decides when to extend.

import { type Alert, type Extension, isFromRule } from './alert.ts'
import { maxResendWait } from './longest-waits.ts'
import { type Duration, hour, type Instant } from './time/instant.ts'
import { timestampOf } from './time/timestamp.ts'

/** After a longer downtime, Prometheus does not continue an alert either (--rules.alert.for-outage-tolerance). */
const outageTolerance: Duration = hour

/** Returns the alert with another end. It keeps the end that its client has posted as `originalEnd`. */
export function withEnd(alert: Alert, end: Instant, changes: Partial<Extension> = {}): Alert {
  const extension = { originalEnd: alert.endsAt.at, resendDueAt: 0, ...alert.extension, ...changes }
  return { ...alert, endsAt: timestampOf(end), extension }
}

/** Returns the alert as its client has posted it. */
export function asPosted(alert: Alert): Alert {
  return alert.extension ? { ...alert, endsAt: timestampOf(alert.extension.originalEnd), extension: undefined } : alert
}

/** A Prometheus whose clock was set back too resends nothing until it has caught up, so an alert keeps its end. */
export function afterClockSetBack(alert: Alert, by: Duration, now: Instant): Alert | undefined {
  const { originalEnd = alert.endsAt.at, resendDueAt = 0 } = alert.extension ?? {}
  const changes = { originalEnd: originalEnd - by, resendDueAt: resendDueAt && resendDueAt - by }
  return alert.endsAt.at > now + by ? withEnd(alert, alert.endsAt.at, changes) : undefined
}

/** Whether an alert would have timed out without its extension. */
export function isUnconfirmed({ extension }: Alert, now: Instant): boolean {
  return extension !== undefined && extension.originalEnd <= now
}

/** Returns until when a source also inhibits the targets that have been confirmed all along. */
export function inhibitsAllUntil({ extension }: Alert): Instant {
  return extension ? Math.max(extension.originalEnd + maxResendWait, extension.resendDueAt) : Number.POSITIVE_INFINITY
}

/** Returns for how long the last post of an alert was valid. */
export function validityOf({ updatedAt, endsAt, extension }: Alert): Duration {
  return (extension?.originalEnd ?? endsAt.at) - updatedAt.at
}

/** Prometheus makes an alert valid for four intervals (rules/alerting.go, sendAlerts), and resends it within two. */
export function resendPause(alert: Alert): Duration {
  return Math.min(Math.floor(validityOf(alert) / 2), maxResendWait)
}

/**
 * Returns a stored alert as an update finds it. Tocsin is down from 03:00 to 03:30, and `DiskFull` times out at 03:04.
 * An update that starts at 03:20 is a new episode, which must not inherit the acknowledgement. One that starts at 03:35
 * continues the old episode, because a Prometheus that has restarted too gives all its alerts a new start.
 */
export function asSeenBy(update: Alert, stored: Alert | undefined, now: Instant): Alert | undefined {
  if (stored?.extension === undefined || !isUnconfirmed(stored, now) || !isFromRule(update)) return stored
  const { originalEnd, resendDueAt } = stored.extension
  const resumedAt = resendDueAt - maxResendWait
  const mayHaveRestarted =
    resendDueAt > 0 && resumedAt - originalEnd < outageTolerance && update.startsAt.at > resumedAt - maxResendWait
  return update.startsAt.at <= originalEnd || mayHaveRestarted ? stored : asPosted(stored)
}
