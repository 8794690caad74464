// Finds what the next version of a schedule takes over from the occurrences of the previous one: the skips, and the
// edits of single silences. Its silences have other ids, so it would otherwise start afresh.

import type { Caller } from '../../../api/identity/caller.ts'
import { Location } from '../../../formats/go/time/location.ts'
import type { Silence } from '../../../model/silence.ts'
import { type Duration, day, hour, type Instant } from '../../../model/time/instant.ts'
import { formatZonedTime } from '../../../model/time/zoned-time.ts'
import { keepsTime } from '../keeps-time.ts'
import { LinkedSilences } from '../linked-silences.ts'
import { occurrenceStartOf } from '../occurrence.ts'
import { editedSilenceOf, editsOf } from '../occurrence-edits.ts'
import type { Expansion, Recurrence } from '../recurrence/recurrence.ts'
import {
  haveSameMatchers,
  type OccurrenceEdits,
  type Schedule,
  type ScheduleDraft,
  type SparedSilence,
} from '../schedule.ts'
import { nextStarts, type ScheduleDeps, wirePeriod } from './read-schedules.ts'
import { mayChange } from './schedule-admission.ts'

interface Request {
  readonly deps: ScheduleDeps
  readonly rights: Caller | undefined
}

/** The version that is about to be replaced, and who replaces it. */
interface Replaced extends Request {
  readonly previous: Schedule
  readonly linked: LinkedSilences
}

/** What to write together with the next version of a schedule. */
export interface CarryOver {
  /** Further fields of the version. */
  readonly fields: Pick<Schedule, 'spared' | 'edits' | 'isDeleted'>
  /** The version must not be older than this, or it would not end the silences of the previous one. */
  readonly lastUpdate: Instant
  /** Whether to skip or to restore, by the start of the occurrence. */
  readonly skips: ReadonlyMap<Instant, boolean>
  /** The edits that the silences of the version get. */
  readonly edits: readonly OccurrenceEdits[]
  /** The silences that stay as they are, because the caller may not change them. */
  readonly outOfBounds: readonly Silence[]
}

/** Plans a save, which restores `previous` if that is deleted. Writes nothing. */
export async function planSave(
  { deps, rights }: Request,
  {
    previous,
    next,
    expansion,
  }: { readonly previous: Schedule; readonly next: ScheduleDraft; readonly expansion: Expansion },
): Promise<CarryOver> {
  // This takes time, so the silences are read afterwards.
  const moves = await findMoves(deps, [previous.recurrence, next.recurrence])
  const now = deps.clock.now()
  const replaced = { deps, rights, previous, linked: new LinkedSilences(deps.silences, now, previous.id) }
  const { edits, surplus, outOfBounds } = await findEdited(replaced)
  const isUnchanged = unchangedBy(previous, { next, expansion, now })
  const spared = [...outOfBounds, ...surplus.filter((silence) => isUnchanged(occurrenceStartOf(silence)))].map(spare)
  return {
    fields: spared.length === 0 ? {} : { spared },
    lastUpdate: replaced.linked.lastUpdate(previous),
    skips: findSkips(replaced, { next: next.recurrence, moves }),
    edits: [...edits, ...(await editsBeforeDeletion(replaced))].filter(({ occurrence }) => isUnchanged(occurrence)),
    outOfBounds,
  }
}

/**
 * Plans a deletion. Writes nothing. Once the silences have expired, they no longer show what users had done to them,
 * so that is recorded for a request that restores the schedule.
 */
export async function planDeletion({ deps, rights }: Request, previous: Schedule): Promise<CarryOver> {
  const replaced = { deps, rights, previous, linked: new LinkedSilences(deps.silences, deps.clock.now(), previous.id) }
  const { edits, outOfBounds } = await findEdited(replaced)
  return {
    fields: { isDeleted: true, edits, spared: outOfBounds.map(spare) },
    lastUpdate: replaced.linked.lastUpdate(previous),
    skips: findSkips(replaced, { next: previous.recurrence, moves: new Map() }),
    edits: [],
    outOfBounds,
  }
}

function spare(silence: Silence): SparedSilence {
  return { id: silence.id, occurrence: occurrenceStartOf(silence) }
}

/** Leaves out the silences that would have ended by now, that were recreated, or that the caller may not create. */
async function editsBeforeDeletion({ deps, rights, previous, linked }: Replaced): Promise<readonly OccurrenceEdits[]> {
  const restored: OccurrenceEdits[] = []
  for (const edits of previous.edits ?? []) {
    const occurrence = deps.schedules.store.occurrence(previous, edits.occurrence)
    const silence = editedSilenceOf(occurrence, edits)
    const isNeeded = silence.endsAt.at > deps.clock.now() && linked.current(occurrence).length === 0
    if (isNeeded && (await mayChange(silence, { deps, rights }))) restored.push(edits)
  }
  return restored
}

