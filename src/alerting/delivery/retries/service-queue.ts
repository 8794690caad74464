// The queue of one service, in which the attempts of all groups and receivers wait. It limits how many run at once, and
// holds them all back while the service is paused. A 429 with `Retry-After` or a refused login pauses the service. A
// 400 for one message does not.

import PQueue, { type Queue, type QueueAddOptions } from 'p-queue'
import type { FailedAttempt } from '../../../integrations/integration.ts'
import { maxPause } from '../../../model/longest-waits.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import type { Clock, Timer } from '../../../platform/event-loop/clock.ts'
import { FairQueue, type QueueKey } from '../../../platform/event-loop/fair-queue.ts'
import { Backoff } from './backoff.ts'

/** Why a service gets no attempts, and when it gets the next one. */
export interface Pause extends Pick<FailedAttempt, 'reason' | 'error' | 'isClientRefused'> {
  readonly until: Instant
}

export interface ServiceQueueOptions {
  readonly clock: Clock
  /** For the jitter of the back-off. */
  readonly random: () => number
  /** How many attempts may run at once. */
  readonly limit: number
}

export class ServiceQueue {
  readonly #clock: Clock
  readonly #limit: number
  readonly #backoff: Backoff
  readonly #tasks = new FairQueue<Task>()
  readonly #queue: PQueue<FairOrder, TaskOptions>
  /** The receivers that have had a success, the most recent last. */
  readonly #served = new Set<QueueKey>()
  /** The waiting slots that have not been told of a pause yet. */
  readonly #unaware = new Set<QueueSlot>()
  #pause: Pause | undefined
  #pausedAt: Instant = 0
  #timer: Timer | undefined
  #isClosed = false
  /** Whether an attempt hangs or has hung, and the service has answered none in time since. */
  isUnresponsive = false

  constructor({ clock, random, limit }: ServiceQueueOptions) {
    this.#clock = clock
    this.#limit = limit
    this.#backoff = new Backoff(random)
    this.#queue = new PQueue({ concurrency: limit, queueClass: FairOrder.bind(undefined, this.#tasks) })
  }

  /** The current pause. After a refused login, it counts as lasting until an attempt has got another answer. */
  get pause(): Pause | undefined {
    return this.#pause
  }

