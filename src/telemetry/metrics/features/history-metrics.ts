// Metrics about the history. Alertmanager has no equivalent.

import type { Metric } from '../exposition.ts'
import { gauge, readCounter } from '../instruments.ts'

/** The numbers that HistoryRecorder counts. */
export interface HistorySource {
  readonly recorded: ReadonlyMap<string, number>
  readonly dropped: number
  readonly size: number
}

/** @param source undefined when the history is off; there are no metrics then */
export function historyMetrics(source: (() => HistorySource) | undefined): readonly Metric[] {
  if (source === undefined) return []
  return [
    readCounter({
      name: 'tocsin_history_events_total',
      help: 'Entries of the history since the start, by kind.',
      read: () => [...source().recorded].map(([kind, value]) => ({ labels: { kind }, value })),
    }),
    readCounter({
      name: 'tocsin_history_dropped_total',
      help: 'Entries of the history that were dropped, because they could not be written fast enough.',
      read: () => source().dropped,
    }),
    gauge({
      name: 'tocsin_history_size_bytes',
      help: 'Size of the history on disk.',
      read: () => source().size,
    }),
  ]
}
