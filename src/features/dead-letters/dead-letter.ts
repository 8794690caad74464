// A dead letter is a notification that an integration has refused, or that it had not accepted when no one was left to
// try again.

import { hash } from 'node:crypto'
import type { DeliveryChain } from '../../alerting/delivery/delivery-chain.ts'
import { hasCurrentEpisode } from '../../alerting/delivery/delivery-status.ts'
import { episodeStarts } from '../../alerting/delivery/fallbacks/new-episodes.ts'
import { entryKey } from '../../alerting/notification-log/log-entry.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { fallbackFor, isFromOutbox, pathOfKey } from '../../model/delivery-path.ts'
import { type IntegrationRef, isSameIntegration } from '../../model/integration-name.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { withMarksOfAnnotations } from '../../model/marks.ts'
import type { Notification, NotificationReason } from '../../model/notification.ts'
import { type Instant, isInstant } from '../../model/time/instant.ts'

/** Further ones are not kept. Evicting old ones instead would rewrite all of them at each flush of a storm. */
export const maxDeadLetters = 500

/** What dead letters ask of the deliveries. */
export type LetterSources = Pick<DeliveryChain, 'currentState' | 'fallbacks' | 'statuses' | 'loops' | 'redeliver'>

/** How many characters the labels, annotations and links in one dead letter may have. It is kept in memory. */
const maxAlertsSize = 65_536

/** What the times and the field names of an alert take, approximately. */
const alertOverhead = 250

/** The last undelivered notification of one group through one integration, with what earlier ones still owe. */
export interface DeadLetter {
  readonly id: string
  readonly integration: IntegrationRef
  /** Has only some of its alerts if all would be too large. */
  readonly notification: Notification
  /** The number of alerts that the notification had. */
  readonly alertCount: number
  /**
   * The fingerprints of the alerts that the integration has never received. Absent in the records of earlier versions
   * of Tocsin.
   */
  readonly owed?: readonly string[]
  readonly reason: NotificationReason
  readonly refusedAt: Instant
  /** Without secrets. */
  readonly error: string
}

/** Returns the id of the dead letter of a group and an integration. It is the same at all instances. */
export function deadLetterId(groupKey: string, integration: IntegrationRef): string {
  return hash('sha256', entryKey(groupKey, integration)).slice(0, 16)
}

interface Failure extends Pick<DeadLetter, 'integration' | 'error'> {
  readonly owed: readonly Alert[]
  readonly now: Instant
}

/** Returns the dead letter of a notification, which may still be too large to be stored: see `withOwedOf`. */
export function newLetter(notification: Notification, { integration, error, owed, now }: Failure): DeadLetter {
  return {
    id: deadLetterId(notification.groupKey, integration),
    integration,
    notification,
    alertCount: notification.alerts.length,
    owed: owed.map(({ labels }) => labels.fingerprint),
    reason: 'first notification',
    refusedAt: now,
    error,
  }
}

/**
 * Whether the dead letter of a notification keeps track of its alerts. The outbox keeps notices, and what a fallback
 * misses, its receiver has missed too.
 */
export function owesAlerts({ path }: Notification): boolean {
  return !isFromOutbox(path) && path.fallbacks.length === 0
}

/** Returns the alerts of a dead letter that its integration has never received. */
function owedAlerts({ notification, owed }: DeadLetter): readonly Alert[] {
  const fingerprints = new Set(owed)
  return notification.alerts.filter(({ labels }) => fingerprints.has(labels.fingerprint))
}

/**
 * Returns the firing alerts of a notification that neither the integration nor a fallback has, or is about to get with
 * a digest.
 * @param failure.since if the notification is an earlier one: when it failed. A resolution that was sent later also
 * counts as having named its alert.
 */
