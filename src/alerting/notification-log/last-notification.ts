// What an entry of the notification log means. No other file reads an entry's lists of alerts or its data.
//
// Alertmanager's fields cannot say that a rate limit has held a notification, that a message lacked some of its alerts,
// or that a resolution was withheld. Tocsin stores these facts in the entry's `data`, under names that begin with
// `tocsin`. The names are persisted, so they must not change.

import { type Alert, type AlertStatus, isResolvedAt } from '../../model/alert.ts'
import { type DeliveryPath, isOutboxKey, pathOfKey } from '../../model/delivery-path.ts'
import { alertNameLabel, type LabelSet } from '../../model/labels/label-set.ts'
import { digestName } from '../../model/notice.ts'
import type { DeliveryData } from '../../model/notification.ts'
import { anyName, shortName } from '../../model/refusal-period.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { LogEntry } from './log-entry.ts'
import { importedIdentity, isImported, portableFingerprint, portableIdentity } from './notification-log-snapshot.ts'

/**
 * The fields of an entry that `LastNotification` reads. A forecast builds these fields for notifications that have not
 * been sent yet.
 */
export type LoggedFields = Pick<
  LogEntry,
  | 'groupKey'
  | 'at'
  | 'flushedAt'
  | 'firing'
  | 'resolved'
  | 'maybeResolved'
  | 'data'
  | 'receivedAt'
  | 'replacedFiring'
  | 'sender'
>

/** The alerts of a notification as an entry lists them. */
export type Identities = Pick<LogEntry, 'firing' | 'resolved'>

/** Records that a rate limit has held the last notification of a group for a digest. */
export interface Hold {
  /** The time at which the digest is due. */
  readonly dueAt: Instant
  /** Whether the group has opened an incident with a message of its own. No digest can close that incident. */
  readonly hasIncident: boolean
  /**
   * The time at which the integration last accepted a message with the group's alerts. Undefined if it never did, or if
   * the time is not known.
   */
  readonly sentAt: Instant | undefined
  /** Whether the digest has dropped all firing alerts of the group, so that the message at `sentAt` is the last. */
  readonly isDropped?: boolean
}

/** What a digest has done with one of the alerts that an entry lists as held. */
export interface Correction {
  readonly labels: LabelSet
  /** Whether the digest has sent the alert. */
  readonly isSent: boolean
  /**
   * The state in which the integration really knows the alert, or `nothing` if it does not know the alert. Undefined if
   * the entry is already right.
   */
  readonly status: AlertStatus | 'nothing' | undefined
}

/**
 * The last notification of a group to one integration. A held alert counts as notified here. To learn what was really
 * sent, ask `DeliveryStatuses`.
 */
export class LastNotification {
  readonly groupKey: string
  /** The time at which the integration accepted the notification, or at which a rate limit held it. */
  readonly at: Instant
  /**
   * The time at which the entry arrived from another instance. Undefined if this instance wrote the entry, or read it
   * from disk after a restart.
   */
  readonly receivedAt: Instant | undefined
  readonly hold: Hold | undefined
  readonly #entry: LoggedFields
  #lists: { readonly firing: ReadonlySet<string>; readonly resolved: ReadonlySet<string> } | undefined
  #identityOf: ((labels: LabelSet) => string) | undefined
  readonly #subsets: { [Name in Subset]?: ReadonlySet<string> } = {}
  #replacedFiring: LastNotification | undefined
  #maybeResolved: ReadonlySet<string> | undefined

  constructor(entry: LoggedFields) {
    this.groupKey = entry.groupKey
    this.at = entry.at
    this.receivedAt = entry.receivedAt
    this.hold = holdIn(entry.data)
    this.#entry = entry
  }

  get path(): DeliveryPath {
    return pathOfKey(this.groupKey)
  }

  /** The time of the flush that produced the notification, or `at` if that time is not known. */
  get flushedAt(): Instant {
    return this.#entry.flushedAt ?? this.at
  }

