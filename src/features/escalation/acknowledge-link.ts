// The link in a message that leads to the page of its group. It has no secret, and opening it changes nothing.

import type { Group } from '../../alerting/dispatch/group.ts'
import { withoutFallbacks } from '../../model/delivery-policy.ts'
import { withoutEscalation } from '../../model/escalation.ts'
import type { Notification } from '../../model/notification.ts'
import { groupId } from './escalation-records.ts'

/** See `GroupExtension`. The labels themselves could make the link longer than a message may be. */
export function acknowledgePath({ groupKey, groupLabels, receiver, fallbackFor, escalation }: Notification): string {
  const id = groupId(withoutEscalation(withoutFallbacks(groupKey)), escalation?.from ?? fallbackFor ?? receiver)
  // A parenthesis would end a link in Markdown.
  const name = encodeURIComponent(receiver.toWellFormed()).replace(
    /[()']/g,
    (sign) => `%${sign.charCodeAt(0).toString(16)}`,
  )
  return `/#/acknowledge/${groupLabels.fingerprint}${id}?receiver=${name}`
}

/** Returns the group that a link names, if it is still open. Its first part saves hashing the keys of all groups. */
export function findLinkedGroup(link: string, groups: Iterable<Group>): Group | undefined {
  const [fingerprint, id] = [link.slice(0, 16), link.slice(16)]
  return Iterator.from(groups).find(
    ({ labels, key, route }) => labels.fingerprint === fingerprint && groupId(key, route.receiver) === id,
  )
}
