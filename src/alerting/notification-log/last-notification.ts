// What an entry of the notification log means. No other file reads an entry's lists of alerts or its data.
//
// Alertmanager's fields cannot say that a rate limit has held a notification, or that a message lacked some of its alerts. Tocsin stores this in
// the entry's data, under names that begin with `tocsin` and must not change.

import { type Alert, type AlertStatus, isResolvedAt } from '../../model/alert.ts'
import { alertNameLabel, type LabelSet } from '../../model/labels/label-set.ts'
import { digestName } from '../../model/notice.ts'
import type { DeliveryData } from '../../model/notification.ts'
import { isOutboxKey, originOfKey, type StoredOrigin } from '../../model/origin.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { LogEntry } from './log-entry.ts'
import { importedIdentity, isImported, portableFingerprint, portableIdentity } from './notification-log-snapshot.ts'

/** The fields of an entry that have a meaning here. A forecast makes them up for notifications that have not been sent. */
export type LoggedFields = Pick<
  LogEntry,
  'groupKey' | 'at' | 'flushedAt' | 'firing' | 'resolved' | 'data' | 'receivedAt' | 'replacedFiring' | 'sender'
>

/** The alerts of a notification as an entry lists them. */
export type Identities = Pick<LogEntry, 'firing' | 'resolved'>

/** Says that the last notification of a group went into a digest. */
export interface Hold {
  /** When that digest is due. */
  readonly dueAt: Instant
  /** Whether the group has opened an incident with a message of its own. No digest can close that incident. */
  readonly hasIncident: boolean
  /** When the integration had last accepted a message with the group's alerts. Undefined if it had not, or if that is not known. */
  readonly sentAt: Instant | undefined
  /** Whether the digest has left out all firing alerts of the group. The message at `sentAt` is then still the last one. */
  readonly isDropped?: boolean
}

/** What a digest has done with one of the alerts that an entry lists as held. */
export interface Correction {
  readonly labels: LabelSet
  /** Whether the digest has included the alert. */
  readonly isSent: boolean
  /** What the integration really has of the alert. Undefined if the entry is right about that. */
  readonly status: AlertStatus | 'nothing' | undefined
}

/** The last notification of a group to one integration. A held alert counts as notified here: `Receipts` says what the integration really has. */
export class LastNotification {
  readonly groupKey: string
  /** When the integration accepted it, or a rate limit held it. */
  readonly at: Instant
  /** When this instance received the entry from another member of the cluster. Undefined if it wrote the entry itself. */
  readonly receivedAt: Instant | undefined
  readonly hold: Hold | undefined
  readonly #entry: LoggedFields
  #lists: { readonly firing: ReadonlySet<string>; readonly resolved: ReadonlySet<string> } | undefined
  #identityOf: ((labels: LabelSet) => string) | undefined
  readonly #subsets: { [Name in Subset]?: ReadonlySet<string> } = {}
  #replacedFiring: LastNotification | undefined

  constructor(entry: LoggedFields) {
    this.groupKey = entry.groupKey
    this.at = entry.at
    this.receivedAt = entry.receivedAt
    this.hold = holdIn(entry.data)
    this.#entry = entry
  }

  get origin(): StoredOrigin {
    return originOfKey(this.groupKey)
  }

  /** When its group was flushed for it. */
  get flushedAt(): Instant {
    return this.#entry.flushedAt ?? this.at
  }

  /** The time from which the repeat interval counts. It is never later than the entry's arrival, because the sender's clock may be fast. */
  get repeatsFrom(): Instant {
    return (this.hold?.isDropped ? this.hold.sentAt : undefined) ?? Math.min(this.at, this.receivedAt ?? this.at)
  }

  /** Whether another member of the cluster has sent it, and the name of that member if it is known. */
  get sender(): { readonly isSentByOther: boolean; readonly sender?: string } {
    const { sender } = this.#entry
    if (this.receivedAt === undefined) return { isSentByOther: false }
    return { isSentByOther: true, ...(sender !== undefined && { sender }) }
  }

