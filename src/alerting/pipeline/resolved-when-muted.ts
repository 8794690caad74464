// Who gets the resolution of a suppressed alert, and when. `DiskFull` is paged at 10:00, silenced at 10:05, and
// resolves at 10:30. Its incident is then closed, unless the route has `notify_resolved_when_muted: false`.

import { keepsIncidents } from '../../integrations/registry.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { IntegrationRef } from '../../model/integration-name.ts'
import type { Notification } from '../../model/notification.ts'

/**
 * Returns when an integration gets a suppressed resolution. `addResolved` adds it to a flush, and `IncidentCloser`
 * sends it after the group has closed.
 * @param muted the integration, if its route is in a mute time. Closing an incident disturbs no one, but a mail does
 */
export function closingTime(
  route: { readonly notifyResolvedWhenMuted: boolean; readonly closesSuppressedIncidents?: boolean },
  muted?: IntegrationRef,
): 'at a flush' | 'after the group' | 'never' {
  if (route.notifyResolvedWhenMuted) return 'at a flush' // true
  if (!route.closesSuppressedIncidents) return 'never' // false
  return muted === undefined || keepsIncidents(muted.name) ? 'after the group' : 'never' // not set
}

/**
 * Returns the alerts that the stages let pass, plus the suppressed ones that have resolved. If db-1 resolves while db-2
 * fires under the same silence, returns nothing yet: a message with only db-1 would close the incident of both.
 * `isPostponed` then says that the group must keep its resolved alerts for a later flush.
 * @param open the alerts that an integration has as firing. Other suppressed alerts are ignored.
 */
export function addResolved(
  { alerts, now }: Notification,
  { passed, open }: { readonly passed: readonly Alert[]; readonly open: ReadonlySet<Alert> },
): { readonly alerts: readonly Alert[]; readonly isPostponed: boolean } {
  const notSuppressed = new Set(passed)
  const suppressed = alerts.filter((alert) => open.has(alert) && !notSuppressed.has(alert))
  const resolved = new Set(suppressed.filter((alert) => isResolvedAt(alert, now)))
  if (resolved.size === 0) return { alerts: passed, isPostponed: false }
  if (passed.length === 0 && resolved.size < suppressed.length) return { alerts: [], isPostponed: true }
  return { alerts: alerts.filter((alert) => notSuppressed.has(alert) || resolved.has(alert)), isPostponed: false }
}
