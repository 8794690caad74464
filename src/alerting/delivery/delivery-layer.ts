// The interface of the three layers through which a notification is delivered: `RotaDelivery`, `Fallbacks` and
// `DeliveryLoops`. Each layer wraps the next one.

import type { Notification } from '../../model/notification.ts'

/** Says whose delivery is meant: a group's, a step's or a notice's. Only the identity of the object matters. */
export type GroupHandle = object

export interface DeliveryLayer {
  /**
   * Delivers a notification, which replaces the group's previous one if that still waits. Resolves with true if every
   * integration was notified or needed no notification. With false, the group's next flush tries again.
   */
  notify(notification: Notification, group: GroupHandle): Promise<boolean>
  /** Gives up the group's notification if it still waits for an attempt, for example because it is silenced now. */
  drop(group: GroupHandle): void
  /** Frees everything of a group that no longer exists. An attempt under way is finished, but not retried. */
  release(group: GroupHandle): void
}
