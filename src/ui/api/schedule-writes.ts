// Changes schedules. Each request names the version that the user has seen, so that the server refuses it instead of
// overwriting a colleague's change. The functions reject with an ApiError.

import type {
  WireOccurrence,
  WirePostableSchedule,
  WireRecurrence,
  WireSchedule,
  WireSkip,
} from '../../features/schedules/schema.ts'
import { type ApiClient, ApiError, OlderServerError } from './client.ts'

export const schedulesPath = 'api/tocsin/v1/schedules'

/** The part of the client that these functions use. */
export type ScheduleClient = Pick<ApiClient, 'request'>

const pathOf = (id: string): string => `api/tocsin/v1/schedule/${id}`

/** Returns the path that lists the next ten occurrences of a recurrence. */
export function previewPath({ exceptions = [], ...texts }: WireRecurrence): string {
  const parameters = new URLSearchParams([...Object.entries(texts), ...exceptions.map((each) => ['exceptions', each])])
  return `${schedulesPath}/preview?${parameters}`
}

/** Returns the latest version of a schedule. Undefined if it has been deleted. */
export function fetchSchedule(client: ScheduleClient, id: string): Promise<WireSchedule | undefined> {
  return client.request<WireSchedule>(pathOf(id)).catch(undefinedIfUnknown)
}

/**
 * Creates a schedule, or replaces one.
 * @param basedOn the `updatedAt` of the version that is replaced
 */
export function saveSchedule(
  client: ScheduleClient,
  body: WirePostableSchedule,
  basedOn: string | undefined,
): Promise<WireSchedule> {
  return client.request(schedulesPath, { method: 'POST', body, basedOn })
}

/** Skips an occurrence, or restores it. */
export function skipOccurrence(client: ScheduleClient, body: WireSkip): Promise<WireOccurrence> {
  return client.request(`${schedulesPath}/skip`, { method: 'POST', body })
}

/** Deletes a schedule, unless it has changed since this version. Returns the deleted version, for `restoreSchedule`. */
export async function deleteSchedule(client: ScheduleClient, seen: WireSchedule): Promise<WireSchedule> {
  const options = { method: 'DELETE', basedOn: seen.updatedAt } as const
  const deleted = await client.request<WireSchedule | undefined>(pathOf(seen.id), options)
  if (deleted === undefined) throw new OlderServerError()
  return deleted
}

/** Undoes `deleteSchedule`. The schedule keeps its id, and with it its skips and the edits of its silences. */
export function restoreSchedule(client: ScheduleClient, deleted: WireSchedule): Promise<WireSchedule> {
  const { updatedAt, next, skipped, edited, leftAlone, problem, ...body } = deleted
  return saveSchedule(client, body, updatedAt)
}

/** Returns the request for a schedule that takes the place of a deleted one, whose skips become its exceptions. */
export function asNewSchedule(body: WirePostableSchedule, { skipped = [] }: WireSchedule): WirePostableSchedule {
  return { ...body, id: '', exceptions: [...(body.exceptions ?? []), ...skipped.map(({ startsAt }) => startsAt)] }
}

function undefinedIfUnknown(error: unknown): undefined {
  if (error instanceof ApiError && error.status === 404) return undefined
  throw error
}
