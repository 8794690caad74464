// Decides whether an integration has to be notified, and why. Compares the current alerts of a group with the last
// notification. The function is pure.

import type { Alert } from '../../../model/alert.ts'
import type { NotificationReason, Renotification } from '../../../model/notification.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'

export interface DedupInput {
  readonly last: LastNotification | undefined
  readonly firing: readonly Alert[]
  readonly resolved: readonly Alert[]
  readonly repeatInterval: Duration
  readonly sendResolved: boolean
  readonly renotify?: Renotification | undefined
  readonly now: Instant
}

/**
 * Returns the reason to notify, or undefined if there is none. Follows Alertmanager's notify/dedup_stage.go
 * (needsUpdate), except that an alert is new again after its resolution was withheld.
 */
export function notificationReason(input: DedupInput): NotificationReason | undefined {
  const { last, firing, resolved, repeatInterval, sendResolved, renotify, now } = input
  if (last === undefined) return firing.length > 0 ? 'first notification' : undefined
  // The group's own incident can be open although the entry lists no firing alert: a digest may report the last
  // resolution, but cannot close the incident.
  const isOpen = last.has('firing') || last.hold?.hasIncident
  const hasReturned =
    last.anyResolvedWhileSuppressed && firing.some(({ labels }) => last.resolvedWhileSuppressed(labels))
  // A first notification begins a new message or thread. An edit of the last outage's message would wake no one.
  if (hasReturned) return last.allResolvedWhileSuppressed ? 'first notification' : 'new alerts added'
  if (!last.listsAll(firing, 'firing')) return isOpen ? 'new alerts added' : 'first notification'
  // This reason applies even with `send_resolved: false`, because the notification log must record that no alert is
  // firing any more.
  if (firing.length === 0) return isOpen ? 'all alerts resolved' : undefined
  // A notification that was held at `now` counts as a millisecond older, so that a `renotify` with the same time still
  // takes effect.
  const notifiedAt = Math.min(last.repeatsFrom, last.hold && last.at === now ? now - 1 : last.at)
  if (renotify !== undefined && notifiedAt < renotify.at) return renotify.reason
  if (sendResolved && !last.listsAll(resolved, 'resolved')) return 'some alerts resolved'
  return notifiedAt < now - repeatInterval ? 'repeat interval elapsed' : undefined
}
