// Decides which alerts of a failing digest go to a fallback. An alert may wait in the digests of several windows and integrations, and its group may
// have reached the fallback by itself.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { Notification } from '../../../model/notification.ts'
import { fallbackKey } from '../../../model/origin.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { DeliveryLoops, Recipient } from '../delivery/delivery-loops.ts'
import { isOpen, type Receipt, type Receipts } from '../delivery/receipts.ts'
import { withListedAlerts } from '../digests/digest-summary.ts'
import { decodeHeld, listedIn } from '../digests/held-alert.ts'
import { digestEnvelope } from '../outbox/outbox-entry.ts'
import type { QueuedNotice, QueuedNotices } from '../outbox/queued-notices.ts'
import { redirect } from './fallback-notification.ts'

interface Sources {
  readonly queue: Pick<QueuedNotices, 'get' | 'digestsOf'>
  readonly loops: Pick<DeliveryLoops, 'targetsOf'>
  readonly receipts: Receipts
  /** Whether a digest is due, and its receiver has not accepted it. */
  readonly isUndelivered: (digest: QueuedNotice) => boolean
}

/** Leaves out of a digest what the fallback has from the alert's group, or gets with another digest. Other notifications stay as they are. */
export function withoutKnownAlerts(digest: Notification, fallback: string, sources: Sources): Notification {
  const { queue, loops, receipts, isUndelivered } = sources
  const { origin, now } = digest
  const own = origin.kind === 'digest' ? queue.get(origin.key) : undefined
  if (origin.kind !== 'digest' || own === undefined) return digest
  const { groupKey, receiver, dueAt } = own.envelope
  const { hasMessage, hasAlert } = readFallback(redirect(digest, fallback), sources)
  const siblings = queue.digestsOf({ receiver }).filter((other) => other !== own)
  const { passedOn = [], unsent = [] } = Object.groupBy(
    siblings.filter(({ envelope }) => envelope.groupKey < groupKey),
    ({ envelope }) => (hasMessage(envelope.groupKey) ? 'passedOn' : 'unsent'),
  )
  const coming = digest.fallbackFor === undefined ? unsent.filter(isUndelivered) : []
  // The fallback may also have the alerts from the digests of the receiver's other integrations for this window, which may have left the queue.
  const part = groupKey.slice(digestEnvelope(origin.of, dueAt).groupKey.length)
  const ofWindow = loops
    .targetsOf({ ...digest, receiver, origin: { kind: 'notice' } }, undefined)
    .map(({ integration }) => digestEnvelope(integration, dueAt).groupKey + part)
  const digestKeys = [groupKey, ...ofWindow, ...siblings.map(({ envelope }) => envelope.groupKey)]
  const isKnown = (alert: Alert): boolean =>
    // A digest never brings a resolution to the fallback of a step. The message that has brought it the alert is followed by its own resolution.
    (isResolvedAt(alert, now) && decodeHeld(alert).escalatedFrom !== undefined) ||
    // If an earlier digest has brought this episode to the fallback, the resolution follows that digest and not this one.
    (isResolvedAt(alert, now) && passedOn.some((other) => heldStart(alert, other) === heldStart(alert, own))) ||
    coming.some(({ entries }) => entries.has(alert.labels.fingerprint)) ||
    [...groupsOf(alert, own), ...digestKeys].some((key) => hasAlert(key, alert))
  const listed = listedIn(digest)
  const unknown = listed.filter((alert) => !isKnown(alert))
  if (!hasMessage(groupKey)) return withListedAlerts(digest, unknown)

  // The fallback has this digest already. It is sent again only if it holds a firing alert that the fallback lacks, and that no flush would send.
  const waitsHere = (receipt: Receipt): boolean =>
    receipt.state === 'held' &&
    isOpen(receipt) &&
    // At the fallback of a fallback, any digest counts, because the first fallback was handed the alert with only one of them.
    (receipt.digestKey === groupKey || digest.fallbackFor !== undefined)
  const inGroup = receipts.byGroup(origin.of)
  const missed = unknown.filter(
    (alert) => !isResolvedAt(alert, now) && groupsOf(alert, own).some((key) => waitsHere(inGroup(key)(alert.labels))),
  )
  const open = listed.filter((alert) => !isResolvedAt(alert, now) && hasAlert(groupKey, alert))
  return withListedAlerts(digest, missed.length > 0 ? [...missed, ...open] : [])
}

/** Whether this is a digest for a fallback that has got all of its alerts from their groups while it waited. */
export function isNeedlessDigest(waiting: Notification, sources: Omit<Sources, 'isUndelivered'>): boolean {
  if (waiting.origin.kind !== 'digest' || waiting.fallbackFor === undefined) return false
  const digest = sources.queue.get(waiting.origin.key)
  const { hasAlert } = readFallback(waiting, sources)
  return listedIn(waiting).every((alert) => groupsOf(alert, digest).some((key) => hasAlert(key, alert)))
}

function groupsOf({ labels }: Alert, digest: QueuedNotice | undefined): readonly string[] {
  return digest?.entries.get(labels.fingerprint)?.flatMap(({ source }) => source?.groupKey ?? []) ?? []
}

/** Returns the start of the episode for which a digest holds an alert, if it does. */
function heldStart({ labels }: Alert, digest: QueuedNotice): Instant | undefined {
  return digest.entries.get(labels.fingerprint)?.[0]?.alert.startsAt.at
}

/** What all integrations of a fallback have got from a group or a digest. The key is the one that this has at its own receiver. */
interface FallbackState {
  readonly hasMessage: (key: string) => boolean
  /** Whether they have the present state of the alert. */
  readonly hasAlert: (key: string, alert: Alert) => boolean
}

function readFallback(
  redirected: Notification,
  { loops, receipts }: Pick<Sources, 'loops' | 'receipts'>,
): FallbackState {
  const { failed = [] } = redirected
  const known = new Map<string, readonly Recipient[]>()
  const targetsOf = (key: string) => {
    const groupKey = failed.reduce((before, receiver) => fallbackKey({ groupKey: before, receiver }), key)
    const targets = loops
      .targetsOf({ ...redirected, groupKey }, undefined)
      .map((target) => ({ ...target, receiptOf: receipts.of(groupKey, target.integration) }))
    known.set(key, targets)
    return targets
  }
  return {
    hasMessage: (key) => targetsOf(key).every(({ last }) => last !== undefined),
    hasAlert(key, alert) {
      // `updatedAt` bounds the time of a resolution, because an alert that the store has forgotten is given the present time as its end.
      const [status, since] = isResolvedAt(alert, redirected.now)
        ? ['resolved', Math.min(alert.endsAt.at, alert.updatedAt.at)]
        : ['firing', alert.startsAt.at]
      return (known.get(key) ?? targetsOf(key)).every(({ receiptOf, last }) => {
        const receipt = receiptOf(alert.labels)
        if (receipt.state === 'none' || receipt.status !== status) return false
        // A resolution that an earlier message has reported has no time in its receipt, so the time of the last message counts.
        return (receipt.at ?? (status === 'resolved' && last ? last.at : 0)) >= since
      })
    },
  }
}
