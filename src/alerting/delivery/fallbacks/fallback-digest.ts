// Decides which alerts of a failing digest go to a fallback, so that the fallback does not get an alert twice. An alert
// may wait in the digests of several windows and integrations, and the alert's own group may already have notified the
// fallback.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import { type Destination, directPath, keyOf } from '../../../model/delivery-path.ts'
import { addressedTo, type Notification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { type DeliveryStatus, type DeliveryStatuses, isOpen } from '../delivery-status.ts'
import { withListedAlerts } from '../digests/digest-summary.ts'
import { isForStep, listedIn } from '../digests/held-alert.ts'
import { digestEnvelope } from '../outbox/outbox-entry.ts'
import type { QueuedNotice, QueuedNotices } from '../outbox/queued-notices.ts'
import type { DeliveryLoops, Recipient } from '../retries/delivery-loops.ts'

interface Sources {
  readonly queue: Pick<QueuedNotices, 'get' | 'digestsOf'>
  readonly loops: Pick<DeliveryLoops, 'targetsOf'>
  readonly statuses: DeliveryStatuses
  /** Whether a digest is due, and its receiver has not accepted it. */
  readonly isUndelivered: (digest: QueuedNotice) => boolean
}

/**
 * Removes the alerts from a digest that the fallback already got from their groups, or gets with another digest. Any
 * other notification, and a digest that has left the queue, is returned unchanged.
 */
export function withoutKnownAlerts(digest: Notification, fallback: Destination, sources: Sources): Notification {
  const { queue, loops, statuses, isUndelivered } = sources
  const { path, digestOf, now } = digest
  const own = queue.get(path.group)
  if (digestOf === undefined || own === undefined) return digest
  const { groupKey, receiver, dueAt } = own.envelope
  const { hasMessage, hasAlert } = readFallback(addressedTo(digest, fallback), sources)
  const siblings = queue.digestsOf({ receiver }).filter((other) => other !== own)
  const { passedOn = [], unsent = [] } = Object.groupBy(
    siblings.filter(({ envelope }) => envelope.groupKey < groupKey),
    ({ envelope }) => (hasMessage(envelope.groupKey) ? 'passedOn' : 'unsent'),
  )
  const coming = path.fallbacks.length === 0 ? unsent.filter(isUndelivered) : []
  // A receiver with Slack and mail has two digests for one window, and the fallback may have got the other one. That
  // may have left the queue, so its key is computed.
  const part = groupKey.slice(digestEnvelope(digestOf, dueAt).groupKey.length)
  const ofWindow = loops
    .targetsOf({ ...digest, receiver, digestOf: undefined }, undefined)
    .map(({ integration }) => digestEnvelope(integration, dueAt).groupKey + part)
  const digestKeys = [groupKey, ...ofWindow, ...siblings.map(({ envelope }) => envelope.groupKey)]
  const isKnown = (alert: Alert): boolean =>
    // A step's fallback is not woken for a resolution. If it got the alert, it gets the resolution under that key.
    (isResolvedAt(alert, now) && isForStep(alert)) ||
    // The fallback got `DiskFull` with the digest of 10:00. The resolution goes under that key, not that of 10:10.
    (isResolvedAt(alert, now) && passedOn.some((other) => heldStart(alert, other) === heldStart(alert, own))) ||
    coming.some(({ entries }) => entries.has(alert.labels.fingerprint)) ||
    [...groupsOf(alert, own), ...digestKeys].some((key) => hasAlert(key, alert))
  const listed = listedIn(digest)
  const unknown = listed.filter((alert) => !isKnown(alert))
  if (!hasMessage(groupKey)) return withListedAlerts(digest, unknown)

  // The fallback already got this digest. It gets it again only if a firing alert has been added since, which the
  // alert's group counts as delivered and will not send.
  const waitsHere = (status: DeliveryStatus): boolean =>
    status.state === 'held' &&
    isOpen(status) &&
    // `DiskFull` waits in the digests of 10:00 and 10:10, and the first fallback was handed only one. So for that
    // fallback's own fallback, any digest counts.
    (status.digestKey === groupKey || path.fallbacks.length > 0)
  const inGroup = statuses.byGroup(digestOf)
  const missed = unknown.filter(
    (alert) => !isResolvedAt(alert, now) && groupsOf(alert, own).some((key) => waitsHere(inGroup(key)(alert.labels))),
  )
  const open = listed.filter((alert) => !isResolvedAt(alert, now) && hasAlert(groupKey, alert))
  return withListedAlerts(digest, missed.length > 0 ? [...missed, ...open] : [])
}

/**
 * Whether `waiting` is a digest for a fallback, and the fallback has meanwhile got all of the digest's alerts from
 * their own groups.
 */
export function isNeedlessDigest(waiting: Notification, sources: Omit<Sources, 'isUndelivered'>): boolean {
  if (waiting.path.kind !== 'digest' || waiting.path.fallbacks.length === 0) return false
  const digest = sources.queue.get(waiting.path.group)
  const { hasAlert } = readFallback(waiting, sources)
  return listedIn(waiting).every((alert) => groupsOf(alert, digest).some((key) => hasAlert(key, alert)))
}

function groupsOf({ labels }: Alert, digest: QueuedNotice | undefined): readonly string[] {
  return digest?.entries.get(labels.fingerprint)?.flatMap(({ source }) => source?.groupKey ?? []) ?? []
}

/** Returns the `startsAt` of an alert as a digest holds it. Undefined if the digest does not hold the alert. */
function heldStart({ labels }: Alert, digest: QueuedNotice): Instant | undefined {
  return digest.entries.get(labels.fingerprint)?.[0]?.alert.startsAt.at
}

/**
 * What every integration of a fallback has got from a group or a digest. `key` is the original group key, without the
 * suffix for the fallback.
 */
interface FallbackState {
  readonly hasMessage: (key: string) => boolean
  /** Whether every integration has got the current state of the alert. */
  readonly hasAlert: (key: string, alert: Alert) => boolean
}

function readFallback(
  redirected: Notification,
  { loops, statuses }: Pick<Sources, 'loops' | 'statuses'>,
): FallbackState {
  const { fallbacks } = redirected.path
  const known = new Map<string, readonly Recipient[]>()
  const targetsOf = (key: string) => {
    const groupKey = keyOf({ ...directPath(key), fallbacks })
    const targets = loops
      .targetsOf({ ...redirected, groupKey }, undefined)
      .map((target) => ({ ...target, deliveryStatusOf: statuses.of(groupKey, target.integration) }))
    known.set(key, targets)
    return targets
  }
  return {
    hasMessage: (key) => targetsOf(key).every(({ last }) => last !== undefined),
    hasAlert(key, alert) {
      // An alert that the store has forgotten ends "now", which no message is newer than. So `updatedAt` is used too.
      const [alertStatus, since] = isResolvedAt(alert, redirected.now)
        ? ['resolved', Math.min(alert.endsAt.at, alert.updatedAt.at)]
        : ['firing', alert.startsAt.at]
      return (known.get(key) ?? targetsOf(key)).every(({ deliveryStatusOf, last }) => {
        const status = deliveryStatusOf(alert.labels)
        if (status.state === 'none' || status.alertStatus !== alertStatus) return false
        // A resolution has no time if an earlier message than the last has reported it. The last one's time is used
        // then.
        return (status.at ?? (alertStatus === 'resolved' && last ? last.at : 0)) >= since
      })
    },
  }
}
