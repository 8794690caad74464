// Folds the entries of the history into the events of a timeline. For example, 34 entries `alert firing` become the
// event "HighErrorRate began on 34 services".

import { fallbackFor, pathOfKey } from '../../../model/delivery-path.ts'
import { digestName, noticeLabel } from '../../../model/notice.ts'
import { type Duration, hour, type Instant, minute } from '../../../model/time/instant.ts'
import type { CountedAlert } from '../alert-reader.ts'
import type { HistoryKind, RecordedDetails } from '../history-entry.ts'

/** An entry joins an event about alerts or deliveries if it follows within this time. */
const maxGap: Duration = 10 * minute

/** The same for what people do. Two acknowledgements that are further apart are two decisions. */
const maxGapOfActions: Duration = minute

/** An alert that keeps flapping gets a new event after this time. */
const maxLength: Duration = hour

/** Each entry of these kinds is an event of its own. */
const singleKinds: readonly HistoryKind[] = [
  'silence created',
  'silence changed',
  'silence expired',
  'schedule created',
  'schedule changed',
  'schedule deleted',
  'schedule skipped',
  'schedule restored',
  'override created',
  'override removed',
  'shift began',
  'rota edited',
  'dead letter resent',
  'dead letter discarded',
  'receiver tested',
  'alerts refused',
  'config loaded',
  'config refused',
  'server started',
  'server stopped',
  'history incomplete',
]

export const alertChanges: readonly HistoryKind[] = ['alert firing', 'alert resolved', 'alert expired']
export const failureKinds: readonly HistoryKind[] = ['attempt failed', 'notification failed']

/** The kinds of the entries that `TimelineEvents.add` takes. */
export const timelineKinds: readonly HistoryKind[] = [
  ...alertChanges,
  'alert acknowledged',
  'acknowledgement ended',
  'escalation requested',
  'notification sent',
  ...failureKinds,
  ...singleKinds,
]

/** A text that an entry does not have is ''. */
export interface TimelineEntry {
  readonly at: Instant
  readonly until: Instant
  readonly times: number
  readonly kind: HistoryKind
  readonly groupKey: string
  readonly receiver: string
  readonly integration: string
  /** Those that the filter accepts. */
  readonly alerts: readonly CountedAlert[]
  /** Whether the entry has alerts, but the filter accepts none of them. */
  readonly isFilteredOut: boolean
  readonly details: RecordedDetails
}

export interface TimelineEvent extends Pick<TimelineEntry, 'at' | 'kind' | 'receiver' | 'integration' | 'details'> {
  /** The time of its last entry. */
  until: Instant
  /** The time of the last entry that had something new. Reminders and resolutions have not. */
  grownAt: Instant
  times: number
  readonly alerts: Set<CountedAlert>
  /** Of notifications: the alerts of the first one. */
  readonly first: readonly CountedAlert[]
  /** Of notifications: how many of them had no firing alert. */
  resolutions: number
  lastFiringAt?: Instant
  /** Of failures: the first success after the last of them. */
  recoveredAt?: Instant | undefined
}

/** The event that has last given a receiver an alert as firing, and when. */
type Receipts = Map<CountedAlert, { readonly event: TimelineEvent; readonly at: Instant }>

export class TimelineEvents {
  /** Roughly in the order of time. */
  readonly all: TimelineEvent[] = []
  /** The alerts that have begun within the period and have not ended, with their starts. */
  readonly firing = new Map<CountedAlert, Instant>()
  /** The latest event with each key. */
  readonly #latest = new Map<string, TimelineEvent>()
  /** By the keys of notifications. */
  readonly #receipts = new Map<string, Receipts>()
  readonly #from: Instant

  constructor(from: Instant) {
    this.#from = from
  }

