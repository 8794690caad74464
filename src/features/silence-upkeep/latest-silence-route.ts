// GET /api/tocsin/v1/silence/{id}/latest: what has become of a silence.

import { refusal } from '../../api/api-route.ts'
import { errorResponse } from '../../api/response/api-response.ts'
import { defineRoute, type TocsinRoute } from '../../api/tocsin/tocsin-route.ts'
import { WireSilence } from '../../api/v2/schema.ts'
import { silenceJson } from '../../api/v2/silences/silence-json.ts'
import { type Silence, silenceState } from '../../model/silence.ts'
import { second } from '../../model/time/instant.ts'
import { withTimeout } from '../../platform/event-loop/clock.ts'
import type { Services } from '../feature.ts'
import type { HistoryPage } from '../history/history-entry.ts'
import type { HistoryReader } from '../history/searchable-history.ts'

/** Each takes a search of the history. */
const maxReplacements = 20

/** @param history undefined when it is off */
export function latestSilenceRoute(
  { clock, silences }: Pick<Services, 'clock' | 'silences'>,
  history: HistoryReader | undefined,
): TocsinRoute {
  return defineRoute({
    method: 'GET',
    path: '/silence/:id/latest',
    permission: 'read',
    summary: 'Get a silence or, if it has ended, the last one that continues it',
    responses: {
      200: { description: 'The silence', schema: WireSilence },
      404: refusal('Neither the silence nor one that continues it is stored'),
    },
    async handle({ params: { id = '' } }) {
      const silence = await findLatest(id, { clock, silences }, history)
      if (silence === undefined) return errorResponse(404, 'silence not found')
      return { json: JSON.parse(silenceJson(silence, silenceState(silence, clock.now()))) }
    },
  })
}

/**
 * The history knows the edits that the store has no link for: those of an older Tocsin, and those whose link has been
 * deleted, which a link in a ticket outlasts.
 */
async function findLatest(
  first: string,
  { clock, silences }: Pick<Services, 'clock' | 'silences'>,
  history: HistoryReader | undefined,
): Promise<Silence | undefined> {
  let found = silences.latest(first)
  for (let id: string | undefined = first, count = 0; history && id && count < maxReplacements; count++) {
    // An edit ends the silence that it replaces, so one that runs or has run out was not replaced.
    if (found !== undefined && found.endsAt.at > Math.min(found.updatedAt.at, clock.now())) break
    const ended: string = silences.latest(id)?.id ?? id
    const search = history.search({ text: ended, kinds: ['silence created'], limit: 10 })
    // A stored silence is an answer, even if the history is slow or out of order.
    const answered = search.then(
      () => true,
      () => false,
    )
    if (found && !(await Promise.race([answered, withTimeout(second, answered, clock)]))) break
    const page: HistoryPage = await search
    id = page.entries.find(({ details }) => details?.replaces === ended)?.details?.silence
    found = (id && silences.latest(id)) || found
  }
  return found
}
