// The link in a message to the web page on which its alerts can be acknowledged. The link contains no secret, and
// opening it changes nothing.

import { pathOfKey } from '../../model/delivery-path.ts'
import { percentEncoded } from '../../model/message/links.ts'
import { type Notification, namedReceiver } from '../../model/notification.ts'
import type { Group } from '../dispatch/group.ts'
import { groupId } from './escalation-records.ts'

/** A notification, or its entry in the notification log. */
type Message = Pick<Notification, 'groupKey' | 'receiver'>

/**
 * A longer receiver name is left out, so that the link fits into a push message. The web page uses the name only as a
 * suggestion.
 */
const maxNameLength = 200

/**
 * Returns the path of the page on which the alerts of a notification can be acknowledged. The path contains the
 * fingerprint of the group's labels, because the labels themselves could be too long for a message.
 */
export function acknowledgePath(notification: Notification): string {
  const name = percentEncoded(notification.receiver)
  const query = name.length > maxNameLength ? '' : `?receiver=${name}`
  return `/#/acknowledge/${notification.groupLabels.fingerprint}${sourceId(notification)}${query}`
}

/**
 * Whether a link belongs to the group or digest from which a message comes.
 * @param link the last part of the path
 */
export function hasLink(message: Message, link: string): boolean {
  return link.endsWith(sourceId(message))
}

/**
 * Whether a link belongs to this group. The fingerprint is compared first, so that the keys of most groups need not be
 * hashed.
 */
export function isLinkedGroup({ labels, key, route }: Group, link: string): boolean {
  return link.startsWith(labels.fingerprint) && hasLink({ groupKey: key, receiver: route.receiver }, link)
}

/**
 * Identifies the group or the digest from which a message comes, even if the message goes to a step, an instance or a
 * fallback. Do not change how the id is computed, or links in messages that were already sent stop working.
 */
function sourceId(message: Message): string {
  const path = pathOfKey(message.groupKey)
  return groupId(path.group, path.step?.from ?? namedReceiver({ path, receiver: message.receiver }))
}
