// The queue for work that several receivers wait for: flushes, escalations, retries, services and worker threads. One
// receiver's storm must not delay the page of another, so the receivers take turns.

/** Whose work an item is: the name of a receiver. All other work shares `undefined`. */
export type QueueKey = string | undefined

interface Link<T> {
  readonly item: T
  next: Link<T> | undefined
}

/** The items of one key, from the oldest to the newest. */
interface Line<T> {
  readonly queueKey: QueueKey
  first: Link<T>
  last: Link<T>
}

/** A round-robin queue. The items of one key keep their order. */
export class FairQueue<T> {
  /** In the order of their turns. A key without items has no line. */
  readonly #lines = new Map<QueueKey, Line<T>>()

  get isEmpty(): boolean {
    return this.#lines.size === 0
  }

  add(item: T, queueKey: QueueKey): void {
    const link: Link<T> = { item, next: undefined }
    const line = this.#lines.get(queueKey)
    if (line === undefined) this.#lines.set(queueKey, { queueKey, first: link, last: link })
    else {
      line.last.next = link
      line.last = link
    }
  }

  /** Lets all other keys go before this one. */
  moveToBack(queueKey: QueueKey): void {
    const line = this.#lines.get(queueKey)
    if (line !== undefined && this.#lines.delete(queueKey)) this.#lines.set(queueKey, line)
  }

  /** Removes and returns the oldest item of the key whose turn it is. Undefined if there is none. */
  take(): T | undefined {
    const line = this.#lines.values().next().value
    if (line === undefined) return undefined
    const { first, queueKey } = line
    // A key with further items goes to the back.
    if (first.next === undefined || this.#lines.size > 1) this.#lines.delete(queueKey)
    if (first.next !== undefined) {
      line.first = first.next
      this.#lines.set(queueKey, line)
    }
    // Otherwise, one link in the old generation of the heap would keep all later ones alive until the next full
    // collection.
    first.next = undefined
    return first.item
  }
}
