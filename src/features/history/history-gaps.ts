// Finds the times of which the history knows nothing. Outside of them, what has no entry did not happen.

import type { Instant } from '../../model/time/instant.ts'
import { coverageKinds, type StoredEntry } from './history-entry.ts'
import { historyKinds } from './schema.ts'
import type { HistoryReader } from './searchable-history.ts'

export interface Gap {
  readonly cause: 'dropped' | 'stopped' | 'killed'
  /** Undefined for a kill whose time was not looked for. */
  readonly from: Instant | undefined
  readonly to: Instant
  /**
   * Whether something may have been sent without an entry: just before a kill, or by another instance of the cluster.
   */
  readonly hidesNotifications: boolean
}

/** How many starts and stops are read. */
const limit = 1000

/** An expiry is recorded later than it happens, perhaps by another process. */
const signsOfLife = historyKinds.filter((kind) => kind !== 'alert expired' && !coverageKinds.includes(kind))

interface GapQuery {
  readonly from: Instant
  readonly to: Instant
  /** For a start after this time, it matters when the process before it has died. */
  readonly explained: Instant
  /** Those of the alert. Their repetitions are signs of life, too. */
  readonly entries: readonly StoredEntry[]
}

/** Returns the gaps that end after `from` and begin up to `to`, oldest first. */
export async function findGaps(
  history: Pick<HistoryReader, 'search'>,
  { from, to, explained, entries }: GapQuery,
): Promise<readonly Gap[]> {
  const page = await history.search({ kinds: coverageKinds, limit })
  const marks = page.entries.toReversed()
  const gaps: Gap[] = []
  if (page.next !== undefined)
    gaps.push({ cause: 'dropped', from: undefined, to: page.next.at, hidesNotifications: true })
  let previous: StoredEntry | undefined
  for (const mark of marks) {
    const { kind, at, details: { startsAt = '', isClustered = false } = {} } = mark
    if (kind === 'history incomplete') {
      gaps.push({ cause: 'dropped', from: Date.parse(startsAt), to: at, hidesNotifications: true })
      continue
    }
    if (kind === 'server started' && previous?.kind === 'server stopped')
      gaps.push({ cause: 'stopped', from: previous.at, to: at, hidesNotifications: isClustered })
    else if (kind === 'server started' && previous !== undefined && previous.at <= to) {
      const diedAfter =
        at > explained ? await lastSignOfLife(history, { from: previous.at, to: at, entries }) : undefined
      gaps.push({ cause: 'killed', from: diedAfter, to: at, hidesNotifications: true })
    }
    previous = mark
  }
  return gaps.filter((gap) => gap.to > from && (gap.from ?? to) <= to)
}

/** Entries are written in order, so the history is complete up to its last one. */
async function lastSignOfLife(
  history: Pick<HistoryReader, 'search'>,
  { from, to, entries }: Omit<GapQuery, 'explained'>,
): Promise<Instant> {
  const page = await history.search({ kinds: signsOfLife, to: to - 1, limit: 1 })
  const times = [...page.entries, ...entries].flatMap(({ kind, until }) => (signsOfLife.includes(kind) ? until : []))
  return Math.max(from, ...times.filter((time) => time < to))
}
