// A counting semaphore at which the parties take turns. The package p-queue is not used, because every notification passes through a semaphore, and
// thousands may wait. p-queue takes 5 to 10 µs more for each notification, and 1 kB more memory for each that waits.

import { FairQueue, type Party } from './fair-queue.ts'

export class Semaphore {
  #available: number
  readonly #waiting = new FairQueue<() => void>()

  /** @param permits how many callers may hold a permit at the same time */
  constructor(permits: number) {
    this.#available = permits
  }

  /** Acquires a permit. Returns undefined if a permit is free. Otherwise, returns a promise that resolves when the caller has a permit. */
  acquire(party?: Party): Promise<void> | undefined {
    if (this.#available === 0) return new Promise((admit) => this.#waiting.add(admit, party))
    this.#available--
    return undefined
  }

  /** Releases a permit. The party whose turn it is gets it, for the caller that has waited longest. */
  release(): void {
    const admit = this.#waiting.take()
    if (admit === undefined) this.#available++
    else admit()
  }
}
