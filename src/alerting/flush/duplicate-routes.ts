// Duplicate routes have the same matchers and the same receiver, such as a day shift and a night shift. Their groups
// have the same key, and so share one incident. `DiskFull` resolves at 03:00, and with `notify_resolved_when_muted`
// both groups would send the resolution. Only the night shift does, because it is active.

import type { Notification } from '../../model/notification.ts'
import type { Group } from '../dispatch/group.ts'
import type { Route } from '../routing/route.ts'
import type { Delivered, Flush, Next } from './flush-context.ts'

/** Turns `notify_resolved_when_muted` off for this flush if another group sends the resolutions. */
export function leaveResolutionsToDuplicate(notification: Notification, { generation }: Flush, next: Next): Delivered {
  const { notifyResolvedWhenMuted, path, now } = notification
  if (!notifyResolvedWhenMuted) return next(notification)
  const groups = generation.dispatcher.groupsWithKey(path.group)
  const isLeft = isResolvedByDuplicate(notification, groups, (route) => generation.mutedBy(route, now).length === 0)
  return next(isLeft ? { ...notification, notifyResolvedWhenMuted: false } : notification)
}

/**
 * Whether a muted group leaves its resolutions to a duplicate that has all its alerts: to the active one, or else to
 * the first one with `notify_resolved_when_muted`.
 * @param groups all groups with the notification's key
 */
export function isResolvedByDuplicate(
  { routeId, alerts }: Pick<Notification, 'routeId' | 'alerts'>,
  groups: readonly Pick<Group, 'route' | 'has'>[],
  isActive: (route: Route) => boolean,
): boolean {
  const own = groups.find(({ route }) => route.id === routeId)?.route
  if (own === undefined || groups.length === 1 || isActive(own)) return false
  const routes = groups
    .filter((group) => alerts.every(({ labels }) => group.has(labels.fingerprint)))
    .flatMap(({ route }) => (route.receiver === own.receiver ? [route] : []))
  return (routes.find(isActive) ?? routes.find((route) => route.notifyResolvedWhenMuted) ?? own) !== own
}
