// The handlers that change schedules. They respond when the change is on disk, and the silences have followed it.

import { isDeepStrictEqual } from 'node:util'
import { recordCost } from '../../../alerting/capacity/costs.ts'
import { attributed, type SilenceInput } from '../../../alerting/silences/silence-rules.ts'
import type { Caller } from '../../../api/identity/caller.ts'
import { type ApiResponse, errorResponse, jsonResponse, type Parsed } from '../../../api/response/api-response.ts'
import { statusOfFailedWrite } from '../../../api/response/record-responses.ts'
import { attributeTo } from '../../../api/v2/silences/silence-admission.ts'
import { refusalResponse } from '../../../api/v2/silences/silence-handlers.ts'
import { Location } from '../../../formats/go/time/location.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { silenceAnnotations } from '../../../model/silence-annotations.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { timestampOf } from '../../../model/time/timestamp.ts'
import { parseZonedTime } from '../../../model/time/zoned-time.ts'
import { outdatedStatus, versionHeader } from '../../../model/version-header.ts'
import type { RecordWrite } from '../../../platform/records/record-collection.ts'
import { editedSilenceOf } from '../occurrence-edits.ts'
import { haveSameMatchers, type Schedule, type ScheduleDraft } from '../schedule.ts'
import type { WirePostableSchedule, WireSkip } from '../schema.ts'
import { planDeletion, planSave } from './carry-over.ts'
import { parseSchedule } from './posted-schedule.ts'
import {
  expandedSchedule,
  expandRequested,
  getSchedule,
  movedOccurrences,
  nextStarts,
  type ScheduleDeps,
  scheduleResponse,
  unknownSchedule,
  viewOf,
  wireOccurrence,
} from './read-schedules.ts'
import { admitChange, admitSchedule, mayChange } from './schedule-admission.ts'

const maxSchedules = 1000

const outdated = jsonResponse(
  'the schedule has changed since the version that this request is based on: read it again',
  outdatedStatus,
)

const badVersion = errorResponse(400, `the header ${versionHeader} must be a time: the updatedAt of the schedule`)

/** What the handlers need, and who has sent the request. */
export interface ChangeContext {
  readonly deps: ScheduleDeps
  readonly rights: Caller | undefined
  /** The result of `readVersionHeader`. Without it, a request overwrites any version. */
  readonly basedOn?: Instant | undefined
  /** The result of `readAuthorHeader`. */
  readonly ownName?: string | undefined
}

/** POST /schedules: creates a schedule, or replaces the one with the given id or name. */
export async function postSchedule(context: ChangeContext, body: WirePostableSchedule): Promise<ApiResponse> {
  const { deps, rights, basedOn } = context
  const { store } = deps.schedules
  if (Number.isNaN(basedOn)) return badVersion
  const findId = (): string => (body.id ? store.idOf(body.id) : (body.name && store.findByName(body.name)?.id) || '')
  const id = findId()
  const posted = parseSchedule(body, deps.clock.now(), store.getEvenIfDeleted(id))
  if (!posted.ok) return posted.response
  await expandedSchedule(deps, id)
  const found = id === '' ? undefined : await findChangeable(context, id)
  if (found?.ok === false)
    return body.id || found.response.status !== 403
      ? found.response
      : errorResponse(403, `a schedule outside your bounds has the name ${body.name}: choose another name`)
  const previous = found?.value
  const draft = await validateDraft(context, posted.value, previous)
  if (!draft.ok) return draft.response
  const isUnchanged = previous !== undefined && hasSilencesOf(previous, draft.value)
  if (previous !== undefined && isNewer(previous, basedOn)) return isUnchanged ? getSchedule(deps, id) : outdated
  const next = { ...draft.value, savedBy: rights?.identity }
  // The checks take time, and are made for the version of their beginning.
  const findConflict = (): Promise<ApiResponse> | ApiResponse | undefined => {
    if (findId() !== id || store.getEvenIfDeleted(id) !== previous)
      return basedOn === undefined && body.id && !isUnchanged
        ? jsonResponse('someone else has just changed the schedule: try again', 409)
        : postSchedule(context, body)
    const namesake = next.name && store.findByName(next.name)
    return namesake && namesake.id !== id ? errorResponse(409, `another schedule has the name ${next.name}`) : undefined
  }
  if (isUnchanged) return renew(context, { ...previous, ...next, matchers: previous.matchers }, findConflict)
  const expansion = await expandRequested(deps, draft.value.recurrence)
  if (!expansion.ok) return expansion.response
  const admitted = await admitSchedule(store.nextVersion(next, previous), { ...context, expansion: expansion.value })
  if ('code' in admitted) return refusalResponse(admitted)
  const carried = previous && (await planSave(context, { previous, next, expansion: expansion.value }))
  const conflict = findConflict()
  if (conflict !== undefined) return conflict
  if (store.get(id) === undefined && store.list().length >= maxSchedules)
    return errorResponse(400, `there are ${maxSchedules} schedules already: delete some`)
  // A deleted schedule is kept for Undo, so their number limits no memory.
  const sizeOf = (value: unknown): number => (value ? recordCost({ key: id, json: JSON.stringify(value) }) : 0)
  const noRoom = deps.capacity?.refusesToEnter(sizeOf(next) - sizeOf(previous))
  if (noRoom !== undefined) return errorResponse(400, noRoom)
  const schedule = store.nextVersion({ ...next, ...carried?.fields }, previous, carried?.lastUpdate)
  // Skips and edited silences come first, so that neither the runner nor a restart finds the version without them.
  const writes = previous && carried ? writeSkips(deps, previous, carried.skips) : []
  const added = (carried?.edits ?? []).map((edits) =>
    deps.silences.add(editedSilenceOf(store.occurrence(schedule, edits.occurrence), edits), admitted),
  )
  const write = store.set(schedule)
  deps.schedules.runner.keepExpansion(schedule.id, expansion.value)
  const [failure] = await Promise.all([apply(deps, schedule.id, [...writes, write]), ...added])
  return (
    failure ?? scheduleResponse(deps, (await expandedSchedule(deps, schedule.id)) ?? schedule, carried?.outOfBounds)
  )
}

