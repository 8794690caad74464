// Expands recurrences in a worker thread, which is terminated when a rule takes too much CPU time or memory.

import { second } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import { JobTooExpensiveError, WorkerBusyError, WorkerPool } from '../../../platform/event-loop/workers/worker-pool.ts'
import { workerFile } from '../../../platform/package-files.ts'
import type { Expand, RecurrenceProblem } from './recurrence.ts'
import { tooExpensive } from './recurrence-limits.ts'

/** A thread that exists only while there is work. */
export interface RecurrenceWorker extends AsyncDisposable {
  readonly expand: Expand
}

/** Creates a worker. It expands one recurrence at a time. */
export function recurrenceWorker(clock: Clock): RecurrenceWorker {
  const pool = new WorkerPool<{ expandRecurrence: Expand }>({ clock, file: workerFile, maxWaiting: 64, maxHeap: 128 })
  return {
    expand: (input) => pool.run('expandRecurrence', input, { maxCpuTime: 5 * second }).catch(problemOf),
    [Symbol.asyncDispose]: () => pool[Symbol.asyncDispose](),
  }
}

function problemOf(error: Error): RecurrenceProblem {
  if (error instanceof JobTooExpensiveError) return tooExpensive(error.message)
  if (error instanceof WorkerBusyError) return { problem: 'too many rules are being computed: try again in a moment' }
  return { problem: `the server has failed to compute the rule (${error.message})` }
}
