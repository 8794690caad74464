// Lets a test kill a server that runs in the test's own process.

import { onBugReport } from '../../src/platform/bug-reports.ts'
import type { Clock } from '../../src/platform/event-loop/clock.ts'
import type { Storage } from '../../src/platform/storage/storage.ts'
import { gatedStorage } from './storage/faulty-storage.ts'

/** One process of the server. After it has ended, its timers and writes have no effect. */
export class ServerProcess {
  readonly #subscriptions = new DisposableStack()

  /** All servers share the channel of bug reports, so a subscription would keep a killed server in memory. */
  readonly onBugReport: typeof onBugReport = (listener) =>
    this.#subscriptions.adopt(onBugReport(listener), (end) => end())

  get hasEnded(): boolean {
    return this.#subscriptions.disposed
  }

  end(): void {
    this.#subscriptions.dispose()
  }
}

export function clockOf(process: Pick<ServerProcess, 'hasEnded'>, clock: Clock): Clock {
  return {
    now: () => clock.now(),
    onStep: (listener) =>
      clock.onStep((by) => {
        if (!process.hasEnded) listener(by)
      }),
    onSuspension: (listener) => clock.onSuspension((length) => process.hasEnded || listener(length)),
    at: (when, task) =>
      clock.at(when, () => {
        if (!process.hasEnded) task()
      }),
  }
}

/** The same storage for one process. A killed process does not write any more: its writes never resolve. */
export function storageOf(process: Pick<ServerProcess, 'hasEnded'>, storage: Storage): Storage {
  const never = new Promise<void>(() => {})
  return gatedStorage(storage, async () => {
    if (process.hasEnded) await never
  })
}
