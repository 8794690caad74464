// Reads what the history has about the last time that an alert fired, up to a certain time.

import type { Alert } from '../../model/alert.ts'
import { slowAfter } from '../../model/longest-waits.ts'
import type { Instant } from '../../model/time/instant.ts'
import {
  type HistoryKind,
  type HistoryPage,
  type HistoryQuery,
  noIntegrations,
  type StoredEntry,
} from '../history/history-entry.ts'
import { findGaps, type Gap } from '../history/history-gaps.ts'
import type { HistoryReader } from '../history/searchable-history.ts'

/** One time that an alert fired. */
export interface Episode {
  /** The explained time. */
  readonly at: Instant
  readonly state: 'firing' | 'ended' | 'absent' | 'unknown'
  /** When it was received. Undefined if the history does not have that. */
  readonly start: Instant | undefined
  /** When it resolved or expired. */
  readonly end: Instant | undefined
  /** Whether the server never knew it as firing. */
  readonly hasArrivedEnded: boolean
  /** What flushes and attempts did with it. An attempt that ended just after `at` may have been under way then. */
  readonly decisions: readonly StoredEntry[]
  readonly gaps: readonly Gap[]
  /** Every notification with the alert before this time has an entry. */
  readonly completeUntil: Instant
  /** Whether a kill has followed so soon that an attempt may have been under way without an entry. */
  readonly mayLackAttempts: boolean
  /**
   * Whether the history has the end of the alert, or nothing of it. Otherwise, it was still firing at its last entry.
   */
  readonly isOver: boolean
}

/**
 * Each list is searched on its own, so that the many entries about an integration that keeps failing do not hide the
 * others.
 */
const decisionKinds: readonly (readonly HistoryKind[])[] = [
  ['notification sent', 'alerts left out', 'notification held'],
  ['alerts suppressed', 'notification unnecessary', 'end not sent'],
  ['attempt unanswered', 'attempt failed', 'notification failed'],
]

/** How many entries each search reads, and how many of the decisions of an episode are read at most. */
const limit = 100
const maxDecisions = 5000

interface Question {
  readonly fingerprint: string
  readonly at: Instant
  /** The alert in the store. The history records an expiry only later. */
  readonly stored: Alert | undefined
}

export async function readEpisode(history: HistoryReader, question: Question): Promise<Episode> {
  const { fingerprint, at } = question
  const { start, end, hasArrivedEnded, isOver } = await readPeriod(history, question)
  const from = hasArrivedEnded ? end : start
  const query = { fingerprint, ...(from !== undefined && { from }), to: at + slowAfter, limit: 1000 }
  const pages = await Promise.all(decisionKinds.map((kinds) => readAll(history, { ...query, kinds })))
  const decisions = pages.flatMap(({ entries }) => entries).filter(isDecision)
  const near = await findGaps(history, { from: from ?? at, to: at + slowAfter, explained: at, entries: decisions })
  const gaps = near.filter((gap) => (gap.from ?? at) <= at)
  const hasFired = start !== undefined || decisions.some((entry) => entry.at <= at && entry.isEnd !== true)
  return {
    at,
    start,
    end,
    hasArrivedEnded,
    decisions,
    gaps,
    isOver,
    state: end !== undefined ? 'ended' : hasFired ? 'firing' : await absentOrUnknown(history, at),
    completeUntil: from === undefined || pages.some(({ next }) => next) ? 0 : Math.min(...gaps.map(startOfUncertainty)),
    mayLackAttempts: near.some(({ cause, to }) => cause === 'killed' && to > at),
  }
}

/** The configuration says which receivers have no integrations, and a step that was not yet due has decided nothing. */
function isDecision({ kind, details }: StoredEntry): boolean {
  return details?.reason !== noIntegrations && !(kind === 'alerts suppressed' && details?.dueAt !== undefined)
}

async function readAll(history: HistoryReader, query: HistoryQuery): Promise<HistoryPage> {
  let page = await history.search(query)
  for (let read = query.limit; page.next !== undefined && read < maxDecisions; read += query.limit) {
    const older = await history.search({ ...query, before: page.next })
    page = { ...older, entries: [...page.entries, ...older.entries] }
  }
  return page
}

/** Entries are written in order, so one from before a kill shows that the earlier ones were written. */
function startOfUncertainty({ cause, from = 0, to, hidesNotifications }: Gap): Instant {
  return hidesNotifications ? (cause === 'killed' ? to : from) : Number.POSITIVE_INFINITY
}

/** The history may not go back to that time. */
async function absentOrUnknown(history: HistoryReader, at: Instant): Promise<'absent' | 'unknown'> {
  const { entries } = await history.search({ to: at, limit: 1 })
  return entries.length > 0 ? 'absent' : 'unknown'
}

async function readPeriod(
  history: HistoryReader,
  { fingerprint, at, stored }: Question,
): Promise<Pick<Episode, 'start' | 'end' | 'hasArrivedEnded' | 'isOver'>> {
  const kinds: readonly HistoryKind[] = ['alert firing', 'alert resolved', 'alert expired']
  const [{ entries }, latest] = await Promise.all([
    history.search({ fingerprint, kinds, to: at, limit }),
    history.search({ fingerprint, kinds, limit: 1 }),
  ])
  const [last] = latest.entries
  const isOver = last?.kind !== 'alert firing' || last.at > at
  const firing = entries.find(({ kind }) => kind === 'alert firing')
  const ends = firing === undefined ? entries : entries.slice(0, entries.indexOf(firing))
  // Prometheus sends a resolved alert again and again, so there may be several ends. The oldest of them counts.
  const first = ends.at(-1)
  const arrived = ends.findLast(
    (entry) => entry.details?.hasArrivedEnded && (entry === first ? !firing : isLater(entry, first)),
  )
  if (arrived !== undefined) return { start: undefined, end: arrived.at, hasArrivedEnded: true, isOver }
  const expiry = !isOver && stored !== undefined && stored.endsAt.at <= at ? stored.endsAt.at : undefined
  return { start: firing?.at, end: first?.at ?? expiry, hasArrivedEnded: false, isOver }
}

/**
 * Whether an alert that has arrived as resolved had fired again after an earlier end. Without a start of its own, it is
 * the same end.
 */
function isLater(
  { details: { startsAt = '', endsAt } = {} }: StoredEntry,
  earlierEnd: StoredEntry | undefined,
): boolean {
  return startsAt !== endsAt && Date.parse(startsAt) > (earlierEnd?.at ?? 0)
}
