// The jobs of the worker threads for uploaded configurations. SimulationThreads starts them, and answers their calls.

import type { CurrentItem, SimulationCall, SimulationJobs } from '../api/tocsin/simulation/simulation-threads.ts'
import type { Clock } from '../event-loop/clock.ts'
import type { HistoryPage } from '../history/history-entry.ts'
import { type HistorySource, searchAll } from './replay/history-source.ts'
import { simulateHistory } from './replay/simulate-history.ts'
import { checkUpload, decodeUpload } from './uploaded-config.ts'

/** @param clock the real time */
export function uploadJobs(clock: Pick<Clock, 'now'>): SimulationJobs {
  return {
    checkUpload: (upload) => checkUpload(upload, clock.now()),
    async simulateUpload({ from, to, timeout, isClustered, ...upload }, callBack) {
      // The type of each answer depends on the type of the call.
      const call = <T>(request: SimulationCall) => callBack(request) as Promise<T>
      const history: HistorySource = {
        isClustered,
        entries: (selection) => searchAll((query) => call<HistoryPage>({ type: 'search', query }), selection),
        async *current() {
          for (;;) {
            const items = await call<readonly CurrentItem[]>({ type: 'current' })
            if (items.length === 0) return
            yield* items
          }
        },
      }
      const { config } = decodeUpload(upload)
      return simulateHistory({
        config,
        history,
        from,
        to,
        timeout,
        clock,
        onProgress: (progress) => void call({ type: 'progress', progress }),
      })
    },
  }
}
