// The link in a message that leads to the page of its alerts. It has no secret, and opening it changes nothing.

import { percentEncoded } from '../../model/message/links.ts'
import type { Notification } from '../../model/notification.ts'
import { originOfKey } from '../../model/origin.ts'
import type { Group } from '../dispatch/group.ts'
import { groupId } from './escalation-records.ts'

/** A notification, or its entry in the notification log. */
type Message = Pick<Notification, 'groupKey' | 'receiver'>

/** The receiver only suggests a name to the page, and must not make the link too long for a push message. */
const maxNameLength = 200

/**
 * Returns the path of the page on which the alerts of a notification can be acknowledged. The labels themselves could make the link longer than a
 * message may be.
 */
export function acknowledgePath(notification: Notification): string {
  const name = percentEncoded(notification.receiver)
  const query = name.length > maxNameLength ? '' : `?receiver=${name}`
  return `/#/acknowledge/${notification.groupLabels.fingerprint}${sourceId(notification)}${query}`
}

/** Whether a message has this link. @param link the last part of the path */
export function hasLink(message: Message, link: string): boolean {
  return link.endsWith(sourceId(message))
}

/** Whether the messages of a group have this link. Its first part saves hashing the keys of all groups. */
export function isLinkedGroup({ labels, key, route }: Group, link: string): boolean {
  return link.startsWith(labels.fingerprint) && hasLink({ groupKey: key, receiver: route.receiver }, link)
}

/** Identifies the group or the digest from which a message comes, also at a step or a fallback. Links that were sent depend on it. */
function sourceId(message: Message): string {
  const { groupKey, from, failed } = originOfKey(message.groupKey)
  return groupId(groupKey, from ?? failed[0] ?? message.receiver)
}
