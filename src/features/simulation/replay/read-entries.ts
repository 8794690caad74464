// Reads what a replay needs of the history: all entries since its start, and the alerts, silences and acknowledgements
// that existed then.

import { pathOfKey } from '../../../model/delivery-path.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { parseMatcher } from '../../../model/matchers/matcher-parser.ts'
import { digestName } from '../../../model/notice.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { HistoryKind } from '../../history/history-entry.ts'
import type { WireHistoryEntry } from '../../history/schema.ts'
import type { CurrentItem } from '../api/simulation-workers.ts'
import { never, type SimulatedSilence } from '../simulated-server.ts'
import { type HistorySource, UnusableHistoryError } from './history-source.ts'

const acknowledgementKinds: readonly HistoryKind[] = ['alert acknowledged', 'acknowledgement ended']

/** The kinds of the entries about what has happened to the server, as opposed to what the server has done. */
export const inputKinds: readonly HistoryKind[] = [
  ...acknowledgementKinds,
  'alert firing',
  'alert resolved',
  'alert expired',
  'silence created',
  'silence changed',
  'silence expired',
]
const overrideKinds: readonly HistoryKind[] = ['override created', 'override removed']
const otherKinds: readonly HistoryKind[] = [
  'notification sent',
  'attempt failed',
  'notification failed',
  'escalation requested',
  'config loaded',
]

/** An entry in a form that takes little memory. The entries of an alert share one LabelSet. */
export interface ReplayEntry {
  readonly kind: HistoryKind
  /** For a notification, when its attempt began. */
  readonly at: Instant
  readonly alerts: readonly LabelSet[]
  readonly annotations: LabelSet
  readonly startsAt: Instant
  readonly endsAt: Instant
  readonly silence: SimulatedSilence | undefined
  readonly receiver: string
  readonly integration: string
  readonly reason: string | undefined
  readonly hash: number | undefined
}

export interface ReplayEntries {
  /** When the replay starts. Later than requested if the history is shorter. */
  readonly start: Instant
  /**
   * An entry for each alert that was firing at the start, and for each silence and acknowledgement that had not ended.
   */
  readonly initial: readonly ReplayEntry[]
  /** In the order in which they happened. */
  readonly entries: readonly ReplayEntry[]
  /** The periods in which a member of a rota has replaced another. A replay does not repeat that. */
  readonly overrides: readonly Pick<ReplayEntry, 'startsAt' | 'endsAt'>[]
}

/** Rejects with an UnusableHistoryError if the history has nothing up to `to`. */
export async function readEntries(
  history: HistorySource,
  { from, to, onEntry }: { readonly from: Instant; readonly to: Instant; readonly onEntry: () => void },
): Promise<ReplayEntries> {
  const labelSets = new Map<string, LabelSet>()
  const entries: ReplayEntry[] = []
  const changed = new Set<string>()
  let oldest = history.start ?? Number.POSITIVE_INFINITY
  const overrides: WireHistoryEntry[] = []
  for await (const entry of history.entries({ kinds: [...inputKinds, ...otherKinds, ...overrideKinds], from, to })) {
    onEntry()
    if (overrideKinds.includes(entry.kind)) overrides.push(entry)
    // A replay repeats neither overrides, nor what has caused a notice.
    if (overrideKinds.includes(entry.kind) || pathOfKey(entry.groupKey).kind === 'notice') continue
    const compacted = compact(entry, labelSets)
    entries.push(compacted)
    oldest = Math.min(oldest, compacted.at)
    if (inputKinds.includes(entry.kind)) changed.add(subjectOf(entry))
  }
  const initial: ReplayEntry[] = []
  const known = new Set<string>()
  for await (const entry of history.entries({ kinds: [...inputKinds, ...overrideKinds], from: 0, to: from - 1 })) {
    onEntry()
    if (overrideKinds.includes(entry.kind)) {
      overrides.push(entry)
      continue
    }
    oldest = Date.parse(entry.at)
    if (lastsBeyond(entry, from) && !known.has(subjectOf(entry))) initial.push(compact(entry, labelSets))
    known.add(subjectOf(entry))
  }
  if (oldest > to) throw new UnusableHistoryError('the history has no entries in this time range')
  // The entry about the beginning of an alert or a silence may have been deleted, or it was imported from Alertmanager.
  for await (const item of history.current?.() ?? []) {
    const { startsAt: at = '', silence } = item
    if (
      known.has(subjectOf(item)) ||
      changed.has(subjectOf(item)) ||
      (silence === undefined && Date.parse(at) >= oldest)
    )
      continue
    known.add(subjectOf(item))
    initial.push(compact({ ...item, at, kind: silence === undefined ? 'alert firing' : 'silence created' }, labelSets))
  }
  // An expiry is recorded later than it happens, but it takes effect before everything else in its millisecond.
  const rank = ({ kind }: ReplayEntry): number => (kind === 'alert expired' ? 0 : 1)
  entries.reverse().sort((a, b) => a.at - b.at || rank(a) - rank(b))
  return {
    start: Math.max(from, oldest),
    initial: [...initial, ...inferAlerts(entries, known)],
    entries,
    overrides: periodsOf(overrides),
  }
}

