// Saves the form of an existing schedule, unless that would undo something that the user has not seen.

import { keepsTime } from '../../../features/schedules/keeps-time.ts'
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
  /** The starts of the edited occurrences about which the user has been warned. */
  readonly warnedOf: readonly string[]
  readonly now: Instant
}

/** Only `saved` has changed anything. */
export type EditOutcome =
  | { readonly kind: 'saved'; readonly schedule: WireSchedule }
  | { readonly kind: 'outdated'; readonly latest: WireSchedule }
  | { readonly kind: 'deleted' }
  | { readonly kind: 'discards edits'; readonly occurrences: readonly WireOccurrence[] }

/** Rejects with an ApiError if the request fails for any other reason. */
export async function submitEdit(client: ScheduleClient, edit: ScheduleEdit): Promise<EditOutcome> {
  const { base, body, warnedOf } = edit
  const occurrences = await findDiscardedEdits(client, edit)
  if (occurrences.some(({ startsAt }) => !warnedOf.includes(startsAt))) return { kind: 'discards edits', occurrences }
  try {
    return { kind: 'saved', schedule: await saveSchedule(client, { ...body, id: base.id }, base.updatedAt) }
  } catch (error) {
    if (!isOutdated(error) && !(error instanceof ApiError && error.status === 404)) throw error
    const latest = await fetchSchedule(client, base.id)
    return latest === undefined ? { kind: 'deleted' } : { kind: 'outdated', latest }
  }
}

/** Asks the server, because extending a silence does not change the version of its schedule. */
async function findDiscardedEdits(
  client: ScheduleClient,
  { base, body, now }: ScheduleEdit,
): Promise<readonly WireOccurrence[]> {
  const latest = await fetchSchedule(client, base.id)
  // The save of an outdated version is refused, and so discards nothing.
  if (latest?.edited === undefined || Date.parse(latest.updatedAt) > Date.parse(base.updatedAt)) return []
  const { id, matchers, createdBy, comment, annotations, ...recurrence } = body
  const asText = ({ name, value, isRegex = false, isEqual = true }: (typeof matchers)[number]): string =>
    JSON.stringify([name, value, isRegex, isEqual])
  if (matchers.map(asText).join() !== latest.matchers.map(asText).join()) return latest.edited
  const next = await client.request<readonly WirePeriod[]>(previewPath(recurrence))
  return latest.edited.filter((occurrence) => !keepsTime(occurrence, next, now))
}
