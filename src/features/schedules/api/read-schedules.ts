// The handlers that list schedules and their occurrences.

import type { Capacity } from '../../../alerting/capacity/capacity.ts'
import type { SilenceStore } from '../../../alerting/silences/silence-store.ts'
import { type ApiResponse, errorResponse, jsonResponse, type Parsed } from '../../../api/response/api-response.ts'
import { bodyOfTexts, jsonArray } from '../../../api/response/json-stream.ts'
import { isoTime } from '../../../api/tocsin/iso-time.ts'
import type { AdmissionDeps } from '../../../api/v2/silences/silence-admission.ts'
import { type Silence, silenceState } from '../../../model/silence.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import { type Duration, day, type Instant, second } from '../../../model/time/instant.ts'
import { withTimeout } from '../../../platform/event-loop/clock.ts'
import { LinkedSilences } from '../linked-silences.ts'
import { occurrenceStartOf } from '../occurrence.ts'
import { editsOf } from '../occurrence-edits.ts'
import type { Expand, Expansion, Recurrence } from '../recurrence/recurrence.ts'
import { findMistake } from '../recurrence/recurrence-limits.ts'
import type { Schedule } from '../schedule.ts'
import type { ScheduleRunner } from '../schedule-runner.ts'
import type { ScheduleStore } from '../schedule-store.ts'
import type { WireOccurrence, WireOccurrences, WirePeriod, WireRecurrence, WireSchedule } from '../schema.ts'
import { parseRecurrence } from './posted-schedule.ts'

/** What the handlers of schedules need. */
export interface ScheduleDeps extends AdmissionDeps {
  readonly silences: Pick<SilenceStore, 'rows' | 'get' | 'hasExisted' | 'validate' | 'add'>
  readonly capacity?: Pick<Capacity, 'refusesToEnter'> | undefined
  readonly schedules: {
    readonly store: ScheduleStore
    readonly runner: ScheduleRunner
    /** Expands the rules of requests. They have their own thread, so that they cannot delay the saved schedules. */
    readonly expand: Expand
  }
}

/** The dependencies, with indexes of their state at one moment. */
export interface ScheduleView extends ScheduleDeps {
  readonly linked: LinkedSilences
  readonly skippedStarts: ReadonlyMap<string, readonly Instant[]>
}

const previewLength = 10
const maxListed = 2000

export const badPeriod = 'from and to must be times such as 2026-01-31T12:00:00Z, in this order'

/** The response for an id that no schedule has. */
export const unknownSchedule = errorResponse(404, 'schedule not found')

/** GET /schedules. */
export async function listSchedules(deps: ScheduleDeps): Promise<ApiResponse> {
  const schedules = await expandedSchedules(deps)
  const view = viewOf(deps)
  const texts = jsonArray(schedules, (schedule) => JSON.stringify(wireSchedule(view, schedule)))
  return { status: 200, body: await bodyOfTexts(texts, deps.scheduler.startJob()) }
}

/** GET /schedule/{id}. */
export async function getSchedule(deps: ScheduleDeps, id: string): Promise<ApiResponse> {
  const schedule = await expandedSchedule(deps, id)
  return schedule === undefined ? unknownSchedule : scheduleResponse(deps, schedule)
}

/**
 * Describes a version of a schedule.
 * @param outOfBounds the silences that the request has left alone
 */
export function scheduleResponse(
  deps: ScheduleDeps,
  schedule: Schedule,
  outOfBounds: readonly Silence[] = [],
): ApiResponse {
  const view = viewOf(deps, schedule.id)
  const leftAlone = outOfBounds.map(
    (silence): WireOccurrence => ({
      ...wireOccurrence(view, schedule, occurrenceStartOf(silence)),
      state: silenceState(silence, deps.clock.now()),
      silenceID: silence.id,
    }),
  )
  return jsonResponse({
    ...wireSchedule(view, schedule),
    ...(leftAlone.length > 0 && { leftAlone }),
  } satisfies WireSchedule)
}

