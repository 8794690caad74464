// Makes reports in child processes, with limits for their time and memory. The server only passes the history on.

import { type Duration, minute, second } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { WorkerEndedError, type WorkerPool } from '../../platform/event-loop/workers/worker-pool.ts'
import type { CallBack } from '../../platform/event-loop/workers/worker-protocol.ts'
import type { HistoryQuery } from '../history/history-entry.ts'
import type { SimulationWorkers, Upload } from '../simulation/api/simulation-workers.ts'
import { processPool } from '../simulation/api/worker-process.ts'
import type { ReportQuery } from './report-source.ts'
import type { WireReport, WireReportMessage } from './schema.ts'

/** After this time, no more advice is replayed. A process that has not answered a minute later is terminated. */
const timeout: Duration = 3 * minute

/** A query that can be copied to a process. */
export type ReportRequest = Omit<ReportQuery, 'matchers'> & Required<Pick<HistoryQuery, 'matchers'>>

export type ReportJobs = {
  makeReport(
    input: { readonly upload: Upload; readonly request: ReportRequest; readonly timeout: Duration },
    callBack: CallBack,
  ): Promise<WireReport>
}

export class ReportWorkers implements AsyncDisposable {
  readonly #simulations: SimulationWorkers
  readonly #pool: WorkerPool<ReportJobs>

  constructor(clock: Clock, simulations: SimulationWorkers) {
    this.#simulations = simulations
    this.#pool = processPool({ clock, maxWaiting: 8, maxHeap: 512, memoryShare: 1 / 3, idleTime: 10 * second })
  }

  /** Rejects if too many others are waiting, if counting exceeds the time or the memory, and when `signal` aborts. */
  async report(
    request: ReportRequest,
    signal: AbortSignal,
    onMessage?: (message: WireReportMessage) => void,
  ): Promise<WireReport> {
    const upload = this.#simulations.inForce()
    let partial: WireReport | undefined
    const onCall = this.#simulations.answerCalls((message: WireReportMessage) => {
      if ('partial' in message) partial = message.partial
      onMessage?.(message)
    })
    try {
      return await this.#pool.run(
        'makeReport',
        { upload, request, timeout },
        { signal, onCall, maxTime: timeout + minute },
      )
    } catch (error) {
      // A replay that is too large must not take the counts with it.
      if (error instanceof WorkerEndedError && partial !== undefined) return partial
      throw error
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#pool[Symbol.asyncDispose]()
  }
}