  /** What the integration itself has stored with its message. */
  get ownData(): DeliveryData | undefined {
    return withoutOurs(this.#entry.data)
  }

  /** Whether it lists any alert in this state. */
  has(status: AlertStatus): boolean {
    return this.#entry[status].length > 0
  }

  /** Returns the state in which it lists an alert, if it does. */
  statusOf(labels: LabelSet): AlertStatus | undefined {
    const identity = this.#identify(labels)
    const { firing, resolved } = this.#listed
    return firing.has(identity) ? 'firing' : resolved.has(identity) ? 'resolved' : undefined
  }

  /** Whether it lists all of these alerts in this state. */
  listsAll(alerts: readonly Alert[], status: AlertStatus): boolean {
    return alerts.every(({ labels }) => this.#listed[status].has(this.#identify(labels)))
  }

  /** The fingerprints of the alerts of a digest. Other entries may have hashes by which no alert can be looked up. */
  get digestFingerprints(): readonly string[] {
    return [...this.#entry.firing, ...this.#entry.resolved].map(portableFingerprint)
  }

  /** Whether a listed alert was only counted, because the message had no room for it. */
  isLeftOut({ fingerprint }: LabelSet): boolean {
    return this.#subset('tocsinIncluded')?.has(fingerprint) === false
  }

  /** Whether an alert is listed as resolved although the message lacked it: an earlier message had reported it, or there is no `send_resolved`. */
  isResolutionOmitted({ fingerprint }: LabelSet): boolean {
    return this.#subset('tocsinEnds')?.has(fingerprint) === false
  }

  /**
   * Whether an alert had resolved before this notification was made, so that its resolution is no news. A group keeps such an alert only
   * because another integration has failed, or because this member was away.
   */
  postdates({ labels, updatedAt, endsAt }: Alert): boolean {
    const { flushedAt, hold } = this
    const status = this.statusOf(labels) ?? this.#replaced?.statusOf(labels)
    // An alert may expire later without an update. The group's own incident then still has to be closed.
    if (hold?.hasIncident && endsAt.at > flushedAt) return false
    return status === 'resolved' ? updatedAt.at <= flushedAt : status === undefined && updatedAt.at < flushedAt
  }

  /** Whether another member has written this entry without knowing of a resolved alert. The entry that it has replaced had the alert as firing. */
  hasOverlooked(alert: Alert): boolean {
    return !!this.#replaced?.statusOf(alert.labels) && isResolvedAt(alert, this.at) && !this.statusOf(alert.labels)
  }

  /**
   * Whether a resolution has to be sent although the integration may not have the alert as firing. This is so if it was overlooked, or if it is
   * needed to close the group's own incident. Once digests have reported all alerts of the entry, any resolution will do for that.
   */
  needsResolution(alert: Alert, now: Instant): boolean {
    if (this.hasOverlooked(alert)) return true
    if (!this.hold?.hasIncident || !isResolvedAt(alert, now)) return false
    return !this.has('firing') || this.statusOf(alert.labels) === 'firing'
  }

  /** Returns the fields that change because a digest has not said what was held for it. Undefined if the entry is right. */
  corrected(
    corrections: readonly Correction[],
    dueAt: Instant,
  ): Pick<LogEntry, 'firing' | 'resolved' | 'data'> | undefined {
    const entry = this.#entry
    // Only an alert that the digest has sent may be added. The incident that had any other may have been closed since.
    const valid = corrections.filter(({ labels, isSent }) => isSent || this.statusOf(labels))
    const byIdentity = new Map(valid.map((each) => [this.#identify(each.labels), each]))
    const listOf = (status: AlertStatus): readonly string[] => {
      const kept = entry[status].filter((identity) => (byIdentity.get(identity)?.status ?? status) === status)
      const added = byIdentity.keys().filter((identity) => byIdentity.get(identity)?.status === status)
      return [...new Set([...kept, ...added])]
    }
    const [firing, resolved] = [listOf('firing'), listOf('resolved')]
    const { hold = { dueAt, hasIncident: this.has('firing'), sentAt: undefined } } = this
    const isUnsent = (identity: string): boolean => byIdentity.get(identity)?.isSent === false
    const isDropped = hold.sentAt !== undefined && !hold.isDropped && this.has('firing') && entry.firing.every(isUnsent)
    if (!isDropped && `${firing} ${resolved}` === `${entry.firing} ${entry.resolved}`) return undefined
    // With a hold, the receipts look for the alerts in the digest.
    return { firing, resolved, data: withHold(entry.data, isDropped ? { ...hold, isDropped } : hold) }
  }

  /** For a forecast: returns the notification with the firing alerts and the hold that it will have after a digest has left out these alerts. */
  without(dropped: readonly Pick<Correction, 'labels' | 'status'>[]): LastNotification {
    const corrections = dropped.map((each) => ({ ...each, isSent: false }))
    const { firing = this.#entry.firing, data } = this.corrected(corrections, this.at) ?? {}
    return new LastNotification({ ...this.#entry, firing, ...(this.hold && data && { data }) })
  }

  get #listed() {
    this.#lists ??= { firing: new Set(this.#entry.firing), resolved: new Set(this.#entry.resolved) }
    return this.#lists
  }

  /** An entry that has come from Alertmanager, or by gossip, has Alertmanager's hashes. */
  #identify(labels: LabelSet): string {
    const entry = this.#entry
    this.#identityOf ??=
      !isOutboxKey(entry.groupKey) && isImported(entry) ? importedIdentity : identityUnder(entry.groupKey)
    return this.#identityOf(labels)
  }

  /** The firing alerts of the entry that this one has replaced, if it has come from another member. */
  get #replaced(): LastNotification | undefined {
    const { groupKey, at, replacedFiring: firing } = this.#entry
    this.#replacedFiring ??= firing && new LastNotification({ groupKey, at, firing, resolved: [] })
    return this.#replacedFiring
  }

  #subset(name: Subset): ReadonlySet<string> | undefined {
    const text = this.#entry.data?.[name]
    if (typeof text === 'string') this.#subsets[name] ??= new Set(text.split(' '))
    return this.#subsets[name]
  }
}

/** The fields with the fingerprints of those alerts of an entry that its message had. Each is present only if the message lacked some. */
type Subset = 'tocsinIncluded' | 'tocsinEnds'

/** Returns how a new entry under a group key lists these alerts. */
export function identitiesOf(groupKey: string, firing: readonly Alert[], resolved: readonly Alert[]): Identities {
  const identityOf = identityUnder(groupKey)
  return {
    firing: firing.map(({ labels }) => identityOf(labels)),
    resolved: resolved.map(({ labels }) => identityOf(labels)),
  }
}

/** Returns the data of an entry whose notification was held. */
export function withHold(
  data: DeliveryData | undefined,
  { dueAt, hasIncident, sentAt, isDropped }: Hold,
): DeliveryData {
  return {
    ...withoutOurs(data),
    tocsinDigestAt: dueAt,
    ...(!hasIncident && { tocsinDigestOnly: 1 }),
    ...(sentAt && { tocsinSentAt: sentAt }),
    ...(isDropped && { tocsinDropped: 1 }),
  }
}

/** Returns the data of an entry whose message had room for only these alerts. */
export function withIncluded(data: DeliveryData | undefined, alerts: Iterable<Alert>): DeliveryData {
  return { ...data, tocsinIncluded: joinFingerprints(alerts) }
}

/** Returns the data of an entry whose message has reported only these of its resolved alerts. */
export function withResolutions(data: DeliveryData | undefined, alerts: Iterable<Alert>): DeliveryData {
  return { ...data, tocsinEnds: joinFingerprints(alerts) }
}

function holdIn(data: DeliveryData | undefined): Hold | undefined {
  const { tocsinDigestAt: dueAt, tocsinDigestOnly, tocsinSentAt: sentAt, tocsinDropped } = data ?? {}
  if (typeof dueAt !== 'number') return undefined
  return {
    dueAt,
    hasIncident: tocsinDigestOnly === undefined,
    sentAt: typeof sentAt === 'number' ? sentAt : undefined,
    isDropped: tocsinDropped !== undefined,
  }
}

function withoutOurs(data: DeliveryData | undefined): DeliveryData | undefined {
  return data && Object.fromEntries(Object.entries(data).filter(([name]) => !name.startsWith('tocsin')))
}

function joinFingerprints(alerts: Iterable<Alert>): string {
  return Array.from(alerts, ({ labels }) => labels.fingerprint).join(' ')
}

function identityUnder(groupKey: string): (labels: LabelSet) => string {
  return isOutboxKey(groupKey) ? identityInNotice : ({ fingerprint }) => fingerprint
}

/**
 * The alerts of a notice are not in the alert store, so their identities must be valid for other members as they are. The summary of a digest is
 * identified by its name alone, because its other labels change with the alerts that it lists.
 */
function identityInNotice(labels: LabelSet): string {
  return portableIdentity(labels.get(alertNameLabel) === digestName ? labels.only([alertNameLabel]) : labels)
}
