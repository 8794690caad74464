// How a feature sends the alerts of a group to receivers other than that of its route.

import type { Notification } from '../../model/notification.ts'
import type { Group } from '../dispatch/group.ts'

export interface GroupExtension {
  /** Called at each flush. The group keeps its resolved alerts unless the promise, if there is one, resolves with true. */
  flushed(notification: Notification, group: Group): Promise<boolean> | undefined
  stopped(group: Group): void
  /** The receivers that are owed the end of an incident. They stay in use even if a new configuration does not refer to them. */
  owedReceivers(): Iterable<string>
  /** Returns the path of the page on which the alerts of a group's notification can be acknowledged. */
  acknowledgePath(notification: Notification): string
}
