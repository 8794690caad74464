// An entry that waits in the queue. A storm adds tens of thousands of them in a second, and the garbage collector copies each one twice. So an
// entry about receiving an alert only refers to the alert, and gets its fields when it is written.

import type { Alert } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { EntryFields, HistoryAlert, HistoryEntry, HistoryKind, TextPairs } from '../history-entry.ts'

/** The fields of an entry, or the alert if the entry is about receiving it. */
export type EntryContent = EntryFields | Alert

export interface PendingEntry {
  readonly at: Instant
  readonly kind: HistoryKind
  readonly content: EntryContent
  /** The size of its payload in the PayloadQueue, in bytes. 0 if it has none. */
  readonly payloadSize: number
}

/** Returns the entry as the store writes it. */
export function toHistoryEntry({ at, kind, content, payloadSize }: PendingEntry, id: number): HistoryEntry {
  if (!('labels' in content))
    return payloadSize === 0 ? { id, at, kind, ...content } : { id, at, kind, payloadSize, ...content }
  const { annotations, startsAt, endsAt } = content
  const alerts = [withLabels(content)]
  return kind === 'alert resolved'
    ? { id, at, kind, alerts, details: { startsAt: startsAt.text, endsAt: endsAt.text } }
    : { id, at, kind, alerts, details: { startsAt: startsAt.text }, annotations: textPairsOf(annotations) }
}

/** Identifies an alert in an entry that may be the first one about it. */
export function withLabels({ labels }: Alert): HistoryAlert {
  return { fingerprint: labels.fingerprint, labels: textPairsOf(labels) }
}

/** Returns labels or annotations as plain data, which can be sent to the history's thread. */
export function textPairsOf({ names, values }: LabelSet): TextPairs {
  return { names, values }
}
