// A child process that a WorkerPool uses in place of a thread. If one allocation exceeds the heap of a thread by far, V8 aborts the whole
// process. So work whose memory an attacker controls needs a process of its own.

import type { ChildProcess } from 'node:child_process'
import { EventEmitter } from 'node:events'
import type { PoolWorker } from '../../../platform/event-loop/workers/worker-pool.ts'
import type { ToWorker } from '../../../platform/event-loop/workers/worker-protocol.ts'

/** Of the environment, the process only gets the time zone. */
export class WorkerProcess extends EventEmitter implements PoolWorker {
  readonly #child: ChildProcess

  /** @param maxHeap in MiB */
  constructor(file: URL, maxHeap: number | undefined) {
    super()
    // Most servers never start a process, so the module is not imported at their start.
    this.#child = process.getBuiltinModule('node:child_process').fork(file, {
      execArgv: maxHeap === undefined ? [] : [`--max-old-space-size=${Math.ceil(maxHeap)}`, '--max-semi-space-size=8'],
      env: { TZ: process.env.TZ },
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    })
    for (const event of ['message', 'error', 'exit']) this.#child.on(event, (value) => this.emit(event, value))
  }

  postMessage(message: ToWorker): void {
    this.#child.send(message)
  }

  ref(): void {
    this.#child.ref()
    this.#child.channel?.ref()
  }

  unref(): void {
    this.#child.unref()
    this.#child.channel?.unref()
  }

  terminate(): void {
    this.#child.kill('SIGKILL')
  }
}
