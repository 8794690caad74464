// Runs jobs that would block the event loop in worker threads. Each kind of work has a pool of its own. Expensive work
// of one kind, which an attacker may have caused, therefore does not delay the others.
//
// Unlike in piscina, its time limits and idle times come from the Clock, so that tests advance them.

import { type Transferable, Worker } from 'node:worker_threads'
import { type Duration, minute, second } from '../../../model/time/instant.ts'
import { forwardBugReport, reportIfBug } from '../../bug-reports.ts'
import { type Clock, processCpuTime, type Timer } from '../clock.ts'
import { FairQueue, type QueueKey } from '../fair-queue.ts'
import { type CallBack, cloneableError, type FromWorker, type Jobs, type ToWorker } from './worker-protocol.ts'

/** A thread that has not finished its job after this time is taken to hang, unless the job has a limit of its own. */
const hangTime: Duration = 10 * minute

/** The thread ended before it finished the job. It ran out of memory, crashed, or was terminated after `maxTime`. */
export class WorkerEndedError extends Error {
  override readonly name = 'WorkerEndedError'
}

/** The job has exceeded `maxCpuTime` or `maxHeap`. Unlike other ends of a thread, this is due to the input. */
export class JobTooExpensiveError extends WorkerEndedError {}

/** The job was not accepted, because `maxWaiting` jobs are already waiting. */
export class WorkerBusyError extends Error {
  override readonly name = 'WorkerBusyError'
}

/** What the pool needs of a Worker. Its events are `message`, `error` and `exit`. */
export interface PoolWorker extends NodeJS.EventEmitter, Pick<Worker, 'ref' | 'unref'> {
  postMessage(message: ToWorker, transfer: readonly Transferable[]): void
  terminate(): unknown
  /** How long a child process has computed so far. For a thread, the CPU time of this process counts. */
  cpuTime?(): Duration
}

export interface WorkerPoolOptions {
  readonly clock: Clock
  /** The module that each thread runs. It must call `serveJobs`. */
  readonly file: URL
  /** The maximum number of threads. Default: 1. */
  readonly threads?: number
  /** The maximum number of jobs that wait for a thread. Default: unlimited. */
  readonly maxWaiting?: number
  /**
   * The maximum heap size of each thread, in MiB. A job that needs more memory fails, and the process continues.
   * Default: the limit of Node.js.
   */
  readonly maxHeap?: number
  /** Starts something else in place of a thread, such as a child process. */
  readonly startWorker?: (file: URL) => PoolWorker
  /** The pool terminates a thread that was idle for this long, to free its memory. Default: a minute. */
  readonly idleTime?: Duration
}

export interface JobOptions {
  /**
   * Cancels the job. The pool terminates the thread of a running job, because a computation cannot be interrupted
   * otherwise.
   */
  readonly signal?: AbortSignal
  /**
   * The maximum run time of the job, without the time that it waits for a thread. After this time, the job fails.
   * Default: ten minutes.
   */
  readonly maxTime?: Duration
  /**
   * Limits the cost of the input. The job fails once it has run for this long, and has also had this much CPU time. So
   * with a tenth of a core, a limit of 5 s ends it after 50 s.
   */
  readonly maxCpuTime?: Duration
  /**
   * Whether the job needs much memory. The pool runs only one such job at a time, though other jobs beside it, and then
   * ends its thread to free the memory. Default: false.
   */
  readonly isLarge?: boolean
  /** Whose job it is. The keys take turns at the threads. */
  readonly queueKey?: QueueKey
  /**
   * Buffers and ports of the input that are moved to the thread instead of copied. The caller must not use them
   * afterwards.
   */
  readonly transfer?: readonly Transferable[]
  /** Called when the job calls its `callBack` parameter. The job receives the result. */
  readonly onCall?: CallBack
}

interface Task {
  readonly job: string
  readonly input: unknown
  readonly options: JobOptions
  readonly resolve: (output: unknown) => void
  readonly reject: (error: unknown) => void
}

/** A thread and the task that it is running. */
interface Thread {
  readonly worker: PoolWorker
  task?: Task | undefined
  /**
   * The timer that terminates the thread. It fires after `maxTime` while a task is running, and otherwise after
   * `idleTime`.
   */
  timer?: Timer
}

