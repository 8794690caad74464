// Runs the jobs of `npm run whole` in child processes.

import { fork } from 'node:child_process'
import { once } from 'node:events'
import type { jobs } from './worker.ts'

type Jobs = typeof jobs

export interface Worker extends Disposable {
  run<Name extends keyof Jobs>(name: Name, ...input: Parameters<Jobs[Name]>): ReturnType<Jobs[Name]>
}

/**
 * The process starts with the first job.
 * @param folder the `test/whole` of the revision to run
 */
export function workerIn(folder = import.meta.dirname): Worker {
  let child: ReturnType<typeof fork> | undefined
  const run = async (...job: unknown[]) => {
    child ??= fork(`${folder}/worker.ts`).once('exit', (code) => code && process.exit(1))
    child.send(job)
    return (await once(child, 'message'))[0]
  }
  return { run: run as Worker['run'], [Symbol.dispose]: () => void child?.kill() }
}

/** Runs a loop on each core. The loops share the items. Prints the progress. */
export async function inParallel<T>(
  items: readonly T[],
  cores: number,
  loop: (next: Iterable<T>) => Promise<void>,
): Promise<void> {
  let taken = 0
  function* next() {
    while (taken < items.length) {
      if (taken > 0 && taken % 500 === 0) process.stderr.write(`${taken} of ${items.length}\n`)
      yield items[taken++] as T
    }
  }
  await Promise.all(Array.from({ length: cores }, () => loop(next())))
}