  /**
   * The time from which the repeat interval counts. It is never later than the entry's arrival, because the sender's
   * clock may be fast.
   */
  get repeatsFrom(): Instant {
    return (this.hold?.isDropped ? this.hold.sentAt : undefined) ?? Math.min(this.at, this.receivedAt ?? this.at)
  }

  /** Whether another instance has sent the notification, and its name if that is known. */
  get sender(): { readonly isSentByOther: boolean; readonly sender?: string } {
    const { sender } = this.#entry
    if (this.receivedAt === undefined) return { isSentByOther: false }
    return { isSentByOther: true, ...(sender !== undefined && { sender }) }
  }

  /** The data that the integration has stored with its message, without the fields that begin with `tocsin`. */
  get ownData(): DeliveryData | undefined {
    return withoutOurs(this.#entry.data)
  }

  /** Which recipients of the mail were refused permanently, and why. Undefined if none was. */
  get refusal(): string | undefined {
    return this.#entry.data?.tocsinRefusal?.toString()
  }

  /** Whether the entry lists any alert in this state. */
  has(status: AlertStatus): boolean {
    return this.#entry[status].length > 0
  }

  /**
   * Whether the service still has an incident for the group. `DiskFull` is sent at 10:00, and a rate limit holds its
   * resolution. The entry then lists nothing as firing, but a digest has another key and cannot close that incident.
   */
  get hasOpenIncident(): boolean {
    return this.has('firing') || this.hold?.hasIncident === true
  }

  /** Returns the state in which the entry lists an alert. Undefined if the alert is not listed. */
  statusOf(labels: LabelSet): AlertStatus | undefined {
    const identity = this.#identify(labels)
    const { firing, resolved } = this.#listed
    return firing.has(identity) ? 'firing' : resolved.has(identity) ? 'resolved' : undefined
  }

  /** Whether the entry lists a firing alert that is not among these. */
  hasFiringBesides(alerts: readonly Alert[]): boolean {
    return !this.#listed.firing.isSubsetOf(new Set(alerts.map(({ labels }) => this.#identify(labels))))
  }

  /** Whether the entry lists all of these alerts in this state. */
  listsAll(alerts: readonly Alert[], status: AlertStatus): boolean {
    return alerts.every(({ labels }) => this.#listed[status].has(this.#identify(labels)))
  }

  /**
   * Returns the firing alerts that count as new unless the entry lists them. In a flood of `PathErrors`, replica A has
   * room for the paths /1 to /9000, and B for others. A's message then stands for B's alerts of that name too, unless
   * they have begun later. Otherwise, each replica would find the other's message incomplete at every flush.
   */
  expectedAmong(firing: readonly Alert[], now: Instant): readonly Alert[] {
    const text = this.#entry.data?.tocsinIncomplete
    if (typeof text !== 'string' || !this.has('firing') || !isImported(this.#entry)) return firing
    const names = new Set(text.split('\n'))
    // A client that sends an end but no start gives its alert a start in the future.
    return firing.filter(
      ({ labels, startsAt }) =>
        (this.at < startsAt.at && startsAt.at <= now) ||
        !(names.has(anyName) || names.has(shortName(labels.get(alertNameLabel)))),
    )
  }

  /** Whether an alert is listed as firing, but is marked as having resolved since: see withheld-resolutions.ts. */
  resolvedWhileSuppressed(labels: LabelSet): boolean {
    const stillFiring = this.#subset('tocsinStillFiring')
    if (stillFiring === undefined || this.statusOf(labels) !== 'firing') return false
    return !stillFiring.has(labels.fingerprint) && !stillFiring.has(this.#identify(labels))
  }

  /**
   * Whether the integration may have received the resolution of an alert that is listed as firing. A pager closes the
   * incident of `DiskFull` at 10:05, but its response gets lost. If the alert returns at 10:07, it must be sent again.
   */
  isMaybeResolved({ fingerprint }: LabelSet): boolean {
    this.#maybeResolved ??= this.#entry.maybeResolved && new Set(this.#entry.maybeResolved)
    return this.#maybeResolved?.has(fingerprint) === true
  }

  /** Whether `isMaybeResolved` is true of any alert. */
  get anyMaybeResolved(): boolean {
    return this.#entry.maybeResolved !== undefined
  }

  /** Whether an alert that is listed as firing is new to the integration if it fires now. */
  resolvedSince(labels: LabelSet): boolean {
    return this.resolvedWhileSuppressed(labels) || this.isMaybeResolved(labels)
  }

  /** Whether `resolvedWhileSuppressed` is true of any alert. */
  get anyResolvedWhileSuppressed(): boolean {
    return this.#subset('tocsinStillFiring') !== undefined
  }

  /** Whether `resolvedWhileSuppressed` is true of all alerts that the entry lists as firing. */
  get allResolvedWhileSuppressed(): boolean {
    return this.has('firing') && this.#subset('tocsinStillFiring')?.size === 0
  }

  /** Returns the data with which `resolvedWhileSuppressed` is true of all other alerts. Undefined if it already is. */
  dataIfOnlyFiring(firing: readonly LabelSet[]): DeliveryData | undefined {
    const kept = firing.filter((labels) => this.statusOf(labels) === 'firing' && !this.resolvedWhileSuppressed(labels))
    if (kept.length === (this.#subset('tocsinStillFiring') ?? this.#listed.firing).size) return undefined
    return { ...this.#entry.data, tocsinStillFiring: kept.map(({ fingerprint }) => fingerprint).join(' ') }
  }

  /**
   * Returns the data with which `resolvedWhileSuppressed` is also true of these alerts. Undefined if that is so
   * already.
   */
  dataIfResolved(ended: readonly LabelSet[]): DeliveryData | undefined {
    const over = ended.filter((labels) => this.statusOf(labels) === 'firing' && !this.resolvedWhileSuppressed(labels))
    if (over.length === 0) return undefined
    const before = this.#subset('tocsinStillFiring') ?? this.#listed.firing
    const kept = before.difference(new Set(over.flatMap((labels) => [labels.fingerprint, this.#identify(labels)])))
    return { ...this.#entry.data, tocsinStillFiring: [...kept].join(' ') }
  }

  /** The fingerprints of the firing alerts. Empty if another server has written the entry, which then has hashes. */
  get ownFiring(): readonly string[] {
    return isImported(this.#entry) ? [] : this.#entry.firing
  }

  /**
   * The fingerprints of the listed alerts. Use this only for the entry of a digest: other entries may list hashes that
   * are not fingerprints.
   */
  get digestFingerprints(): readonly string[] {
    return [...this.#entry.firing, ...this.#entry.resolved].map(portableFingerprint)
  }

  /** Whether a listed alert was only counted, because the message had no room for it. */
  isLeftOut({ fingerprint }: LabelSet): boolean {
    return this.#subset('tocsinIncluded')?.has(fingerprint) === false
  }

  /**
   * Whether the message omitted an alert that the entry lists as resolved. That happens if an earlier message has
   * reported the resolution, or if the integration has `send_resolved: false`.
   */
  isResolutionOmitted({ fingerprint }: LabelSet): boolean {
    return this.#subset('tocsinEnds')?.has(fingerprint) === false
  }

  /**
   * Whether this notification was made after the alert had resolved, so that the resolution is already sent. Slack gets
   * it at 10:00, but the mail fails, so the group keeps the alert. The flush at 10:05 must not send it to Slack again.
   */
  postdates({ labels, updatedAt, endsAt }: Alert): boolean {
    const { flushedAt, hold } = this
    const status = this.statusOf(labels) ?? this.#replaced?.statusOf(labels)
    // The last notification was held, and the group's incident is open. A resolution must close that incident if the
    // alert has timed out since the flush, which leaves `updatedAt` as it is, or if only a digest has reported it.
    if (hold?.hasIncident && (endsAt.at > flushedAt || !this.has('firing'))) return false
    return status === 'resolved' ? updatedAt.at <= flushedAt : status === undefined && updatedAt.at < flushedAt
  }

  /**
   * Whether another instance has dropped an alert from the entry without sending its resolution. A sends db-1 and db-2.
   * db-1 resolves while B restarts, so B sends only db-2 and db-3. A must still send the resolution of db-1.
   */
  hasOverlooked(alert: Alert): boolean {
    return !!this.#replaced?.statusOf(alert.labels) && isResolvedAt(alert, this.at) && !this.statusOf(alert.labels)
  }

  /**
   * Whether a resolution must be sent although the delivery status does not show the alert as firing: if
   * `hasOverlooked`, or if the last notification was held and the group's incident is still open. In that case, the
   * alert must be listed as firing, unless none is.
   */
  needsResolution(alert: Alert, now: Instant): boolean {
    if (this.hasOverlooked(alert)) return true
    if (!this.hold?.hasIncident || !isResolvedAt(alert, now)) return false
    return !this.has('firing') || this.statusOf(alert.labels) === 'firing'
  }

  /**
   * Returns those resolved alerts whose resolution would close the group's incident. A group that has reached the
   * integration only through digests has no incident there, and each digest closes its own.
   */
  stillOpenAmong(resolved: readonly Alert[]): readonly Alert[] {
    if (!this.hasOpenIncident || this.hold?.hasIncident === false) return []
    return this.has('firing') ? resolved.filter(({ labels }) => this.statusOf(labels) === 'firing') : resolved
  }

  /**
   * Whether a listed alert may fire although these have resolved: it is not among them, or another instance has sent
   * it again since their end.
   */
  mayStillFire(resolved: readonly Alert[]): boolean {
    if (!this.has('firing') || this.allResolvedWhileSuppressed) return false
    const isLater = ({ endsAt, updatedAt }: Alert): boolean => this.at > Math.max(endsAt.at, updatedAt.at)
    return this.hasFiringBesides(resolved) || (this.receivedAt !== undefined && resolved.every(isLater))
  }

  /**
   * Returns the corrected fields of the entry after a digest has not sent the alerts as they were held. Undefined if
   * the entry needs no correction.
   */
  corrected(
    corrections: readonly Correction[],
    dueAt: Instant,
  ): Pick<LogEntry, 'firing' | 'resolved' | 'data'> | undefined {
    const entry = this.#entry
    // Add an unlisted alert to the entry only if the digest has sent it. If only an earlier message named the alert,
    // that incident may be closed by now.
    const valid = corrections.filter(({ labels, isSent }) => isSent || this.statusOf(labels))
    const byIdentity = new Map(valid.map((each) => [this.#identify(each.labels), each]))
    const listOf = (status: AlertStatus): readonly string[] => {
      const kept = entry[status].filter((identity) => (byIdentity.get(identity)?.status ?? status) === status)
      const added = byIdentity.keys().filter((identity) => byIdentity.get(identity)?.status === status)
      return [...new Set([...kept, ...added])]
    }
    const firing = listOf('firing')
    const resolved = listOf('resolved')
    const { hold = { dueAt, hasIncident: this.has('firing'), sentAt: undefined } } = this
    const isUnsent = (identity: string): boolean => byIdentity.get(identity)?.isSent === false
    const isDropped = hold.sentAt !== undefined && !hold.isDropped && this.has('firing') && entry.firing.every(isUnsent)
    // An alert that the digest has sent as firing no longer counts as resolved while suppressed.
    const sent = valid.filter(({ labels, isSent }) => isSent && firing.includes(this.#identify(labels)))
    const before = this.#subset('tocsinStillFiring')
    const stillFiring = before?.union(new Set(sent.map(({ labels }) => labels.fingerprint)))
    const isSame = `${firing} ${resolved}` === `${entry.firing} ${entry.resolved}` && stillFiring?.size === before?.size
    if (!isDropped && isSame) return undefined
    // The corrected entry always gets a hold, because the hold makes `DeliveryStatuses` look for the alerts in the
    // digest.
    const data = withHold(entry.data, isDropped ? { ...hold, isDropped } : hold)
    return { firing, resolved, data: stillFiring ? { ...data, tocsinStillFiring: [...stillFiring].join(' ') } : data }
  }

  /**
   * For a forecast: returns a copy whose firing alerts and hold are what they will be after a digest has dropped these
   * alerts.
   */
  without(dropped: readonly Pick<Correction, 'labels' | 'status'>[]): LastNotification {
    const corrections = dropped.map((each) => ({ ...each, isSent: false }))
    const { firing = this.#entry.firing, data } = this.corrected(corrections, this.at) ?? {}
    return new LastNotification({ ...this.#entry, firing, ...(this.hold && data && { data }) })
  }

  get #listed() {
    this.#lists ??= { firing: new Set(this.#entry.firing), resolved: new Set(this.#entry.resolved) }
    return this.#lists
  }

  /**
   * Returns the identity under which the entry lists an alert. An entry from Alertmanager or from gossip uses
   * Alertmanager's hashes, not fingerprints.
   */
  #identify(labels: LabelSet): string {
    const entry = this.#entry
    this.#identityOf ??=
      !isOutboxKey(entry.groupKey) && isImported(entry) ? importedIdentity : identityUnder(entry.groupKey)
    return this.#identityOf(labels)
  }

  /** If this entry has come from another instance: the entry that it has replaced, reduced to its firing alerts. */
  get #replaced(): LastNotification | undefined {
    const { groupKey, at, replacedFiring: firing } = this.#entry
    this.#replacedFiring ??= firing && new LastNotification({ groupKey, at, firing, resolved: [] })
    return this.#replacedFiring
  }

  #subset(name: Subset): ReadonlySet<string> | undefined {
    const text = this.#entry.data?.[name]
    if (typeof text === 'string') this.#subsets[name] ??= new Set(text === '' ? [] : text.split(' '))
    return this.#subsets[name]
  }
}

/**
 * The fields of `data` that list some of the entry's alerts, by fingerprint: `tocsinIncluded` those that the message
 * really contained, `tocsinEnds` its resolutions, and `tocsinStillFiring` those that have not resolved while
 * suppressed. An absent field stands for all.
 */
type Subset = 'tocsinIncluded' | 'tocsinEnds' | 'tocsinStillFiring'

/** Returns the lists `firing` and `resolved` for a new entry with this group key. */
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

/**
 * Returns the data of an entry whose mail was refused for some recipients. The text is cut, because the entry is
 * gossiped.
 */
export function withRefusal(data: DeliveryData | undefined, refusal: string): DeliveryData {
  return { ...data, tocsinRefusal: refusal.slice(0, 300) }
}

/** Returns an entry that lists only some of its firing alerts. One with Alertmanager's hashes stays as it is. */
export function withOnlyFiring(entry: LogEntry, isKept: (fingerprint: string) => boolean): LogEntry {
  return isImported(entry) ? entry : { ...entry, firing: entry.firing.filter(isKept) }
}

/** Returns the data of an entry whose sender has had no room for some alerts of these names. */
export function withIncomplete(data: DeliveryData | undefined, names: ReadonlySet<string>): DeliveryData {
  return { ...data, tocsinIncomplete: Array.from(names, shortName).join('\n') }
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
 * Returns the identity of an alert in the entry of a notice or a digest. Such an alert may not be in the alert store,
 * so its identity must be valid for other instances without translation. The summary of a digest is identified only by
 * its alert name, because its other labels change with the alerts that it lists.
 */
function identityInNotice(labels: LabelSet): string {
  return portableIdentity(labels.get(alertNameLabel) === digestName ? labels.only([alertNameLabel]) : labels)
}
