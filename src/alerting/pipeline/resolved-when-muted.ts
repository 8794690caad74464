// The route option `notify_resolved_when_muted`. `DiskFull` is paged at 10:00, silenced at 10:05, and resolves at
// 10:30. Without the option, nothing is sent, and the incident stays open.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Notification } from '../../model/notification.ts'

/** The alerts to send, and whether the group must keep its resolved alerts for a later flush. */
export interface Resolution {
  readonly alerts: readonly Alert[]
  readonly isPostponed: boolean
}

/**
 * Returns the alerts that the stages let pass, plus the suppressed ones that have resolved. If db-1 resolves while db-2
 * fires under the same silence, returns nothing yet: a message with only db-1 would close the incident of both.
 * @param open the alerts that an integration has as firing. Other suppressed alerts are ignored.
 */
export function addResolved(
  { alerts, now }: Notification,
  { passed, open }: { readonly passed: readonly Alert[]; readonly open: ReadonlySet<Alert> },
): Resolution {
  const notSuppressed = new Set(passed)
  const suppressed = alerts.filter((alert) => open.has(alert) && !notSuppressed.has(alert))
  const resolved = new Set(suppressed.filter((alert) => isResolvedAt(alert, now)))
  if (resolved.size === 0) return { alerts: passed, isPostponed: false }
  if (passed.length === 0 && resolved.size < suppressed.length) return { alerts: [], isPostponed: true }
  return { alerts: alerts.filter((alert) => notSuppressed.has(alert) || resolved.has(alert)), isPostponed: false }
}