/** GET /schedules/preview: the next occurrences of a recurrence that is not saved. */
export async function previewSchedule(deps: ScheduleDeps, fields: Partial<WireRecurrence>): Promise<ApiResponse> {
  const recurrence = parseRecurrence(fields, deps.clock.now())
  if (!recurrence.ok) return recurrence.response
  const expansion = await expandRequested(deps, recurrence.value)
  if (!expansion.ok) return expansion.response
  const starts = expansion.value.starts.slice(0, previewLength)
  return jsonResponse(starts.map((start) => wirePeriod(start, recurrence.value.duration)))
}

/** GET /schedules/occurrences: those of all schedules that overlap a period, and have not ended. */
export async function listOccurrences(
  deps: ScheduleDeps,
  period: { readonly from?: Instant; readonly to?: Instant },
): Promise<ApiResponse> {
  const { from = deps.clock.now(), to = from + 7 * day } = period
  if (from >= to) return errorResponse(400, badPeriod)
  const budget = deps.scheduler.startJob()
  const found: WireOccurrence[] = []
  let isComplete = true
  const lists = (await expandedSchedules(deps)).map((schedule) => ({
    schedule,
    starts: nextStarts(deps, schedule).filter((start) => start < to && start + schedule.recurrence.duration > from),
  }))
  const view = viewOf(deps)
  // Each schedule gets an equal share of what is left, so a frequent one does not hide the others.
  for (const [index, { schedule, starts }] of lists.sort((a, b) => a.starts.length - b.starts.length).entries()) {
    if (budget.countItem()) await budget.yield()
    const share = Math.floor((maxListed - found.length) / (lists.length - index))
    isComplete &&= starts.length <= share && (deps.schedules.runner.expansionOf(schedule)?.completeUntil ?? from) >= to
    found.push(...starts.slice(0, share).map((start) => wireOccurrence(view, schedule, start)))
  }
  found.sort((a, b) => Number(a.startsAt > b.startsAt) - Number(a.startsAt < b.startsAt))
  return jsonResponse({ occurrences: found, isComplete } satisfies WireOccurrences)
}

/** Expands the recurrence of a request, and refuses one that cannot be saved. */
export async function expandRequested(deps: ScheduleDeps, recurrence: Recurrence): Promise<Parsed<Expansion>> {
  const value = await deps.schedules.expand({ recurrence, now: deps.clock.now() })
  if ('problem' in value) return { ok: false, response: errorResponse(400, value.problem) }
  const mistake = findMistake(value, recurrence.duration)
  return mistake === undefined ? { ok: true, value } : { ok: false, response: errorResponse(400, mistake) }
}

/** Returns a schedule when its occurrences are computed, which they are not right after the start or a change. */
export async function expandedSchedule(deps: ScheduleDeps, id: string): Promise<Schedule | undefined> {
  const { store, runner } = deps.schedules
  const schedule = store.get(id)
  if (schedule !== undefined && isWaiting(deps, schedule)) await runner.runFor(id)
  return store.get(id)
}

/** Waits only briefly, because hundreds of rules take long, and the request holds a slot of --web.get-concurrency. */
async function expandedSchedules(deps: ScheduleDeps): Promise<readonly Schedule[]> {
  const { store, runner } = deps.schedules
  if (store.list().some((each) => isWaiting(deps, each))) await withTimeout(2 * second, runner.run(), deps.clock)
  return store.list()
}

function isWaiting({ schedules: { runner } }: ScheduleDeps, schedule: Schedule): boolean {
  return runner.expansionOf(schedule) === undefined && runner.problemOf(schedule) === undefined
}

/** The starts of the known occurrences that have not ended. */
export function nextStarts({ schedules, clock }: ScheduleDeps, schedule: Schedule): readonly Instant[] {
  const earliest = clock.now() - schedule.recurrence.duration
  return schedules.runner.expansionOf(schedule)?.starts.filter((start) => start > earliest) ?? []
}

/**
 * Returns the occurrences whose silences a user has extended or moved, by their planned start. They have the times of
 * these silences, which may last beyond the planned end.
 */
