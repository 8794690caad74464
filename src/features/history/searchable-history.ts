// The history for its readers. New entries are written with a delay, so a search first writes those that are still
// waiting.

import { PublicError } from '../../api/response/api-response.ts'
import type { Instant } from '../../model/time/instant.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import { numberOf } from './entry-ids.ts'
import type { HistoryPosition, HistoryStore, HistorySummary } from './history-entry.ts'
import type { HistoryQueue } from './queue/history-queue.ts'

/** The methods of a store that only read. */
export type ReadingMethod =
  'search' | 'scan' | 'lookUp' | 'summarize' | 'timeline' | 'pastAlerts' | 'pastLabels' | 'configAt' | 'payloadOf'

/** What readers can ask of the history. */
export interface HistoryReader extends Pick<HistoryStore, ReadingMethod> {
  /** Undefined if this instance cannot be in a cluster. */
  readonly instance?: HistoryInstance | undefined
  /** Whether a backup waits for its copy, which searches then wait for too. */
  readonly isBeingCopied?: () => boolean
}

/** What distinguishes a history from those of other instances. */
export interface HistoryInstance {
  /** The name of the machine. */
  readonly name: string
  /** What `search` adds to the number of each entry: see entry-ids.ts. */
  readonly idBase: number
}

/** The cause is logged when the next write fails, and may contain paths, so the message leaves it out. */
function unreadable(cause: unknown): never {
  reportIfBug(cause, 'history')
  throw new PublicError('the history cannot be read: see the Status page and the log', { cause })
}

/**
 * Returns a history whose results include everything that has happened before the search. It rejects with a
 * PublicError.
 */
export function searchableHistory(store: HistoryStore, queue: HistoryQueue, instance?: HistoryInstance): HistoryReader {
  const withId = <T extends HistoryPosition>(each: T): T => ({ ...each, id: (instance?.idBase ?? 0) + each.id })
  /**
   * The summaries that end at `to`, by their queries. Every open web page requests one each minute, and most of them
   * request the same.
   */
  let summaries: { readonly to: Instant; readonly byQuery: Map<string, Promise<HistorySummary>> } | undefined
  return {
    instance,
    payloadOf: (id) => store.payloadOf(numberOf(id)).catch(unreadable),
    summarize: (query) => {
      if (summaries?.to !== query.to) summaries = { to: query.to, byQuery: new Map() }
      const { byQuery } = summaries
      const key = JSON.stringify(query)
      const summary = byQuery.getOrInsertComputed(key, () =>
        queue.flush().then(() => store.summarize(query).catch(unreadable)),
      )
      summary.catch(() => byQuery.delete(key))
      return summary
    },
    configAt: async (time) => {
      await queue.flush()
      return store.configAt(time).catch(unreadable)
    },
    timeline: (query) => queue.flush().then(() => store.timeline(query).catch(unreadable)),
    pastAlerts: (matchers) => queue.flush().then(() => store.pastAlerts(matchers).catch(unreadable)),
    pastLabels: (near) => queue.flush().then(() => store.pastLabels(near).catch(unreadable)),
    lookUp: (query) => store.lookUp(query).catch(unreadable),
    scan: async (query) => {
      await queue.flush()
      return store.scan(query).catch(unreadable)
    },
    search: async ({ before, afterId, ...query }) => {
      await queue.flush()
      const page = await store
        .search({
          ...query,
          ...(before && { before: { ...before, id: numberOf(before.id) } }),
          ...(afterId !== undefined && { afterId: numberOf(afterId) }),
        })
        .catch(unreadable)
      return { ...page, entries: page.entries.map(withId), ...(page.next && { next: withId(page.next) }) }
    },
  }
}