  /** Call this with the entries in the order of time. */
  add(entry: TimelineEntry): void {
    const { kind } = entry
    if (kind === 'notification sent') this.#noteSuccess(entry)
    if (entry.isFilteredOut) return
    switch (kind) {
      case 'alert firing':
      case 'alert resolved':
      case 'alert expired':
        this.#addChange(entry)
        break
      case 'notification sent':
        this.#addNotification(entry)
        break
      case 'attempt failed':
      case 'notification failed':
        this.#addFailure(entry)
        break
      case 'alert acknowledged':
      case 'acknowledgement ended':
      case 'escalation requested':
        this.#addAnswer(entry)
        break
      default:
        if (!isRoutine(entry)) grow(this.#begin(kind, entry), entry)
    }
  }

  #addChange(entry: TimelineEntry): void {
    const { at, kind, alerts, details } = entry
    const [alert] = alerts
    // Prometheus resends a resolved alert for 15 minutes, also to a server that has forgotten it.
    if (alert === undefined || (details.hasArrivedEnded && !this.firing.has(alert))) return
    if (kind === 'alert firing') this.firing.set(alert, at)
    else this.firing.delete(alert)
    const key = `${kind}\n${alert.name}`
    grow(this.#recent(key, at, maxGap) ?? this.#begin(key, { ...entry, details: {} }), entry)
  }

  #addNotification(entry: TimelineEntry): void {
    const { at, receiver, details } = entry
    const path = pathOfKey(entry.groupKey)
    const alerts = path.kind === 'group' ? entry.alerts : entry.alerts.filter((alert) => !isOwnMessage(alert))
    if (path.kind === 'notice' || alerts.length === 0) return
    const ended = new Set(details.ended)
    const firing =
      details.reason === 'all alerts resolved' ? [] : alerts.filter(({ fingerprint }) => !ended.has(fingerprint))
    const failed = fallbackFor(path)
    const role = {
      ...(path.step && { escalatedFrom: path.step.from }),
      ...(failed === undefined ? path.rota && { rota: path.rota.name } : { fallbackFor: failed }),
    }
    const key = `sent\n${receiver}\n${path.step?.from}\n${failed}\n${path.rota?.name}`
    const receipts = this.#receipts.getOrInsertComputed(key, () => new Map())
    const isNew = (alert: CountedAlert): boolean => (receipts.get(alert)?.at ?? -1) < (this.firing.get(alert) ?? 0)
    const added = details.reason?.endsWith(' ended') ? firing : firing.filter(isNew)
    // A reminder or a resolution belongs to the event that has announced its alerts, however long ago that was.
    const announcing = added.length > 0 ? undefined : alerts.map((alert) => receipts.get(alert)?.event).find(Boolean)
    const event =
      announcing ??
      this.#recent(key, at, maxGap) ??
      this.#begin(key, {
        ...entry,
        integration: '',
        alerts: added.length > 0 ? added : alerts,
        details: { ...role, ...(details.reason && { reason: details.reason }) },
      })
    const { grownAt } = event
    grow(event, entry, alerts)
    if (announcing) event.grownAt = grownAt
    if (firing.length === 0) event.resolutions++
    else event.lastFiringAt = at
    for (const alert of added) receipts.set(alert, { event, at })
  }

  #addFailure(entry: TimelineEntry): void {
    const { error = '', took = 0, isReplaced, isSkipped } = entry.details
    if (isReplaced || isSkipped) return
    const key = failuresOf(entry)
    const last = this.#latest.get(key)
    const isSameOutage = last !== undefined && entry.at - (last.recoveredAt ?? entry.at) <= maxGap
    // An attempt that hangs has its entry only when it is given up.
    const event = isSameOutage
      ? last
      : this.#begin(key, { ...entry, kind: 'attempt failed', at: entry.at - took, details: { error } })
    grow(event, entry, [])
    event.recoveredAt = undefined
  }

  #noteSuccess(entry: TimelineEntry): void {
    const failures = this.#latest.get(failuresOf(entry))
    if (failures !== undefined && failures.until <= entry.at) failures.recoveredAt ??= entry.at
  }

  #addAnswer(entry: TimelineEntry): void {
    const { kind, receiver, alerts, details } = entry
    const { createdBy, author, comment, endsAt, acknowledgedAt } = details
    if (kind === 'acknowledgement ended' && author === undefined) return
    const at = acknowledgedAt === undefined ? entry.at : Date.parse(acknowledgedAt)
    if (at < this.#from) return
    const minutes = endsAt && Math.round((Date.parse(endsAt) - at) / minute)
    const key = JSON.stringify([kind, receiver, createdBy, author, comment, minutes])
    const recent = this.#recent(key, at, maxGapOfActions)
    // An acknowledgement of a group also covers the alerts that join it later, without a further action.
    const isRepeated = acknowledgedAt === undefined && alerts.some((alert) => recent?.alerts.has(alert))
    const event = recent === undefined || isRepeated ? this.#begin(key, { ...entry, at }) : recent
    grow(event, { ...entry, at })
  }

  /** Returns the event that an entry with this key can still join. */
  #recent(key: string, at: Instant, gap: Duration): TimelineEvent | undefined {
    const event = this.#latest.get(key)
    return event && at - event.grownAt <= gap && at - event.at < maxLength ? event : undefined
  }

  #begin(key: string, { at, kind, receiver, integration, details, alerts: first }: TimelineEntry): TimelineEvent {
    const counts = { until: at, grownAt: at, times: 0, alerts: new Set<CountedAlert>(), resolutions: 0 }
    const event = { at, kind, receiver, integration, details, first, ...counts }
    this.#latest.set(key, event)
    this.all.push(event)
    return event
  }
}

function grow(event: TimelineEvent, entry: TimelineEntry, alerts = entry.alerts): void {
  const { at, until, times } = entry
  event.grownAt = Math.max(event.grownAt, at)
  event.until = Math.max(event.until, until)
  event.times += times
  for (const alert of alerts) event.alerts.add(alert)
}

function failuresOf({ receiver, integration }: TimelineEntry): string {
  return `failures\n${receiver}\n${integration}`
}

/** A digest also has its own summary, and the notices that were held. */
function isOwnMessage({ name, labels }: CountedAlert): boolean {
  return name === digestName || labels().has(noticeLabel)
}

/** Whether an entry only follows from another one, or from the clock. */
function isRoutine({ kind, details: { changedFiles = [], schedule, author } }: TimelineEntry): boolean {
  if (kind === 'config loaded') return changedFiles.length === 0
  return kind.startsWith('silence') && schedule !== undefined && author === undefined
}
