// The jobs of the child processes for uploaded configurations. SimulationWorkers starts them, and answers their calls.

import type { Clock } from '../../platform/event-loop/clock.ts'
import type { HistoryPage } from '../history/history-entry.ts'
import type { CurrentItem, SimulationCall, SimulationJobs } from './api/simulation-workers.ts'
import { type HistorySource, searchAll } from './replay/history-source.ts'
import { simulateHistory } from './replay/simulate-history.ts'
import { checkUpload, decodeUpload, withPartsInForce } from './uploaded-config.ts'

/** In characters. */
const maxResultSize = 2_000_000
const maxErrorLength = 20_000

/** @param clock the real time */
export function uploadJobs(clock: Pick<Clock, 'now'>): SimulationJobs {
  return {
    checkUpload: withSmallResult((upload) => checkUpload(upload, clock.now())),
    simulateUpload: withSmallResult(async ({ from, to, timeout, isClustered, ...upload }, callBack) => {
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
      const config = withPartsInForce(decodeUpload(upload), upload)
      return simulateHistory({
        config,
        history,
        from,
        to,
        timeout,
        clock,
        onProgress: (progress) => void call({ type: 'progress', progress }),
      })
    }),
  }
}

/** The event loop of the server copies results and errors. With aliases, a short configuration can make both enormous. */
function withSmallResult<P extends unknown[], R>(job: (...parameters: P) => Promise<R>): typeof job {
  return async (...parameters) => {
    const result = await job(...parameters).catch((error: Error) => {
      throw new Error(error.message.slice(0, maxErrorLength))
    })
    let size = 0
    JSON.stringify(result, (key, value: unknown) => {
      size += key.length + (typeof value === 'string' ? value.length : 1)
      if (size > maxResultSize) throw new Error('the result is too large to show: use tocsin simulate')
      return value
    })
    return result
  }
}
