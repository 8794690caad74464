// Keeps a pool from terminating a thread at a moment at which that would abort the whole process, such as while the
// thread loads SQLite's addon. The pool and the thread share one number, which works as a lock.

import { workerData } from 'node:worker_threads'

const free = 0
const guarded = 1
const terminating = 2

/** The pool passes it to its thread as `workerData.guard`. */
export type TerminationGuard = Int32Array<SharedArrayBuffer>

/** Creates the guard of one thread. */
export function createGuard(): TerminationGuard {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
}

/** Calls `terminate` at once, or when the thread has left `withoutTermination`. */
export async function terminateWhenSafe(guard: TerminationGuard, terminate: () => unknown): Promise<void> {
  while (Atomics.compareExchange(guard, 0, free, terminating) === guarded)
    await Atomics.waitAsync(guard, 0, guarded).value
  await terminate()
}

/** Runs short, synchronous work that the pool does not interrupt. Throws an Error if the thread is already ending. */
export function withoutTermination<T>(work: () => T): T {
  const guard: TerminationGuard = workerData?.guard ?? createGuard()
  if (Atomics.compareExchange(guard, 0, free, guarded) !== free) throw new Error('the thread is being terminated')
  try {
    return work()
  } finally {
    Atomics.store(guard, 0, free)
    Atomics.notify(guard, 0)
  }
}