/** The newest entry of each override decides. If that is its removal, the override has ended then. */
function periodsOf(newestFirst: readonly WireHistoryEntry[]): ReplayEntries['overrides'] {
  const byOverride = new Map(
    newestFirst.toReversed().map((each) => [[each.receiver, each.replacedBy, each.startsAt, each.endsAt].join(), each]),
  )
  return Array.from(byOverride.values(), (entry) => ({
    startsAt: Date.parse(entry.startsAt ?? entry.at),
    endsAt: Math.min(endOf(entry), entry.kind === 'override removed' ? Date.parse(entry.at) : never),
  }))
}

function lastsBeyond(entry: WireHistoryEntry, time: Instant): boolean {
  if (entry.silence === undefined && entry.kind !== 'alert acknowledged') return entry.kind === 'alert firing'
  return endOf(entry) > time
}

/** An acknowledgement without an end lasts until its alert resolves. */
function endOf({ kind, at, endsAt }: Pick<WireHistoryEntry, 'kind' | 'at' | 'endsAt'>): Instant {
  return kind === 'alert acknowledged' && endsAt === undefined ? never : Date.parse(endsAt ?? at)
}

/**
 * Yields the alerts that were in a notification although the history has no earlier entry about them. They are older
 * than the history.
 */
function* inferAlerts(entries: readonly ReplayEntry[], known: ReadonlySet<string>): Generator<ReplayEntry> {
  const seen = new Set<LabelSet>()
  for (const entry of entries) {
    if (acknowledgementKinds.includes(entry.kind)) continue
    if (entry.alerts.some((labels) => labels.get('alertname') === digestName)) continue
    for (const labels of entry.alerts) {
      if (
        !inputKinds.includes(entry.kind) &&
        !seen.has(labels) &&
        !known.has(labels.fingerprint) &&
        entry.reason !== 'all alerts resolved'
      )
        yield { ...entry, kind: 'alert firing', alerts: [labels], startsAt: 0 }
      seen.add(labels)
    }
  }
}

function subjectOf({ kind, silence, alerts }: CurrentItem & { readonly kind?: HistoryKind }): string {
  const subject = silence ?? alerts[0]?.fingerprint ?? ''
  return kind !== undefined && acknowledgementKinds.includes(kind) ? `acknowledgement of ${subject}` : subject
}

function compact(
  entry: Omit<WireHistoryEntry, 'id' | 'text' | 'alertCount'>,
  labelSets: Map<string, LabelSet>,
): ReplayEntry {
  const { kind, at, took = 0, silence: id, receiver = '', integration = '', reason, hash } = entry
  const startsAt = Date.parse(entry.startsAt ?? at)
  const endsAt = endOf(entry)
  const annotations = entry.annotations === undefined ? LabelSet.empty : LabelSet.fromRecord(entry.annotations)
  const alerts = entry.alerts.map(({ fingerprint, labels }) => {
    const shared = labelSets.get(fingerprint) ?? LabelSet.fromRecord(labels)
    if (shared.size > 0) labelSets.set(fingerprint, shared)
    return shared
  })
  return {
    kind,
    at: Date.parse(at) - took,
    // The history lacks the labels of an alert that it has never seen arrive.
    alerts: alerts.filter(({ size }) => size > 0),
    annotations,
    startsAt,
    endsAt,
    silence:
      id === undefined
        ? undefined
        : { id, matchers: matchersOf(entry), annotations, startsAt, endsAt, createdBy: '', comment: '' },
    receiver,
    integration,
    reason,
    hash,
  }
}

function matchersOf({ silence, matchers = [] }: CurrentItem): SimulatedSilence['matchers'] {
  try {
    return matchers.map((text) => parseMatcher(text, 'utf8-strict-mode'))
  } catch (error) {
    throw new UnusableHistoryError(`the silence ${silence} has an invalid matcher: ${(error as Error).message}`)
  }
}