export function missingAlerts(
  notification: Notification,
  { integration, since }: { readonly integration: IntegrationRef; readonly since?: Instant },
  { fallbacks, statuses }: LetterSources,
): readonly Alert[] {
  const [destination, ...others] = fallbacks.destinationsOf(notification)
  const atFallbacks = others.flatMap(({ targets }) => targets)
  const last = destination?.targets.find((target) => isSameIntegration(target.integration, integration))?.last
  const startOf = episodeStarts(last)
  const deliveryStatusOf = statuses.of(notification.groupKey, integration)
  const notDue = new Set(notification.notDue)
  return notification.alerts.filter((alert) => {
    const own = deliveryStatusOf(alert.labels)
    // The resolution of `DiskFull` gets a 504 at 10:05, and the alert returns at 10:07. When it ends again, its status
    // is "sent as firing", so that the resolution is retried. But the integration has never got the return.
    const isReturnOwed =
      own.state !== 'held' && last?.isMaybeResolved(alert.labels) && !notDue.has(alert.labels.fingerprint)
    const isAtFallback = atFallbacks
      .map((target) => target.deliveryStatusOf(alert.labels))
      .some(
        (each) =>
          each.state !== 'none' && hasCurrentEpisode(each) && (each.at === undefined || each.at >= startOf(alert)),
      )
    if ((hasCurrentEpisode(own) && !isReturnOwed) || isAtFallback) return false
    return since === undefined ? !isResolvedAt(alert, notification.now) : own.state === 'none' || (own.at ?? 0) < since
  })
}

/** Returns the alerts that a dead letter owes, and that have not been sent since. */
export function stillMissing(letter: DeadLetter, sources: LetterSources): readonly Alert[] {
  const { notification, integration, refusedAt: since } = letter
  return missingAlerts({ ...notification, alerts: owedAlerts(letter) }, { integration, since }, sources)
}

/** Returns the dead letter that replaces `known`: `latest` with what `known` still owes, as far as that fits. */
export function withOwedOf(known: DeadLetter | undefined, latest: DeadLetter): DeadLetter {
  const { notification } = latest
  const present = new Set(notification.alerts.map(({ labels }) => labels.fingerprint))
  const earlier =
    known === undefined || notification.path.kind === 'notice'
      ? []
      : owedAlerts(known).filter(({ labels }) => !present.has(labels.fingerprint))
  const alerts = alertsToKeep({ ...notification, alerts: [...notification.alerts, ...earlier] })
  const owed = new Set([...(known?.owed ?? []), ...(latest.owed ?? [])])
  return {
    ...latest,
    notification: { ...notification, alerts },
    alertCount: latest.alertCount + earlier.length,
    owed: alerts.map(({ labels }) => labels.fingerprint).filter((fingerprint) => owed.has(fingerprint)),
  }
}

/**
 * Returns what a dead letter still owes once these alerts are named: the same object if that is all of it, and
 * undefined if it is nothing.
 */
export function withoutAlerts(letter: DeadLetter, named: readonly Alert[]): DeadLetter | undefined {
  const fingerprints = new Set(named.map(({ labels }) => labels.fingerprint))
  const alerts = owedAlerts(letter).filter(({ labels }) => !fingerprints.has(labels.fingerprint))
  return withOnly(letter, alerts)
}

/** Like `withoutAlerts`, but takes the alerts that remain. */
export function withOnly(letter: DeadLetter, remaining: readonly Alert[]): DeadLetter | undefined {
  const fingerprints = new Set(remaining.map(({ labels }) => labels.fingerprint))
  const alerts = owedAlerts(letter).filter(({ labels }) => fingerprints.has(labels.fingerprint))
  if (alerts.length === 0) return undefined
  if (alerts.length === letter.notification.alerts.length) return letter
  const owed = alerts.map(({ labels }) => labels.fingerprint)
  return { ...letter, notification: { ...letter.notification, alerts }, alertCount: alerts.length, owed }
}

