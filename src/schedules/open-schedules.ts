// Connects the parts of this folder.

import type { Expand } from './recurrence/recurrence.ts'
import { recurrenceWorker } from './recurrence/recurrence-worker.ts'
import { ScheduleRunner, type ScheduleRunnerOptions } from './schedule-runner.ts'
import { ScheduleStore, type ScheduleStoreOptions } from './schedule-store.ts'

/** The schedules of a server. */
export interface Schedules extends AsyncDisposable {
  readonly store: ScheduleStore
  readonly runner: ScheduleRunner
  /** Expands the rules of requests. They have a thread of their own, so that they cannot delay the saved schedules. */
  readonly expand: Expand
}

interface SchedulesOptions extends ScheduleStoreOptions, Omit<ScheduleRunnerOptions, 'store' | 'expand'> {
  /** Replaces the worker threads. */
  readonly expand?: Expand | undefined
}

/** Loads the schedules. Call `runner.run` to create the silences that are missing. */
export function openSchedules({ expand, ...options }: SchedulesOptions): Schedules {
  const opened = new AsyncDisposableStack()
  const expander = (): Expand => expand ?? opened.use(recurrenceWorker(options.clock)).expand
  const store = new ScheduleStore(options)
  const runner = opened.use(new ScheduleRunner({ ...options, store, expand: expander() }))
  return { store, runner, expand: expander(), [Symbol.asyncDispose]: () => opened.disposeAsync() }
}
