// The history for its readers. New entries are written with a delay, so a search first writes those that are still waiting.

import { PublicError } from '../../api/response/api-response.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { HistoryStore, HistorySummary } from './history-entry.ts'
import type { HistoryQueue } from './queue/history-queue.ts'

/** What readers can ask of the history. */
export type HistoryReader = Pick<HistoryStore, 'search' | 'scan' | 'lookUp' | 'summarize' | 'configAt' | 'payloadOf'>

/** The cause is logged when the next write fails, and may contain paths, so the message leaves it out. */
function unreadable(cause: unknown): never {
  throw new PublicError('the history cannot be read: see the Status page and the log', { cause })
}

/** Returns a history whose results include everything that has happened before the search. It rejects with a PublicError. */
export function searchableHistory(store: HistoryStore, queue: HistoryQueue): HistoryReader {
  /** The summaries that end at `to`, by their queries. Every open web page requests one each minute, and most of them request the same. */
  let summaries: { readonly to: Instant; readonly byQuery: Map<string, Promise<HistorySummary>> } | undefined
  return {
    payloadOf: (id) => store.payloadOf(id).catch(unreadable),
    summarize: (query) => {
      if (summaries?.to !== query.to) summaries = { to: query.to, byQuery: new Map() }
      const { byQuery } = summaries
      const key = JSON.stringify(query)
      const summary = byQuery.get(key) ?? queue.flush().then(() => store.summarize(query).catch(unreadable))
      byQuery.set(key, summary)
      summary.catch(() => byQuery.delete(key))
      return summary
    },
    configAt: async (time) => {
      await queue.flush()
      return store.configAt(time).catch(unreadable)
    },
    lookUp: (query) => store.lookUp(query).catch(unreadable),
    scan: async (query) => {
      await queue.flush()
      return store.scan(query).catch(unreadable)
    },
    search: async (query) => {
      await queue.flush()
      return store.search(query).catch(unreadable)
    },
  }
}