/**
 * DELETE /schedule/{id}: deletes the schedule, and expires its silences. It responds with the deleted version, on which
 * a request that restores the schedule has to be based.
 */
export async function deleteSchedule(context: ChangeContext, id: string): Promise<ApiResponse> {
  const { deps, rights, basedOn } = context
  const { store } = deps.schedules
  if (Number.isNaN(basedOn)) return badVersion
  await expandedSchedule(deps, id)
  const found = await findChangeable(context, id)
  if (!found.ok) return found.response
  const previous = found.value
  if (previous.isDeleted) return scheduleResponse(deps, previous)
  if (isNewer(previous, basedOn)) return outdated
  const { fields, lastUpdate, skips, outOfBounds } = await planDeletion(context, previous)
  if (store.get(id) !== previous) return deleteSchedule(context, id)
  const deleted = store.nextVersion({ ...previous, ...fields, savedBy: rights?.identity }, previous, lastUpdate)
  const writes = [...writeSkips(deps, previous, skips), store.set(deleted)]
  return (await apply(deps, id, writes)) ?? scheduleResponse(deps, deleted, outOfBounds)
}

/** POST /schedules/skip: skips one occurrence, or restores it. */
export async function postSkip(context: ChangeContext, body: WireSkip): Promise<ApiResponse> {
  const { deps, rights } = context
  const { store } = deps.schedules
  const { startsAt, isSkipped = true } = body
  const scheduleID = store.idOf(body.scheduleID)
  await expandedSchedule(deps, scheduleID)
  const found = await findChangeable(context, scheduleID)
  if (!found.ok) return found.response
  const schedule = found.value
  const span = parseZonedTime(startsAt, Location.parse(schedule.recurrence.timeZone))
  const isMeant = (at: Instant): boolean => span !== undefined && span.first <= at && at <= span.last
  const view = viewOf(deps, scheduleID)
  const moved = movedOccurrences(view, schedule)
  const planned = [...new Set([...nextStarts(deps, schedule), ...moved.keys()])].filter(isMeant)
  const movedThere = [...moved].flatMap(([at, { startsAt }]) => (isMeant(Date.parse(startsAt)) ? at : []))
  const [start, another] = planned.length > 0 ? planned : movedThere
  if (start === undefined) return errorResponse(400, `none of the next occurrences begins at ${startsAt}`)
  if (another !== undefined) return errorResponse(400, `several occurrences begin on ${startsAt}: add the time`)
  const before = wireOccurrence(view, schedule, start)
  if (!isSkipped && before.state !== 'skipped' && before.state !== 'expired') return jsonResponse(before)
  const occurrence = store.occurrence(schedule, start)
  const current = view.linked.current(occurrence)
  for (const silence of current)
    if (!(await mayChange(silence, context)))
      return errorResponse(403, 'you may only skip occurrences within your bounds, and this one has other matchers now')
  const write = store.setSkip(occurrence, { isSkipped, author: rights?.identity?.name }, current[0]?.updatedAt.at)
  return (
    (await apply(deps, scheduleID, [write])) ?? jsonResponse(wireOccurrence(viewOf(deps, scheduleID), schedule, start))
  )
}

