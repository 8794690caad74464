// A counting semaphore that serves its callers in the order of their requests. The package p-queue is not used, because
// every notification passes through a semaphore, and thousands may wait. p-queue takes 5 to 10 µs more for each
// notification, and 1 kB more memory for each that waits.

/** A caller that waits for a permit. `next` is the caller behind it in the queue. */
interface Waiter {
  readonly admit: () => void
  next: Waiter | undefined
}

export class Semaphore {
  #available: number
  #first: Waiter | undefined
  #last: Waiter | undefined

  /** @param permits how many callers may hold a permit at the same time */
  constructor(permits: number) {
    this.#available = permits
  }

  /**
   * Acquires a permit. Returns undefined if a permit is free. Otherwise, returns a promise that resolves when the
   * caller has a permit.
   */
  acquire(): Promise<void> | undefined {
    if (this.#available > 0) {
      this.#available--
      return undefined
    }
    return new Promise((admit) => {
      const waiter: Waiter = { admit, next: undefined }
      if (this.#last === undefined) this.#first = waiter
      else this.#last.next = waiter
      this.#last = waiter
    })
  }

  /** Releases a permit. The caller that has waited longest gets the permit. */
  release(): void {
    const next = this.#first
    if (next !== undefined) {
      this.#first = next.next
      if (this.#first === undefined) this.#last = undefined
      // Otherwise, one waiter in the old generation of the heap would keep all later ones alive until the next full collection.
      next.next = undefined
      next.admit()
      return
    }
    this.#available++
  }
}
