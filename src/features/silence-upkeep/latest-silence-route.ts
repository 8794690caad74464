// GET /api/tocsin/v1/silence/{id}/latest: what has become of a silence.

import type { SilenceStore } from '../../alerting/silences/silence-store.ts'
import { refusal } from '../../api/api-route.ts'
import { errorResponse } from '../../api/response/api-response.ts'
import { defineRoute, type TocsinRoute } from '../../api/tocsin/tocsin-route.ts'
import { WireSilence } from '../../api/v2/schema.ts'
import { silenceJson } from '../../api/v2/silences/silence-json.ts'
import { type Silence, silenceState } from '../../model/silence.ts'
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
      const silence = silences.latest(id) ?? (history && (await findInHistory(id, history, silences)))
      if (silence === undefined) return errorResponse(404, 'silence not found')
      return { json: JSON.parse(silenceJson(silence, silenceState(silence, clock.now()))) }
    },
  })
}

/**
 * A link in a ticket outlasts the silence that an edit has replaced, and the history remembers that edit for longer.
 */
async function findInHistory(
  deleted: string,
  history: HistoryReader,
  silences: Pick<SilenceStore, 'latest'>,
): Promise<Silence | undefined> {
  for (let id: string | undefined = deleted, count = 0; id && count < maxReplacements; count++) {
    const silence = silences.latest(id)
    if (silence !== undefined) return silence
    const { entries }: HistoryPage = await history.search({ text: id, kinds: ['silence created'], limit: 10 })
    id = entries.find(({ details }) => details?.replaces === id)?.details?.silence
  }
  return undefined
}
