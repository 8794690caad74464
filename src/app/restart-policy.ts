// Decides what happens after an error that no code has caught. docs/architecture/event-loop.md explains the reasons.

import { type Duration, type Instant, minute, second } from '../model/time/instant.ts'
import { reportBug } from '../platform/bug-reports.ts'
import type { Clock, Timer } from '../platform/event-loop/clock.ts'
import type { Logger } from '../platform/telemetry/logger.ts'

/**
 * The minimum time between two restarts. An impaired process that still notifies is better than a process that crashes
 * in a loop.
 */
const minUptime: Duration = 10 * minute

export interface RestartPolicyOptions {
  readonly clock: Clock
  readonly logger: Logger
  /** Ends the process with an exit code that makes its supervisor restart it. */
  readonly exit: () => void
}

/**
 * Restarts the process after an uncaught exception. The policy must be created at the start of the process, because it
 * measures the uptime. Its disposal cancels a planned exit.
 */
export class RestartPolicy implements Disposable {
  readonly #options: RestartPolicyOptions
  readonly #rejections: Logger
  readonly #earliestExit: Instant
  #plannedExit: Timer | undefined

  constructor(options: RestartPolicyOptions) {
    this.#options = options
    this.#rejections = options.logger.throttled()
    this.#earliestExit = options.clock.now() + minUptime
  }

  /**
   * Plans a restart after an exception that has interrupted a callback. The state in memory may be inconsistent, and a
   * group may have lost its timer. Only a restart repairs that.
   */
  uncaughtException(error: unknown): void {
    const { clock, logger, exit } = this.#options
    logger.error('Uncaught exception', { err: reportBug(error, 'uncaught exception') })
    if (this.#plannedExit !== undefined) return
    const now = clock.now()
    // The delay is limited to `minUptime`. Without this limit, a wall clock that was set back would postpone the exit.
    const delay = Math.min(Math.max(this.#earliestExit - now, 0), minUptime)
    logger.error('Exiting because of an uncaught exception', { in: `${Math.ceil(delay / second)}s` })
    this.#plannedExit = clock.at(now + delay, exit)
  }

  /**
   * Logs the error of an asynchronous operation that no code awaited. The process can continue: changes of the state in
   * memory are synchronous, so a failed asynchronous operation leaves none of them incomplete.
   */
  unhandledRejection(error: unknown): void {
    this.#rejections.error('Unhandled rejection', { err: reportBug(error, 'unhandled rejection') })
  }

  [Symbol.dispose](): void {
    this.#plannedExit?.cancel()
  }
}