export function movedOccurrences(view: ScheduleView, schedule: Schedule): ReadonlyMap<Instant, WireOccurrence> {
  const moved = new Map<Instant, WireOccurrence>()
  for (const start of view.linked.startsOf(schedule)) {
    const occurrence = view.schedules.store.occurrence(schedule, start)
    const [silence] = view.linked.current(occurrence)
    const edits = silence && editsOf(silence, occurrence, view.clock.now())
    if (silence === undefined || (edits?.startsAt ?? edits?.endsAt) === undefined) continue
    moved.set(start, {
      ...wireOccurrence(view, schedule, start),
      startsAt: isoTime(silence.startsAt.at),
      endsAt: isoTime(silence.endsAt.at),
      planned: wirePeriod(start, schedule.recurrence.duration),
    })
  }
  return moved
}

/**
 * Reads all silences and skips, so a request calls it once and not for each schedule.
 * @param only the id of a schedule, if the view is used for no other
 */
export function viewOf(deps: ScheduleDeps, only?: string): ScheduleView {
  const linked = new LinkedSilences(deps.silences, deps.clock.now(), only)
  return { ...deps, linked, skippedStarts: deps.schedules.store.skippedStarts() }
}

/** Describes an occurrence, with the state of its silence. */
export function wireOccurrence(view: ScheduleView, schedule: Schedule, start: Instant): WireOccurrence {
  const occurrence = view.schedules.store.occurrence(schedule, start)
  const fields = { scheduleID: schedule.id, ...wirePeriod(start, schedule.recurrence.duration) }
  const [current] = view.linked.current(occurrence)
  if (current === undefined && occurrence.skip?.isSkipped) return { ...fields, state: 'skipped' }
  const id = current?.id ?? view.linked.firstId(occurrence)
  if (id === undefined) return { ...fields, state: 'planned' }
  const silence = view.silences.get(id)
  if (silence === undefined) return { ...fields, state: 'expired' }
  return { ...fields, state: silenceState(silence, view.clock.now()), silenceID: id }
}

/** Describes the time of an occurrence. */
export function wirePeriod(start: Instant, duration: Duration): WirePeriod {
  return { startsAt: isoTime(start), endsAt: isoTime(start + duration) }
}

function wireSchedule(view: ScheduleView, schedule: Schedule): WireSchedule {
  const { id, name, matchers, recurrence, createdBy, comment, annotations, updatedAt } = schedule
  const { linked, schedules, clock } = view
  const problem =
    !schedule.isDeleted && isWaiting(view, schedule)
      ? 'its occurrences are still being computed'
      : schedules.runner.problemOf(schedule)
  const describe = (start: Instant): WireOccurrence => wireOccurrence(view, schedule, start)
  const starts = nextStarts(view, schedule)
  const withSkip = new Set(view.skippedStarts.get(id))
  const skipped = starts
    .filter((start, index) => index < previewLength || withSkip.has(start))
    .map(describe)
    .filter(({ state }) => state === 'skipped' || state === 'expired')
  const edited = linked
    .startsOf(schedule)
    .map((start) => schedules.store.occurrence(schedule, start))
    .filter((occurrence) => linked.current(occurrence).some((silence) => editsOf(silence, occurrence, clock.now())))
    .map(({ startsAt }) => describe(startsAt))
  const moved = movedOccurrences(view, schedule)
  const asPlanned = starts.filter((start) => !moved.has(start)).slice(0, previewLength)
  return {
    id,
    ...(name !== undefined && { name }),
    matchers: matchers.map(({ type, ...rest }) => ({ ...rest, isRegex: type.endsWith('~'), isEqual: type[0] === '=' })),
    ...recurrence,
    duration: formatDuration(recurrence.duration),
    createdBy,
    comment,
    annotations,
    updatedAt: isoTime(updatedAt),
    next: [...moved.values(), ...asPlanned.map(describe)]
      .sort((one, other) => Date.parse(one.startsAt) - Date.parse(other.startsAt))
      .slice(0, previewLength),
    ...(skipped.length > 0 && { skipped }),
    ...(edited.length > 0 && { edited }),
    ...(problem !== undefined && { problem }),
  }
}
