// Reads what has become of a silence. An edit of its matchers or its start replaces it by one with another id.

import type { WireSilence } from '../../api/v2/schema.ts'
import type { WireHistory } from '../../features/history/schema.ts'
import { occurrenceOf, wasEndedEarly } from '../silences/wire-silence.ts'
import type { ApiClient } from './client.ts'
import { silencePath } from './queries.ts'

/**
 * Returns the latest version of a silence, or of the silence that has replaced it.
 * @throws ApiError
 */
export async function fetchLatestSilence(client: ApiClient, id: string): Promise<WireSilence> {
  let latest = await client.request<WireSilence>(silencePath(id))
  if (!wasEndedEarly(latest)) return latest
  const all = await client.request<readonly WireSilence[]>('api/v2/silences')
  const visited = new Set<string>()
  while (wasEndedEarly(latest)) {
    visited.add(latest.id)
    const others = all.filter((each) => !visited.has(each.id))
    const next = await findReplacement(client, latest, others)
    if (next === undefined) break
    latest = next
  }
  return latest
}

async function findReplacement(
  client: ApiClient,
  expired: WireSilence,
  others: readonly WireSilence[],
): Promise<WireSilence | undefined> {
  const occurrence = occurrenceOf(expired)
  const continued = others.find((each) => occurrenceOf(each) === occurrence && each.status.state !== 'expired')
  if (occurrence !== undefined && continued !== undefined) return continued
  const query = new URLSearchParams({ text: expired.id, kind: 'silence created' })
  const history = await client.request<WireHistory>(`api/tocsin/v1/history?${query}`).catch(() => undefined)
  const recorded = history?.entries.find(({ replaces }) => replaces === expired.id)?.silence
  // The history may be off, or be that of another replica. Then only the time of the edit connects the two silences.
  const isFromSameEdit = (other: WireSilence): boolean =>
    occurrenceOf(other) === undefined &&
    (other.status.state === 'expired'
      ? other.startsAt === expired.endsAt && other.endsAt !== expired.endsAt
      : [other.startsAt, other.updatedAt].includes(expired.endsAt))
  return others.find(({ id }) => id === recorded) ?? others.find(isFromSameEdit)
}