/**
 * Starts threads when there is work, replaces threads that have crashed, and terminates idle threads. `J` is the type
 * of the jobs that the module `file` serves.
 */
export class WorkerPool<J extends Jobs> implements AsyncDisposable {
  readonly #options: WorkerPoolOptions
  readonly #threads = new Set<Thread>()
  readonly #waiting = new Set<Task>()
  /**
   * The order of the waiting tasks. A cancelled task stays here until its turn. Large tasks have their own queue, so
   * that others can pass them.
   */
  readonly #queues = { large: new FairQueue<Task>(), ordinary: new FairQueue<Task>() }
  #lastId = 0
  #isClosed = false

  constructor(options: WorkerPoolOptions) {
    this.#options = options
  }

  /**
   * Runs a job in a thread. The jobs of one key start in the order of the calls. Rejects with the error of the job,
   * with the reason of `signal`, with a WorkerEndedError, or with a WorkerBusyError. The error of a job keeps its
   * message, but not its class.
   */
  run<K extends keyof J & string>(
    job: K,
    input: Parameters<J[K]>[0],
    options: JobOptions = {},
  ): Promise<Awaited<ReturnType<J[K]>>> {
    const { signal } = options
    const { maxWaiting = Number.POSITIVE_INFINITY } = this.#options
    return new Promise((resolve, reject) => {
      if (signal?.aborted === true) return reject(signal.reason)
      if (this.#isClosed) return reject(new WorkerEndedError('the worker pool is closed'))
      const onAbort = (): void => this.#abort(task, signal?.reason)
      const settled = (): void => signal?.removeEventListener('abort', onAbort)
      const task: Task = {
        job,
        input,
        options,
        resolve(output) {
          settled()
          resolve(output as Awaited<ReturnType<J[K]>>)
        },
        reject(error) {
          settled()
          reject(error)
        },
      }
      signal?.addEventListener('abort', onAbort, { once: true })
      this.#waiting.add(task)
      this.#queues[options.isLarge ? 'large' : 'ordinary'].add(task, options.queueKey)
      this.#assign()
      if (this.#waiting.size > maxWaiting && this.#waiting.delete(task))
        task.reject(new WorkerBusyError(`${maxWaiting} jobs are waiting already`))
    })
  }

  /** Terminates all threads. All running, waiting and later jobs reject. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true
    for (const task of this.#waiting) task.reject(new WorkerEndedError('the worker pool is closed'))
    this.#waiting.clear()
    await Promise.all(
      [...this.#threads].map((thread) => this.#end(thread, new WorkerEndedError('the worker pool is closed'))),
    )
  }

  /** Gives waiting tasks to idle threads. Starts new threads if necessary, up to the maximum. */
  #assign(): void {
    const { large, ordinary } = this.#queues
    while (this.#hasRoom()) {
      const task = (this.#isLargeRunning() ? undefined : large.take()) ?? ordinary.take()
      if (task === undefined) return
      if (this.#waiting.delete(task)) this.#start(this.#idleThread() ?? this.#startThread(), task)
    }
  }

  #hasRoom(): boolean {
    return this.#threads.size < (this.#options.threads ?? 1) || this.#idleThread() !== undefined
  }

  #isLargeRunning(): boolean {
    for (const { task } of this.#threads) if (task?.options.isLarge === true) return true
    return false
  }

  #idleThread(): Thread | undefined {
    return this.#threads.values().find(({ task }) => task === undefined)
  }

  #startThread(): Thread {
    const { file, maxHeap, startWorker } = this.#options
    const worker: PoolWorker =
      startWorker?.(file) ??
      new Worker(file, { resourceLimits: maxHeap === undefined ? {} : { maxOldGenerationSizeMb: maxHeap } })
    const thread: Thread = { worker }
    this.#threads.add(thread)
    worker.on('message', (message: FromWorker) => this.#receive(thread, message))
    worker.on('error', (error: NodeJS.ErrnoException) => {
      const message = `the worker thread ended: ${reportIfBug(error, 'thread')}`
      const isOutOfMemory = error.code === 'ERR_WORKER_OUT_OF_MEMORY'
      void this.#end(thread, isOutOfMemory ? new JobTooExpensiveError(message) : new WorkerEndedError(message))
    })
    worker.on('exit', () => void this.#end(thread, new WorkerEndedError('the worker thread ended')))
    return thread
  }

  #start(thread: Thread, task: Task): void {
    thread.timer?.cancel()
    thread.task = task
    thread.worker.ref()
    thread.timer = this.#limitTime(thread, task.options)
    try {
      this.#send(thread, { type: 'run', id: ++this.#lastId, job: task.job, input: task.input }, task.options.transfer)
    } catch (error) {
      // The input contains a value that cannot be cloned.
      this.#free(thread)
      task.reject(error)
    }
  }

  /** Ends the thread when its job exceeds a time limit, unless the returned timer is cancelled. */
  #limitTime(thread: Thread, { maxTime = hangTime, maxCpuTime }: JobOptions): Timer {
    const { clock } = this.#options
    const timeout = clock.at(clock.now() + maxTime, () => {
      void this.#end(thread, new WorkerEndedError(`the job took longer than ${maxTime} ms`))
    })
    if (maxCpuTime === undefined) return timeout
    const cpuTime = (): Duration => thread.worker.cpuTime?.() ?? processCpuTime()
    const limit = cpuTime() + maxCpuTime
    const check = (): void => {
      if (cpuTime() < limit) nextCheck = clock.at(clock.now() + second, check)
      else void this.#end(thread, new JobTooExpensiveError(`it needs more than ${maxCpuTime / second} s of CPU time`))
    }
    let nextCheck = clock.at(clock.now() + maxCpuTime, check)
    return {
      cancel() {
        timeout.cancel()
        nextCheck.cancel()
      },
    }
  }

