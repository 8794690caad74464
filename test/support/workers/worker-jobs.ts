// The jobs of the worker pool's own tests.

import { threadId } from 'node:worker_threads'
import { serveJobs } from '../../../src/platform/event-loop/workers/serve-jobs.ts'
import type { CallBack } from '../../../src/platform/event-loop/workers/worker-protocol.ts'

const jobs = {
  thread: () => threadId,
  double: (value: number) => value * 2,
  fail: (message: string) => {
    throw new Error(message)
  },
  parse: (text: string): unknown => JSON.parse(text),
  /** Never ends, because the exception is not caught. */
  parseLater: (text: string) => new Promise(() => setImmediate(() => JSON.parse(text))),
  notCloneable: () => () => 0,
  ask: async (question: string, callBack: CallBack) => `the answer is ${await callBack(question)}`,
  exit: () => process.exit(3),
  /** Never ends. */
  loop: () => {
    for (;;);
  },
  /** Fills the heap. */
  fill: () => {
    const filled: string[][] = []
    for (;;) filled.push(Array.from({ length: 1000 }, String))
  },
}

export type TestJobs = typeof jobs

serveJobs(jobs)
