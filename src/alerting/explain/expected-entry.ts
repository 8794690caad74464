// The entry that an integration will have in the notification log as a forecast goes on, and when that entry can next
// lead to a message. The functions are pure.

import type { Notification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { LastNotification } from '../notification-log/last-notification.ts'

const never = Number.POSITIVE_INFINITY

export interface ExpectedEntry {
  readonly last: LastNotification | undefined
  /** The held alerts that their digest is going to drop, and when. */
  readonly drop?: { readonly at: Instant; readonly alerts: Parameters<LastNotification['without']>[0] } | undefined
}

/** Returns the entry as a flush at this time finds it. */
export function entryAt(entry: ExpectedEntry, at: Instant): ExpectedEntry {
  const { last, drop } = entry
  return drop && at >= drop.at ? { last: last?.without(drop.alerts) } : entry
}

export interface ComingChanges {
  /** When a planned silence matters next, or a suppression, an acknowledgement or a shift ends. */
  readonly changesAt: Instant
  /** If the forecast is about one alert, and that is suppressed: until when. Otherwise 0. */
  readonly suppressedUntil: Instant
}

/** Returns the earliest time after a flush at which another one can send something. */
export function nextPossibleMessage(
  { now, repeatInterval }: Pick<Notification, 'now' | 'repeatInterval'>,
  { last, drop }: ExpectedEntry,
  { changesAt, suppressedUntil }: ComingChanges,
): Instant {
  // A repeat is due just after `repeat_interval`. If that has passed without one, as for an acknowledged alert, only
  // another change can cause a message.
  const repeatAt = (last?.repeatsFrom ?? never) + repeatInterval + 1
  return Math.max(now + 1, suppressedUntil || Math.min(repeatAt > now ? repeatAt : never, changesAt, drop?.at ?? never))
}
