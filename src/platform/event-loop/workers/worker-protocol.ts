// The messages between a WorkerPool and its threads. A running job can send requests to the thread that has started the
// job. It does so for work that only that thread can do, such as sending data over a connection.

import { type BugReport, reportIfBug } from '../../bug-reports.ts'

/** A message from the pool to a thread. */
export type ToWorker =
  | { readonly type: 'run'; readonly id: number; readonly job: string; readonly input: unknown }
  | { readonly type: 'reply'; readonly call: number; readonly value: unknown }
  | { readonly type: 'refuse'; readonly call: number; readonly error: unknown }

/** A message from a thread to the pool. */
export type FromWorker =
  | { readonly type: 'done'; readonly id: number; readonly output: unknown }
  | { readonly type: 'failed'; readonly id: number; readonly error: unknown }
  | { readonly type: 'call'; readonly id: number; readonly call: number; readonly request: unknown }
  | { readonly type: 'bug'; readonly report: BugReport }

/**
 * Sends a request to the thread that has started the job, and resolves with the answer. Rejects when that thread
 * answers with an error.
 */
export type CallBack = (request: unknown) => Promise<unknown>

/** Marks a buffer in the output of the job. It is then moved to the thread that started the job, and not copied. */
export type MoveBuffer = (buffer: ArrayBuffer) => void

/**
 * The jobs that a worker thread can run, by name. Inputs, outputs and errors are structured clones, so they have no
 * methods and no private fields.
 */
// biome-ignore lint/suspicious/noExplicitAny: the pool derives the types of inputs and outputs from each job.
export type Jobs = Readonly<Record<string, (input: any, callBack: CallBack, move: MoveBuffer) => unknown>>

/**
 * A plain Error with the message of `error`, for another thread. An error of a custom class would lose its class and
 * properties on the way, and an error whose `cause` contains a function cannot be cloned at all. So a bug is
 * reported here, while its class and stack are known.
 */
export function cloneableError(error: unknown, job: string): Error {
  return new Error(reportIfBug(error, `job ${job}`))
}