  /** Queues one attempt. If there is room, the slot is admitted before this method returns. */
  enter(receiver: string): QueueSlot {
    const slot = new QueueSlot(this)
    const admit = (): Promise<void> | undefined => {
      this.#unaware.delete(slot)
      return slot.admit()
    }
    void this.#queue.add(admit, { queueKey: receiver })
    if (!slot.isAdmitted && this.#pause === undefined) this.#unaware.add(slot)
    return slot
  }

  /**
   * Call this with the result of each attempt, before its slot is freed. If a failure pauses the service, returns for
   * how long.
   * @param failure undefined after a success
   */
  report(receiver: string, failure: FailedAttempt | undefined): Duration | undefined {
    if (this.#isClosed) return undefined
    const { isPaused } = this.#queue
    if (failure === undefined) {
      this.#backoff.reset()
      this.#served.delete(receiver)
      this.#served.add(receiver)
    }
    if (failure?.isClientRefused) {
      if (!isPaused) return this.#begin(failure, failure.after ?? Math.min(this.#backoff.next(), maxPause))
    } else if (failure?.retry && failure.after && !failure.isOwnPause) {
      return this.#begin(failure, Math.min(failure.after, maxPause))
    } else if (!isPaused && this.#queue.concurrency < this.#limit) {
      this.#pause = undefined
      this.#queue.concurrency = Math.min(2 * this.#queue.concurrency, this.#limit)
    }
    return undefined
  }

  /**
   * Call this when an attempt hangs. After a 429, only one attempt runs at a time. If each of them hung for 10 s, 100
   * groups would take 17 minutes, so the full number of parallel attempts is allowed again.
   */
  reportSlow(): void {
    this.isUnresponsive = true
    if (this.#queue.isPaused) return
    this.#pause = undefined
    this.#queue.concurrency = this.#limit
  }

  /** Ends the pause, if there is one. One attempt then probes the service. */
  resume(): void {
    if (!this.#queue.isPaused) return
    this.#timer?.cancel()
    if (!this.#pause?.isClientRefused) this.#pause = undefined
    // A service may accept only one message between two pauses. It goes to the receiver whose last success is oldest.
    for (const receiver of this.#served) this.#tasks.moveToBack(receiver)
    this.#queue.start()
  }

  /** Ends the pause, and allows no further one. */
  close(): void {
    this.#isClosed = true
    this.#timer?.cancel()
    this.#pause = undefined
    this.#queue.concurrency = this.#limit
    this.#queue.start()
  }

  /**
   * Begins a pause, or extends it. Afterwards, one attempt probes the service, and each that is not refused doubles
   * their number. Providers lock an account after many refused logins, and a service that has just throttled would
   * refuse most of a burst.
   */
  #begin(failure: FailedAttempt, length: Duration): Duration | undefined {
    const { isPaused } = this.#queue
    const now = this.#clock.now()
    const until = now + length
    // Attempts that were under way may each answer 429 later. One that would extend the pause beyond `maxPause` is
    // ignored.
    if (isPaused && (until <= (this.#pause?.until ?? 0) || until > this.#pausedAt + maxPause)) return undefined
    if (!isPaused) this.#pausedAt = now
    this.#queue.pause()
    this.#queue.concurrency = 1
    this.#pause = { ...failure, until }
    this.#timer?.cancel()
    this.#timer = this.#clock.at(until, () => this.resume())
    // Timers spread the work of thousands of waiting groups over several event loop iterations.
    for (const slot of this.#unaware) this.#clock.at(now, () => slot.wake())
    this.#unaware.clear()
    return isPaused ? undefined : until - now
  }
}

/** One attempt's slot in the queue of a service. Once admitted, it counts towards the limit until `leave`. */
export class QueueSlot {
  readonly queue: ServiceQueue
  #state: 'waiting' | 'admitted' | 'left' = 'waiting'
  #wake: (() => void) | undefined
  #release: (() => void) | undefined

  constructor(queue: ServiceQueue) {
    this.queue = queue
  }

  get isWaiting(): boolean {
    return this.#state === 'waiting'
  }

  get isAdmitted(): boolean {
    return this.#state === 'admitted'
  }

  /** Resolves when the slot is admitted or left, or when a pause has begun. */
  changed(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve
    })
  }

  /** May be called at any time, and more than once. */
  leave(): void {
    this.#state = 'left'
    this.#release?.()
    this.wake()
  }

  /** Only for the queue. The result resolves when the slot is left. */
  admit(): Promise<void> | undefined {
    if (this.#state === 'left') return undefined
    this.#state = 'admitted'
    this.wake()
    return new Promise((resolve) => {
      this.#release = resolve
    })
  }

  /** Only for the queue. */
  wake(): void {
    this.#wake?.()
  }
}

type Task = () => Promise<unknown>

interface TaskOptions extends QueueAddOptions {
  readonly queueKey?: QueueKey
}

/** The order of a p-queue in which the receivers take turns. */
class FairOrder implements Queue<Task, TaskOptions> {
  readonly #tasks: FairQueue<Task>
  size = 0
  // p-queue needs these only for priorities and signals, which no task has.
  readonly filter = unsupported
  readonly setPriority = unsupported
  readonly remove = unsupported

  constructor(tasks: FairQueue<Task>) {
    this.#tasks = tasks
  }

  enqueue(task: Task, options?: TaskOptions): void {
    this.#tasks.add(task, options?.queueKey)
    this.size++
  }

  dequeue(): Task | undefined {
    if (this.size > 0) this.size--
    return this.#tasks.take()
  }
}

function unsupported(): never {
  throw new Error('the queue of a service has neither priorities nor signals')
}