/** Returns the alerts that fit into a dead letter, in their order. Firing ones have priority. */
function alertsToKeep({ alerts, now }: Notification): readonly Alert[] {
  const { firing = [], resolved = [] } = Object.groupBy(alerts, (alert) =>
    isResolvedAt(alert, now) ? 'resolved' : 'firing',
  )
  const kept = new Set<Alert>()
  let size = 0
  for (const alert of [...firing, ...resolved]) {
    size += alertOverhead + alert.generatorURL.length
    for (const [name, value] of [...alert.labels, ...alert.annotations]) size += name.length + value.length
    if (size > maxAlertsSize) break
    kept.add(alert)
  }
  return alerts.filter((alert) => kept.has(alert))
}

/** Whether two dead letters have the same error, and the same alerts in the same states. */
export function isSameRefusal(one: DeadLetter, other: DeadLetter): boolean {
  const states = ({ notification: { alerts } }: DeadLetter): string =>
    alerts.map(({ labels, startsAt, endsAt }) => `${labels.fingerprint} ${startsAt.at} ${endsAt.at}`).join()
  return one.error === other.error && states(one) === states(other) && `${one.owed}` === `${other.owed}`
}

/** What JSON.stringify makes of a value that contains label sets. */
type Stored<T> = T extends LabelSet ? Record<string, string> : { readonly [Key in keyof T]: Stored<T[Key]> }

/**
 * How the way of a notification is stored. Its key says most of this too. The names must not change, because other
 * versions of Tocsin read them.
 */
interface StoredPath {
  readonly escalation?: {
    readonly kind: 'step'
    readonly groupKey: string
    readonly from: string
    readonly withheld: readonly string[]
  }
  readonly rota?: string | undefined
  readonly fallbackFor?: string | undefined
  readonly isNotice?: true
  readonly closesDigest?: true
}

export const letterFormat = { encode: encodeDeadLetter, decode: decodeDeadLetter }

/** Returns the JSON of a dead letter. */
function encodeDeadLetter({
  notification: { path, notDue = [], alerts, ...notification },
  ...letter
}: DeadLetter): unknown {
  const stored: StoredPath = {
    ...(path.step && { escalation: { kind: 'step', groupKey: path.group, from: path.step.from, withheld: notDue } }),
    rota: path.rota?.name,
    fallbackFor: fallbackFor(path),
    ...(isFromOutbox(path) && { isNotice: true }),
    ...(path.kind === 'digest resolution' && { closesDigest: true }),
  }
  return {
    ...letter,
    notification: { ...notification, ...stored, alerts: alerts.map(({ marks: _, ...alert }) => alert) },
  }
}

/** Restores a dead letter from its JSON. Throws or returns undefined if the value has another form. */
function decodeDeadLetter(json: unknown): DeadLetter | undefined {
  const { notification, ...letter } = json as Stored<DeadLetter> // checked below, as far as the list depends on it
  const texts = [letter.id, letter.error, letter.integration.receiver, letter.integration.name, notification.groupKey]
  const times = [
    letter.refusedAt,
    notification.now,
    ...notification.alerts.flatMap(({ startsAt, endsAt }) => [startsAt.at, endsAt.at]),
  ]
  if (!texts.every((text) => typeof text === 'string') || !times.every(isInstant)) return undefined
  const { escalation, closesDigest } = notification as StoredPath
  return {
    ...letter,
    owed: Array.isArray(letter.owed) ? letter.owed : [],
    notification: {
      ...notification,
      path: { ...pathOfKey(notification.groupKey), ...(closesDigest && { kind: 'digest resolution' }) },
      ...(escalation && { notDue: escalation.withheld }),
      groupLabels: LabelSet.fromRecord(notification.groupLabels),
      routeLabels: LabelSet.fromRecord(notification.routeLabels),
      alerts: notification.alerts.map((alert) =>
        withMarksOfAnnotations({
          ...alert,
          labels: LabelSet.fromRecord(alert.labels),
          annotations: LabelSet.fromRecord(alert.annotations),
        }),
      ),
    },
  }
}
