// Alerts: how an update is merged with a stored alert, and the order of alerts in a notification.

import { compareUtf8 } from '../formats/go/text/compare-utf8.ts'
import { LabelSet } from './labels/label-set.ts'
import { type Duration, type Instant, second, type Timestamp, zeroTimestamp } from './time/instant.ts'

/** An alert as the alert store keeps it. Immutable: an update creates a new object. */
export interface Alert {
  readonly labels: LabelSet
  readonly annotations: LabelSet
  readonly startsAt: Timestamp
  /** When the alert resolves or has resolved. In a Notification, a firing alert has `zeroTimestamp` here. */
  readonly endsAt: Timestamp
  /**
   * A link to the source of the alert, or '' if the client sent none. Untrusted: check its scheme before using it as a
   * link.
   */
  readonly generatorURL: string
  /** The time at which the alert was last received. */
  readonly updatedAt: Timestamp
  /** True if the client sent no end. In that case, endsAt is updatedAt + resolve_timeout. */
  readonly timeout: boolean
  /** Present if Tocsin has extended `endsAt`, because resends may not have been able to arrive. */
  readonly extension?: Extension | undefined
  /** Only the copy in a message has them. */
  readonly marks?: Marks | undefined
}

/** See extension.ts. */
export interface Extension {
  /** The end that the client has posted. */
  readonly originalEnd: Instant
  /** When a Prometheus that has kept running resends the alert after a downtime. 0 if there was no downtime. */
  readonly resendDueAt: Instant
}

/** See marks.ts. */
export interface Marks {
  readonly escalation?: Escalation | undefined
  /** If the alert goes to a fallback: the receiver for which it was meant. */
  readonly fallbackFor?: string | undefined
  readonly acknowledgedBy?: string | undefined
}

/** Why an alert goes to an escalation step. */
export interface Escalation {
  /** The receiver of the route. */
  readonly from: string
  /** The `after` of the step. Undefined in a digest of several steps, and after a reload has removed the step. */
  readonly after?: Duration | undefined
  /** Who has asked for the step before its time, and what that person has written for it. */
  readonly by?: string | undefined
  readonly note?: string | undefined
  /** Whether the receiver of the route had accepted none of the unanswered alerts when the step was notified. */
  readonly isUnreached?: boolean | undefined
}

export type AlertStatus = 'firing' | 'resolved'

/**
 * True if the alert is resolved at `now`. At the moment endsAt, an alert is already resolved, as in Prometheus
 * (common/model/alert.go, ResolvedAt). The clock counts whole milliseconds, so a client's more precise "now" must not
 * be in the future.
 */
export function isResolvedAt(alert: Alert, now: Instant): boolean {
  return alert.endsAt.at !== zeroTimestamp.at && Math.floor(alert.endsAt.at) <= now
}

/** Whether an alert that has ended has timed out: its client has fallen silent, and has not said that it resolved. */
export function hasExpired({ timeout, endsAt, updatedAt }: Alert): boolean {
  // A client whose clock is ahead posts an end that is still to come.
  return timeout || endsAt.at > updatedAt.at + second
}

/** Whether an alert is resolved at `now` only because no resend has come. */
export function isTimedOutAt(alert: Alert, now: Instant): boolean {
  return isResolvedAt(alert, now) && hasExpired(alert)
}

/**
 * Whether an alert comes from a rule of Prometheus, which resends it for as long as it fires. Other clients may mean
 * their alerts to time out.
 */
export function isFromRule({ timeout, generatorURL }: Alert): boolean {
  return !timeout && generatorURL !== ''
}

/** Returns a copy of an alert with further annotations, which replace those of the same names. */
export function withAnnotations(alert: Alert, added: Iterable<readonly [string, string]>): Alert {
  return { ...alert, annotations: LabelSet.fromEntries([...alert.annotations.entries(), ...added]) }
}

/**
 * Merges a stored alert with an update if their time ranges overlap. Otherwise the update replaces the stored alert.
 * The merged alert has the earlier of both starts, and usually the end of the update. If the stored alert has a later
 * end that the client sent explicitly, this end is kept, unless the update resolves the alert. Follows Alertmanager's
 * provider/mem/mem.go (Put) and alert/alert.go (Merge).
 */
export function mergeAlerts(old: Alert, update: Alert, now: Instant): Alert {
  const overlaps =
    (update.endsAt.at > old.startsAt.at && update.endsAt.at < old.endsAt.at) ||
    (update.startsAt.at > old.startsAt.at && update.startsAt.at < old.endsAt.at)
  if (!overlaps) return update
  if (update.updatedAt.at < old.updatedAt.at) return mergeInto(update, old, now)
  return mergeInto(old, update, now)
}

/**
 * If an update only repeats the end of a stored alert, returns the alert with the times of its first end. `db-1`
 * resolves at 03:00, and Prometheus resends that until 03:15. A notification at 03:01 then counts for all these posts.
 */
export function withRepeatedEnd(old: Alert, update: Alert, now: Instant): Alert | undefined {
  if (!isResolvedAt(update, now) || !isResolvedAt(old, now)) return undefined
  // A later outage has a start of its own. If a client sends none, the start equals the end.
  if (update.startsAt.at > old.endsAt.at && update.startsAt.at < update.endsAt.at) return undefined
  const { annotations } = update
  // An alert that had timed out now has a reported end.
  if (hasExpired(old)) return { ...old, annotations, updatedAt: old.endsAt, timeout: false, extension: undefined }
  // As in Alertmanager, the later of two ends counts. One after `updatedAt` would look like a timeout.
  const isLater = old.endsAt.at < update.endsAt.at && update.endsAt.at <= old.updatedAt.at
  if (isLater) return { ...old, annotations, endsAt: update.endsAt }
  return annotations.equals(old.annotations) ? old : { ...old, annotations }
}

function mergeInto(older: Alert, younger: Alert, now: Instant): Alert {
  const startsAt = older.startsAt.at < younger.startsAt.at ? older.startsAt : younger.startsAt
  const olderEndsLater = older.endsAt.at > younger.endsAt.at
  const keepsOlderEnd = isResolvedAt(younger, now)
    ? isResolvedAt(older, now) && olderEndsLater
    : olderEndsLater && !older.timeout && older.extension === undefined
  return { ...younger, startsAt, endsAt: keepsOlderEnd ? older.endsAt : younger.endsAt }
}

/**
 * Compares alerts for their order in a notification: by the label `job`, by `instance`, then by all labels. An alert
 * without `job` comes after all alerts with `job`. The same applies to `instance`. Follows Alertmanager's
 * alert/alert.go (Less).
 */
export function compareAlerts(a: Alert, b: Alert): number {
  for (const name of ['job', 'instance']) {
    const inA = a.labels.has(name)
    const inB = b.labels.has(name)
    if (inA !== inB) return inA ? -1 : 1
    const order = compareUtf8(a.labels.get(name), b.labels.get(name))
    if (order !== 0) return order
  }
  return a.labels.compare(b.labels)
}
