// Saves the form of an existing schedule, unless that would undo something that the user has not seen.

import { keepsTime } from '../../../features/schedules/keeps-time.ts'
import { endedOccurrences } from '../../../features/schedules/save-effects.ts'
import type {
  WireOccurrence,
  WirePeriod,
  WirePostableSchedule,
  WireSchedule,
} from '../../../features/schedules/schema.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { ApiError, isOutdated } from '../../api/client.ts'
import { fetchSchedule, previewPath, type ScheduleClient, saveSchedule } from '../../api/schedule-writes.ts'

/** An edit of a schedule. */
export interface ScheduleEdit {
  /** The version that the form shows. */
  readonly base: WireSchedule
  readonly body: WirePostableSchedule
  /** The starts of the occurrences about which the user has been warned. */
  readonly warnedOf: readonly string[]
  readonly now: Instant
}

/** Only `saved` has changed anything. */
export type EditOutcome =
  | { readonly kind: 'saved'; readonly schedule: WireSchedule }
  | { readonly kind: 'outdated'; readonly latest: WireSchedule }
  | { readonly kind: 'deleted' }
  | ({ readonly kind: 'has losses' } & Losses)

interface Losses {
  /** The occurrences whose extensions or edits the save discards. */
  readonly edited: readonly WireOccurrence[]
  /** The running occurrence, if the save ends it. */
  readonly ended: readonly WireOccurrence[]
}

/** Rejects with an ApiError if the request fails for any other reason. */
export async function submitEdit(client: ScheduleClient, edit: ScheduleEdit): Promise<EditOutcome> {
  const { base, body, warnedOf } = edit
  const { edited, ended } = await findLosses(client, edit)
  if ([...edited, ...ended].some(({ startsAt }) => !warnedOf.includes(startsAt)))
    return { kind: 'has losses', edited, ended }
  try {
    return { kind: 'saved', schedule: await saveSchedule(client, { ...body, id: base.id }, base.updatedAt) }
  } catch (error) {
    if (!isOutdated(error) && !(error instanceof ApiError && error.status === 404)) throw error
    const latest = await fetchSchedule(client, base.id)
    return latest === undefined ? { kind: 'deleted' } : { kind: 'outdated', latest }
  }
}

/** Asks the server, because extending a silence does not change the version of its schedule. */
async function findLosses(client: ScheduleClient, { base, body, now }: ScheduleEdit): Promise<Losses> {
  const latest = await fetchSchedule(client, base.id)
  // The save of an outdated version is refused, and so discards nothing.
  const isCurrent = latest !== undefined && Date.parse(latest.updatedAt) <= Date.parse(base.updatedAt)
  if (!isCurrent || (!latest.edited && !latest.next.some(({ state }) => state === 'active')))
    return { edited: [], ended: [] }
  const { id, matchers, createdBy, comment, annotations, ...recurrence } = body
  const asText = ({ name, value, isRegex = false, isEqual = true }: (typeof matchers)[number]): string =>
    JSON.stringify([name, value, isRegex, isEqual])
  const hasOtherMatchers = matchers.map(asText).join() !== latest.matchers.map(asText).join()
  const next = await client.request<readonly WirePeriod[]>(previewPath(recurrence))
  return {
    edited: latest.edited?.filter((occurrence) => hasOtherMatchers || !keepsTime(occurrence, next, now)) ?? [],
    ended: endedOccurrences(latest, next, now),
  }
}
