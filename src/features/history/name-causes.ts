// Finds the silences and the inhibiting alerts of which the history stores only ids and fingerprints.

import type { ApiDeps } from '../../api/api-deps.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { HistoryKind, StoredEntry } from './history-entry.ts'
import type { HistoryReader } from './searchable-history.ts'

/** Each cause that the server no longer has takes a search of the history. */
const maxSearches = 50

interface SilenceVersion {
  readonly createdBy: string
  readonly comment: string
  readonly endsAt: string
  readonly schedule?: string
}

/** Returns, by id, the labels of the inhibiting alerts and the authors and comments of the silences, as far as they are found. */
export async function nameCauses(
  entries: readonly StoredEntry[],
  history: HistoryReader,
  { alerts, silences }: Pick<ApiDeps, 'alerts' | 'silences'>,
): Promise<ReadonlyMap<string, string>> {
  const causes = new Map(
    entries.flatMap(({ at, details: { reason, by = [] } = {} }) => by.map((id) => [id, { reason, at }] as const)),
  )
  const names = new Map<string, string>()
  let searches = 0
  for (const [id, { reason, at }] of causes) {
    if (reason === 'inhibited') {
      const labels = alerts.get(id)?.labels ?? (searches++ < maxSearches && (await findLabels(history, id, at)))
      if (labels) names.set(id, String(labels))
    } else if (reason === 'silenced') {
      const silence = silences.get(id) ?? (searches++ < maxSearches && (await findSilences(history, [id], at))[0])
      if (silence) names.set(id, `${silence.createdBy} (${silence.comment})`)
    }
  }
  return names
}

const silenceKinds: readonly HistoryKind[] = ['silence created', 'silence changed', 'silence expired']

/** Returns the versions that silences had at a time, as far as the history has them. */
export async function findSilences(
  history: HistoryReader,
  ids: readonly string[],
  at: Instant,
): Promise<readonly SilenceVersion[]> {
  const versions = await Promise.all(
    ids.map(async (id) => {
      // The comment of another silence may have the id, too.
      const { entries } = await history.search({ text: id, kinds: silenceKinds, to: at, limit: 10 })
      return entries.find(({ details }) => details?.silence === id)?.details ?? []
    }),
  )
  return versions.flat().map(({ createdBy = '', comment = '', endsAt = '', schedule }) => ({
    createdBy,
    comment,
    endsAt,
    ...(schedule !== undefined && { schedule }),
  }))
}

/** Returns the labels that an alert had according to the history. */
export async function findLabels(
  history: HistoryReader,
  fingerprint: string | undefined,
  at: Instant,
): Promise<LabelSet | undefined> {
  if (fingerprint === undefined) return undefined
  const { entries } = await history.search({ fingerprint, kinds: ['alert firing'], to: at, limit: 1 })
  const labels = entries[0]?.alerts[0]?.labels
  return labels && LabelSet.fromRecord(labels)
}
