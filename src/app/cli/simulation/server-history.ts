// Reads the history of a running server over its API.

import type { WireAlert, WireSilence, WireStatus } from '../../../api/v2/schema.ts'
import type { WireHistory } from '../../../features/history/schema.ts'
import type { OpenedHistory } from '../../../features/simulation/replay/history-file.ts'
import { entriesPerPage } from '../../../features/simulation/replay/history-source.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { ApiClient, Parameters } from '../client/api-client.ts'
import { toMatcher } from '../output/format-silences.ts'
import { wireTime } from '../read-arguments.ts'

/** Disposing of the result closes the client. `printed` is the server's configuration. */
export async function serverHistory(
  api: ApiClient,
  now: Instant,
): Promise<OpenedHistory & { readonly printed: string }> {
  const { cluster, config } = await api.get<WireStatus>('api/v2/status', { key: 'cluster' })
  return {
    end: now,
    printed: config.original,
    isClustered: cluster.peers.length > 1,
    async *entries({ kinds, from, to }) {
      const query: Parameters = [
        ...kinds.map((kind) => ['kind', kind] as const),
        ['from', wireTime(from)],
        ['to', wireTime(to)],
        ['alerts', 'all'],
        ['limit', String(entriesPerPage)],
      ]
      let cursor: string | undefined
      do {
        const page: WireHistory = await api.get<WireHistory>(
          'api/tocsin/v1/history',
          { key: 'entries' },
          cursor === undefined ? query : [...query, ['cursor', cursor]],
        )
        yield* page.entries
        cursor = page.next
      } while (cursor !== undefined)
    },
    async *current() {
      for (const { fingerprint, labels, annotations, startsAt, generatorURL } of await api.get<readonly WireAlert[]>(
        'api/v2/alerts',
        'list',
      ))
        yield { alerts: [{ fingerprint, labels }], annotations, startsAt, generatorURL }
      for (const { id, matchers, startsAt, endsAt } of await api.get<readonly WireSilence[]>('api/v2/silences', 'list'))
        yield { alerts: [], silence: id, matchers: matchers.map(toMatcher).map(String), startsAt, endsAt }
    },
    [Symbol.asyncDispose]: () => api[Symbol.asyncDispose](),
  }
}