  #receive(thread: Thread, message: FromWorker): void {
    if (message.type === 'bug') return void forwardBugReport(message.report)
    const { task } = thread
    if (task === undefined) return
    switch (message.type) {
      case 'done':
        this.#free(thread)
        task.resolve(message.output)
        break
      case 'failed':
        this.#free(thread)
        task.reject(message.error)
        break
      case 'call':
        void this.#answer(thread, task, message.call, message.request)
        break
      default:
        message satisfies never
    }
  }

  async #answer(thread: Thread, task: Task, call: number, request: unknown): Promise<void> {
    try {
      if (task.options.onCall === undefined) throw new Error(`nothing answers the calls of ${task.job}`)
      const value = await task.options.onCall(request)
      this.#send(thread, { type: 'reply', call, value })
    } catch (error) {
      this.#send(thread, { type: 'refuse', call, error: cloneableError(error, task.job) })
    }
  }

  #send(thread: Thread, message: ToWorker, transfer: readonly Transferable[] = []): void {
    if (this.#threads.has(thread)) thread.worker.postMessage(message, transfer)
  }

  /**
   * Gives the next waiting task to a thread that has finished its task. Terminates the thread when no task arrives
   * within `idleTime`.
   */
  #free(thread: Thread): void {
    const { clock, idleTime = 60_000 } = this.#options
    thread.timer?.cancel()
    const wasLarge = thread.task?.options.isLarge === true
    thread.task = undefined
    if (wasLarge) return void this.#end(thread, new WorkerEndedError('idle'))
    // `unref` allows the process to exit although this thread is still running.
    thread.worker.unref()
    thread.timer = clock.at(clock.now() + idleTime, () => void this.#end(thread, new WorkerEndedError('idle')))
    this.#assign()
  }

  #abort(task: Task, reason: unknown): void {
    if (this.#waiting.delete(task)) task.reject(reason)
    for (const thread of this.#threads) if (thread.task === task) void this.#end(thread, reason)
  }

  /** Terminates the thread, and rejects its task with `error`. Other threads continue with the waiting tasks. */
  async #end(thread: Thread, error: unknown): Promise<void> {
    if (!this.#threads.delete(thread)) return
    thread.timer?.cancel()
    thread.task?.reject(error)
    this.#assign()
    await thread.worker.terminate()
  }
}
