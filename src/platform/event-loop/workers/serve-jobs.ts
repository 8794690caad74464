// Runs in a worker thread or in a child process, and executes the jobs that a WorkerPool sends to it.

import { parentPort } from 'node:worker_threads'
import { onBugReport, reportIfBug } from '../../bug-reports.ts'
import { cloneableError, type FromWorker, type Jobs, type ToWorker } from './worker-protocol.ts'

interface PendingCall {
  readonly resolve: (value: unknown) => void
  readonly reject: (error: unknown) => void
}

/** Receives jobs from the pool that has started this worker, and runs them. Throws outside a worker. */
export function serveJobs(jobs: Jobs): void {
  if (parentPort === null && process.send === undefined) throw new Error('jobs are served in workers only')
  const port: { on(event: 'message', listener: (message: ToWorker) => void): void } = parentPort ?? process
  const calls = new Map<number, PendingCall>()
  let lastCall = 0
  const send = (message: FromWorker, moved: readonly ArrayBuffer[] = []): void => {
    if (parentPort === null) process.send?.(message)
    else parentPort.postMessage(message, [...moved])
  }
  onBugReport((report) => send({ type: 'bug', report }))
  // The pool receives the uncaught exception of a thread, but not that of a process.
  if (parentPort === null) process.on('uncaughtExceptionMonitor', (error) => reportIfBug(error, 'child process'))

  async function run(id: number, name: string, input: unknown): Promise<void> {
    const callBack = (request: unknown): Promise<unknown> =>
      new Promise((resolve, reject) => {
        const call = ++lastCall
        calls.set(call, { resolve, reject })
        send({ type: 'call', id, call, request })
      })
    try {
      const job = jobs[name]
      if (job === undefined) throw new Error(`there is no job ${name}`)
      const moved: ArrayBuffer[] = []
      const output = await job(input, callBack, (buffer) => moved.push(buffer))
      send({ type: 'done', id, output }, moved)
    } catch (error) {
      send({ type: 'failed', id, error: cloneableError(error, name) })
    }
  }

  port.on('message', (message: ToWorker) => {
    switch (message.type) {
      case 'run':
        void run(message.id, message.job, message.input)
        break
      case 'reply':
        calls.get(message.call)?.resolve(message.value)
        calls.delete(message.call)
        break
      case 'refuse':
        calls.get(message.call)?.reject(message.error)
        calls.delete(message.call)
        break
      default:
        message satisfies never
    }
  })
}
