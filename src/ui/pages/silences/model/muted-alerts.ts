// Combines the entries of the history about a silence into one line for each alert.

import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import type { Labels } from '../../../filter/labels.ts'

export interface MutedAlert {
  readonly fingerprint: string
  readonly labels: Labels
  /** The receivers that were not notified. */
  readonly receivers: readonly string[]
  /** The first and the last flush at which the alert was silenced. */
  readonly from: string
  readonly to: string
}

/** @param entries newest first */
export function mutedAlerts(entries: readonly WireHistoryEntry[]): readonly MutedAlert[] {
  const found = new Map<string, MutedAlert>()
  for (const { alerts, receiver = '', at, until = at } of entries) {
    for (const { fingerprint, labels } of alerts) {
      const known = found.get(fingerprint)
      const receivers = [...new Set([...(known?.receivers ?? []), receiver])]
      const to = known === undefined || known.to < until ? until : known.to
      const from = known === undefined || known.from > at ? at : known.from
      found.set(fingerprint, { fingerprint, labels, receivers, from, to })
    }
  }
  return [...found.values()]
}
