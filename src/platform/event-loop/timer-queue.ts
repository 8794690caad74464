// Timers that run by the monotonic clock. When many timers are due together, their keys take turns, and the timers of
// one key run in the order in which they became due. Only as many run in one event loop iteration as the time budget
// allows.

import type { Duration } from '../../model/time/instant.ts'
import { budgets } from './budgets.ts'
import { FairQueue, type QueueKey } from './fair-queue.ts'
import { runInNextIteration } from './next-iteration.ts'

/** A timer that was set. `cancel` does nothing when the timer has already run or was already cancelled. */
export interface Timer {
  cancel(): void
}

/**
 * The longest delay that setTimeout supports, in milliseconds (24.8 days). With a longer delay, Node.js would run the
 * timer after 1 ms.
 */
const maxTimeout = 2 ** 31 - 1

/**
 * Sets timers, and runs those that are due. All of them share one timeout of Node.js. Each alert group always has a
 * timer, and a timeout of its own would take several times the memory.
 */
export class TimerQueue {
  readonly #monotonic: () => Duration
  readonly #timers = new TimerHeap()
  /** The timers that have become due, and have left the heap. */
  readonly #due = new FairQueue<QueuedTimer>()
  #lastOrder = 0
  #timeout: NodeJS.Timeout | undefined
  /**
   * When `#runDue` is called next. Negative infinity stands for the next iteration, and positive infinity for never.
   */
  #wakeUpAt = Number.POSITIVE_INFINITY

  /** @param monotonic returns the time of the monotonic clock, in milliseconds */
  constructor(monotonic: () => Duration) {
    this.#monotonic = monotonic
  }

  /**
   * Runs `task` once at `due`, a time of the monotonic clock. If `due` is past, `task` runs in the next event loop
   * iteration.
   */
  set(due: Duration, task: () => void, queueKey?: QueueKey): Timer {
    const now = this.#monotonic()
    const timer = new QueuedTimer(this.#remove, {
      // Math.max would let NaN into the heap, which would then lose its order.
      due: due > now ? due : now,
      order: ++this.#lastOrder,
      task,
      queueKey,
    })
    this.#timers.add(timer)
    if (timer.due < this.#wakeUpAt) this.#sleepUntil(timer.due)
    return timer
  }

  readonly #remove = (timer: QueuedTimer): void => {
    this.#timers.delete(timer)
    // Without timers, the timeout must not keep the process alive.
    if (this.#timers.first === undefined && Number.isFinite(this.#wakeUpAt)) this.#sleepUntil(Number.POSITIVE_INFINITY)
  }

  #sleepUntil(time: Duration): void {
    clearTimeout(this.#timeout)
    const wait = time - this.#monotonic()
    this.#wakeUpAt = wait > 0 ? time : Number.NEGATIVE_INFINITY
    // setTimeout would delay a timer that is already due by at least a millisecond.
    if (wait <= 0) runInNextIteration(this.#runDue)
    else if (Number.isFinite(wait)) this.#timeout = setTimeout(this.#runDue, Math.min(wait, maxTimeout))
  }

  /**
   * Runs due timers until the budget is exhausted. There may be none, for example because setTimeout can fire a
   * millisecond early.
   */
  readonly #runDue = (): void => {
    this.#wakeUpAt = Number.NEGATIVE_INFINITY
    const start = this.#monotonic()
    try {
      // Timers that the tasks set run in a later iteration.
      for (let count = 0; count < budgets.shortSteps; count++) {
        const timer = this.#timers.first
        if (timer === undefined || timer.due > start) break
        this.#timers.delete(timer)
        this.#due.add(timer, timer.queueKey)
      }
      do this.#due.take()?.task?.()
      while (!this.#due.isEmpty && this.#monotonic() - start < budgets.timers)
    } finally {
      this.#sleepUntil(this.#due.isEmpty ? (this.#timers.first?.due ?? Number.POSITIVE_INFINITY) : start)
    }
  }
}

class QueuedTimer implements Timer {
  /** A time of the monotonic clock. */
  readonly due: Duration
  /** Decides between timers that are due at the same time. */
  readonly order: number
  readonly queueKey: QueueKey
  /** Undefined once the timer is cancelled. */
  task: (() => void) | undefined
  /** Its index in the heap, or -1 once it has left the heap. */
  index = -1
  readonly #remove: (timer: QueuedTimer) => void

  constructor(
    remove: (timer: QueuedTimer) => void,
    { due, order, task, queueKey }: Pick<QueuedTimer, 'due' | 'order' | 'task' | 'queueKey'>,
  ) {
    this.#remove = remove
    this.due = due
    this.order = order
    this.task = task
    this.queueKey = queueKey
  }

  cancel(): void {
    this.task = undefined
    if (this.index >= 0) this.#remove(this)
  }

  precedes(other: QueuedTimer): boolean {
    return this.due < other.due || (this.due === other.due && this.order < other.order)
  }
}

/** A binary min-heap from which any timer can be deleted in logarithmic time. */
class TimerHeap {
  readonly #timers: QueuedTimer[] = []

  get first(): QueuedTimer | undefined {
    return this.#timers[0]
  }

  add(timer: QueuedTimer): void {
    timer.index = this.#timers.push(timer) - 1
    this.#siftUp(timer)
  }

  delete(timer: QueuedTimer): void {
    const last = this.#timers.at(-1) ?? timer
    this.#swap(timer, last)
    this.#timers.pop()
    timer.index = -1
    if (last === timer) return
    this.#siftUp(last)
    this.#siftDown(last)
  }

  #siftUp(timer: QueuedTimer): void {
    while (timer.index > 0) {
      const parent = this.#timers[(timer.index - 1) >> 1]
      if (parent === undefined || parent.precedes(timer)) return
      this.#swap(timer, parent)
    }
  }

  #siftDown(timer: QueuedTimer): void {
    for (;;) {
      const left = this.#timers[2 * timer.index + 1]
      const right = this.#timers[2 * timer.index + 2]
      const child = left !== undefined && right?.precedes(left) ? right : left
      if (child === undefined || timer.precedes(child)) return
      this.#swap(timer, child)
    }
  }

  #swap(one: QueuedTimer, other: QueuedTimer): void {
    const { index } = one
    one.index = other.index
    other.index = index
    this.#timers[one.index] = one
    this.#timers[other.index] = other
  }
}