/** A deleted schedule is found only by a request that names a version. */
async function findChangeable(context: ChangeContext, id: string): Promise<Parsed<Schedule>> {
  const { store } = context.deps.schedules
  const value = context.basedOn === undefined ? store.get(id) : store.getEvenIfDeleted(id)
  if (value === undefined) return { ok: false, response: unknownSchedule }
  const admitted = await admitChange(value, context)
  return 'code' in admitted ? { ok: false, response: refusalResponse(admitted) } : { ok: true, value }
}

/** An older version is no reason to refuse: this instance has just not received the one that the client has seen. */
function isNewer({ updatedAt }: Schedule, basedOn: Instant | undefined): boolean {
  return basedOn !== undefined && updatedAt > basedOn
}

/**
 * Whether saving a draft would leave the silences of a schedule as they are. Who saves it is no part of that, so a
 * colleague can renew the authorization of someone who has left.
 */
function hasSilencesOf(schedule: Schedule, draft: ScheduleDraft): boolean {
  const copy = ({ recurrence, comment, annotations }: ScheduleDraft): unknown => {
    const { [silenceAnnotations.author]: _, ...others } = annotations
    // The copies have the same prototypes, wherever the values come from.
    return JSON.parse(JSON.stringify([recurrence, comment, others]))
  }
  return !schedule.isDeleted && haveSameMatchers(schedule, draft) && isDeepStrictEqual(copy(schedule), copy(draft))
}

/** Saves who is responsible for a schedule, and its name. Its silences stay, also if its last window has passed. */
async function renew(
  context: ChangeContext,
  schedule: Schedule,
  findConflict: () => Promise<ApiResponse> | ApiResponse | undefined,
): Promise<ApiResponse> {
  const { deps } = context
  const { store, runner } = deps.schedules
  const previous = store.get(schedule.id)
  const admitted = await admitSchedule(schedule, { ...context, expansion: previous && runner.expansionOf(previous) })
  if ('code' in admitted) return refusalResponse(admitted)
  const conflict = findConflict()
  if (conflict !== undefined) return conflict
  return (await apply(deps, schedule.id, [store.renew(schedule)])) ?? getSchedule(deps, schedule.id)
}

function writeSkips(
  deps: ScheduleDeps,
  schedule: Schedule,
  skips: ReadonlyMap<Instant, boolean>,
): readonly RecordWrite[] {
  const { store } = deps.schedules
  return [...skips].map(([start, isSkipped]) => store.setSkip(store.occurrence(schedule, start), { isSkipped }))
}

/** Treats the fields that a schedule shares with its silences like those of a posted silence. */
async function validateDraft(
  { deps, rights, ownName }: ChangeContext,
  draft: ScheduleDraft,
  previous: Schedule | undefined,
): Promise<Parsed<ScheduleDraft>> {
  const endsAt = timestampOf(deps.clock.now() + draft.recurrence.duration)
  const posted = { ...draft, endsAt, annotations: LabelSet.fromRecord(draft.annotations) }
  const input: SilenceInput = rights === undefined ? posted : attributeTo(rights, posted, ownName)
  const valid = await deps.silences.validate(input)
  if ('refused' in valid) return { ok: false, response: errorResponse(400, valid.refused) }
  const before = previous && { ...previous, annotations: LabelSet.fromRecord(previous.annotations) }
  const { createdBy, annotations } = attributed(valid, input, before)
  return { ok: true, value: { ...draft, createdBy, annotations: annotations.toJSON() } }
}

/** Resolves with a response only if the write has failed. */
async function apply(
  { schedules }: ScheduleDeps,
  id: string,
  writes: readonly RecordWrite[],
): Promise<ApiResponse | undefined> {
  const error = (await Promise.all(writes)).find((each) => each !== undefined)
  if (error !== undefined)
    return errorResponse(statusOfFailedWrite(error), `the change applies, but is not on disk yet: ${error.message}`)
  await schedules.runner.runFor(id)
  return undefined
}
