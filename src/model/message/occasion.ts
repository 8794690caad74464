// Says why a message has come, where its alerts alone do not. The function is pure.

import type { Alert } from '../alert.ts'
import type { DeliveryPath } from '../delivery-path.ts'
import type { NotificationReason, Renotification } from '../notification.ts'
import { formatDuration } from '../time/duration.ts'
import type { Duration } from '../time/instant.ts'

/** One cause of a message. */
export interface Occasion {
  /** A word for the title, if the cause is worth one. */
  readonly tag?: string
  readonly sentence: string
}

export interface Circumstances {
  readonly kind: DeliveryPath['kind']
  readonly reason: string
  readonly renotify?: Renotification | undefined
  readonly acknowledgedNote?: string | undefined
  readonly acknowledgedUntil?: string | undefined
  /** The most important alert. Steps and fallbacks have marked it. */
  readonly first: Alert | undefined
  readonly firing: readonly Alert[]
  readonly hasExpired: boolean
}

const renotifications: Readonly<Record<string, string>> = {
  'repeat interval elapsed': 'This is a reminder.',
  'silence ended': 'A silence has ended, and this still fires.',
  'acknowledgement ended': 'An acknowledgement has ended, and this still fires.',
  'suppression ended': 'This was inhibited or muted for a while, and still fires.',
  'shift began': 'Your shift has begun, and this still fires.',
} satisfies Partial<Record<NotificationReason, string>>

/** Returns nothing for an ordinary notification of a change. */
export function occasionsOf(circumstances: Circumstances): readonly Occasion[] {
  const { kind, reason, renotify, acknowledgedNote, acknowledgedUntil, first, firing, hasExpired } = circumstances
  const { fallbackFor: failed, escalation: step } = first?.marks ?? {}
  const { from, after, by, note, isUnreached } = step ?? {}
  const wait = after === undefined ? 'a while' : spelledOut(after)
  const unanswered = isUnreached ? `${from} could not be reached for ${wait}` : `no one has answered for ${wait}`
  const escalation = by ? `${by} asks for your help` : unanswered
  const isHandover =
    reason === 'first notification' &&
    renotify?.reason === 'shift began' &&
    firing.some(({ startsAt }) => startsAt.at < renotify.at)
  const cause = isHandover ? 'shift began' : reason
  const again = renotifications[cause]
  const authors = new Set(firing.map(({ marks }) => marks?.acknowledgedBy ?? ''))
  const who = authors.size === 1 ? `${[...authors][0]} is` : `${authors.size} people are`
  const occasions: Occasion[] = []
  if (authors.size > 0 && !authors.has(''))
    occasions.push({ tag: 'ACKNOWLEDGED', sentence: `${who} already working on this.` })
  if (acknowledgedNote) occasions.push({ sentence: `Acknowledged with the note: "${acknowledgedNote}"` })
  if (acknowledgedUntil) occasions.push({ sentence: `The acknowledgement runs out at ${acknowledgedUntil}.` })
  if (failed) occasions.push({ tag: 'FALLBACK', sentence: `You get this because ${failed} could not be reached.` })
  if (from && firing.length > 0)
    occasions.push({ tag: 'ESCALATED', sentence: `Escalated from ${from}: ${escalation}.` })
  if (note && firing.length > 0) occasions.push({ sentence: `Escalated with the note: "${note}"` })
  if (kind === 'digest')
    occasions.push({ tag: 'DIGEST', sentence: 'A rate limit has held these alerts back, so they come together.' })
  if (kind === 'digest resolution') occasions.push({ tag: 'DIGEST', sentence: 'This is about an earlier digest.' })
  if (again !== undefined) occasions.push({ ...(cause === 'shift began' && { tag: 'HANDOVER' }), sentence: again })
  if (hasExpired) occasions.push({ sentence: 'What is no longer reported may still be broken: check its source.' })
  return occasions
}

/** Returns `1 h 30 min` for what a configuration has as `1h30m`. */
function spelledOut(duration: Duration): string {
  return formatDuration(duration)
    .replace(/[a-z]+/g, (unit) => ` ${unit === 'm' ? 'min' : unit} `)
    .trim()
}