/** What users have done to the pending and active silences of a schedule. */
interface EditedSilences {
  /** At most one for each occurrence. */
  readonly edits: readonly OccurrenceEdits[]
  /** Edited silences of occurrences that have another one in `edits`. */
  readonly surplus: readonly Silence[]
  readonly outOfBounds: readonly Silence[]
}

/** Sorts the edited silences of a schedule by whether the caller may change them. */
async function findEdited({ deps, rights, previous, linked }: Replaced): Promise<EditedSilences> {
  const edits = new Map<Instant, OccurrenceEdits>()
  const surplus: Silence[] = []
  const outOfBounds: Silence[] = []
  for (const start of linked.startsOf(previous)) {
    const occurrence = deps.schedules.store.occurrence(previous, start)
    for (const silence of linked.current(occurrence)) {
      const found = editsOf(silence, occurrence, deps.clock.now())
      if (found === undefined) continue
      if (!(await mayChange(silence, { deps, rights }))) outOfBounds.push(silence)
      else if (edits.has(start)) surplus.push(silence)
      else edits.set(start, found)
    }
  }
  return { edits: [...edits.values()], surplus, outOfBounds }
}

/** Returns the test for whether the next version leaves the time and the matchers of an occurrence as they are. */
function unchangedBy(
  previous: Schedule,
  { next, expansion, now }: { readonly next: ScheduleDraft; readonly expansion: Expansion; readonly now: Instant },
): (start: Instant) => boolean {
  if (!haveSameMatchers(previous, next)) return () => false
  const periods = expansion.starts.map((start) => wirePeriod(start, next.recurrence.duration))
  return (start) => keepsTime(wirePeriod(start, previous.recurrence.duration), periods, now)
}

/** A window that moves from 23:30 to 00:30 is still that of the same night. */
const maxMoveOverMidnight: Duration = 6 * hour

/**
 * Maps the start of each occurrence that is the only one of its day in both recurrences to its new start, if that
 * differs: a near one, or else that of the same day. Today's occurrences count even if they have ended.
 */
async function findMoves(
  deps: ScheduleDeps,
  recurrences: readonly [previous: Recurrence, next: Recurrence],
): Promise<ReadonlyMap<Instant, Instant>> {
  const [previous, next] = recurrences.map(({ cron, rrule, timeZone, start }) => [cron, rrule, timeZone, start].join())
  if (previous === next) return new Map()
  const [before, after] = await Promise.all(recurrences.map((recurrence) => onlyStartsByDay(deps, recurrence)))
  const later = [...(after?.values() ?? [])]
  const moves = new Map<Instant, Instant>()
  for (const from of before?.values() ?? []) {
    const to = later.find((start) => Math.abs(start - from) <= maxMoveOverMidnight)
    if (to !== undefined) moves.set(from, to)
  }
  const taken = new Set(moves.values())
  for (const [date, from] of before ?? []) {
    const to = after?.get(date)
    if (to !== undefined && !moves.has(from) && !taken.has(to)) moves.set(from, to)
  }
  return new Map([...moves].filter(([from, to]) => from !== to))
}

/** Returns the start of each day that has exactly one occurrence, by its date. */
async function onlyStartsByDay(deps: ScheduleDeps, recurrence: Recurrence): Promise<ReadonlyMap<string, Instant>> {
  const expansion = await deps.schedules.expand({ recurrence, now: deps.clock.now() - day })
  const zone = Location.parse(recurrence.timeZone)
  const byDay = Map.groupBy('problem' in expansion ? [] : expansion.starts, (at) =>
    formatZonedTime(at, zone).slice(0, 10),
  )
  return new Map(
    [...byDay].flatMap(([date, starts]) => (starts.length === 1 ? starts.map((at) => [date, at] as const) : [])),
  )
}

/**
 * Returns the skips to write, by their start, so that what was skipped or ended early stays so in the next version.
 * @param moves the result of `findMoves`
 */
function findSkips(
  { deps, previous, linked }: Replaced,
  { next, moves }: { readonly next: Recurrence; readonly moves: ReadonlyMap<Instant, Instant> },
): ReadonlyMap<Instant, boolean> {
  const { store } = deps.schedules
  const isSkipped = (start: Instant): boolean => store.occurrence(previous, start).skip?.isSkipped === true
  const isOff = (start: Instant): boolean => isSkipped(start) || linked.hasEndedEarly(store.occurrence(previous, start))
  const skips = new Map<Instant, boolean>()
  // A deleted silence is found only by its start. An occurrence that a longer duration revives is found only by its
  // silence.
  for (const start of [...nextStarts(deps, previous), ...linked.startsOf(previous)])
    if (isOff(start)) skips.set(start, true)
  // The new start may still have a skip from an earlier version, which a user has since restored at the other time.
  // Someone who ends a running occurrence and then moves the start has postponed the work, and still needs the silence.
  const now = deps.clock.now()
  for (const [from, to] of moves) skips.set(to, from > now ? isOff(from) : isSkipped(from))
  const earliest = now - Math.max(previous.recurrence.duration, next.duration)
  return new Map([...skips].filter(([start, skip]) => start > earliest && skip !== isSkipped(start)))
}
