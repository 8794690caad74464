// A child process that a WorkerPool uses in place of a thread. If one allocation exceeds the heap of a thread by far,
// V8 aborts the whole process. So work whose memory an attacker controls needs a process of its own.

import type { ChildProcess } from 'node:child_process'
import { EventEmitter } from 'node:events'
import { readFileSync } from 'node:fs'
import type { Duration } from '../../../model/time/instant.ts'
import { type Clock, every } from '../../../platform/event-loop/clock.ts'
import {
  type PoolWorker,
  WorkerPool,
  type WorkerPoolOptions,
} from '../../../platform/event-loop/workers/worker-pool.ts'
import type { Jobs, ToWorker } from '../../../platform/event-loop/workers/worker-protocol.ts'
import { freeMemory } from '../../../platform/free-memory.ts'
import { simulationWorkerFile } from '../../../platform/package-files.ts'

/** What a process needs besides its heap, in MiB. */
const fixedMemory = 18

/** No job gets by with a smaller heap, in MiB. */
const minHeap = 16

/** A process or a thread grows by a few MiB in this time. */
const checkInterval: Duration = 25

/** The ids of the running processes of all pools, which share the memory of the container. */
const running = new Set<number>()

/**
 * Returns a pool of such processes. In a container, a heap gets at most `memoryShare` of the memory, and no more than
 * is free. A process also ends when the server needs its memory, because the kernel would rather kill the server.
 */
export function processPool<J extends Jobs>(
  options: Omit<WorkerPoolOptions, 'file'> & { readonly maxHeap: number; readonly memoryShare: number },
): WorkerPool<J> {
  const memory = (process.constrainedMemory() || Number.POSITIVE_INFINITY) / 2 ** 20
  const maxHeap = Math.min(options.maxHeap, memory * options.memoryShare)
  return new WorkerPool({
    ...options,
    file: simulationWorkerFile,
    startWorker: (file) => {
      const free = freeMemory(running) / 2 ** 20 - fixedMemory
      const worker = new WorkerProcess(file, Math.min(maxHeap, Math.max(minHeap, free)), options.clock)
      // Its start alone could exceed the limit before the first check.
      if (free < 0) worker.terminate()
      return worker
    },
  })
}

/** They save a quarter of a small process' memory: see docs/HAZARDS.md. */
const frugalFlags = ['--optimize-for-size', '--max-semi-space-size=1', '--heap-growing-percent=10']

/** Of the server's environment, the process only gets the time zone. */
class WorkerProcess extends EventEmitter implements PoolWorker {
  readonly #child: ChildProcess
  readonly #clock: Clock

  /** @param maxHeap in MiB */
  constructor(file: URL, maxHeap: number, clock: Clock) {
    super()
    this.#clock = clock
    // Most servers never start a process, so the module is not imported at their start.
    this.#child = process.getBuiltinModule('node:child_process').fork(file, {
      execArgv: [
        `--max-old-space-size=${Math.ceil(maxHeap)}`,
        ...(maxHeap < 128 ? frugalFlags : ['--max-semi-space-size=8']),
      ],
      env: { TZ: process.env.TZ, MALLOC_ARENA_MAX: '1', MALLOC_MMAP_THRESHOLD_: '262144' },
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    })
    for (const event of ['message', 'error', 'exit']) this.#child.on(event, (value) => this.emit(event, value))
    const { pid } = this.#child
    if (pid === undefined) return
    running.add(pid)
    const checks = every(clock, checkInterval, () => freeMemory(running) < 0 && this.terminate())
    this.#child.once('exit', () => {
      running.delete(pid)
      checks.cancel()
    })
  }

  postMessage(message: ToWorker): void {
    this.#child.send(message)
  }

  /** Only Linux tells the CPU time of another process. Elsewhere, all time that passes counts. */
  cpuTime(): Duration {
    try {
      const stat = readFileSync(`/proc/${this.#child.pid}/stat`, 'latin1')
      // The second field is the name, which may have blanks. The 14th and 15th count hundredths of a second.
      const [user, system] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(12)
      return (Number(user) + Number(system)) * 10
    } catch {
      return this.#clock.now()
    }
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
