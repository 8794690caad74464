// The history for its readers. New entries are written with a delay, so a search first writes those that are still waiting.

import type { Instant } from '../model/time/instant.ts'
import type { HistoryStore, HistorySummary } from './history-entry.ts'
import type { HistoryRecorder } from './history-recorder.ts'

/** The file of the history cannot be read. The cause is logged when the next write fails, and may contain paths, so the message leaves it out. */
export class UnreadableHistoryError extends Error {
  override readonly name = 'UnreadableHistoryError'
}

function unreadable(cause: unknown): never {
  throw new UnreadableHistoryError('the history cannot be read: see the Status page and the log', { cause })
}

/** Returns a history whose results include everything that has happened before the search. It rejects with an UnreadableHistoryError. */
export function searchableHistory(
  store: HistoryStore,
  recorder: HistoryRecorder,
): Pick<HistoryStore, 'search' | 'summarize' | 'configAt' | 'payloadOf'> {
  /** The summaries that end at `to`, by their queries. Every open web page requests one each minute, and most of them request the same. */
  let summaries: { readonly to: Instant; readonly byQuery: Map<string, Promise<HistorySummary>> } | undefined
  return {
    payloadOf: (id) => store.payloadOf(id).catch(unreadable),
    summarize: (query) => {
      if (summaries?.to !== query.to) summaries = { to: query.to, byQuery: new Map() }
      const { byQuery } = summaries
      const key = JSON.stringify(query)
      const summary = byQuery.get(key) ?? recorder.flush().then(() => store.summarize(query).catch(unreadable))
      byQuery.set(key, summary)
      summary.catch(() => byQuery.delete(key))
      return summary
    },
    configAt: async (time) => {
      await recorder.flush()
      return store.configAt(time).catch(unreadable)
    },
    search: async (query) => {
      await recorder.flush()
      return store.search(query).catch(unreadable)
    },
  }
}
