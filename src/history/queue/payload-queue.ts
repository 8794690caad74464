// The payloads that wait to be written, outside of the JavaScript heap. As strings, they would live long enough for the garbage collector to
// copy them twice, and then to need a full collection. The memory is shared, so the history's thread reads them without a copy.

/** The most bytes that UTF-8 needs for a UTF-16 code unit. */
const maxBytesPerUnit = 3

/** A first-in, first-out queue of texts in UTF-8. The caller remembers where each of them ends. */
export class PayloadQueue {
  readonly #capacity: number
  /** Allocated for the first text. The operating system provides memory only for the part that has been used. */
  #buffer: Buffer | undefined
  #size = 0

  /** @param capacity in bytes */
  constructor(capacity: number) {
    this.#capacity = capacity
  }

  /** The size of all texts, in bytes. */
  get size(): number {
    return this.#size
  }

  /** Appends a text, and returns its size in bytes. Returns 0 and appends nothing if the text may not fit. */
  push(text: string): number {
    if (this.#size + maxBytesPerUnit * text.length > this.#capacity) return 0
    this.#buffer ??= Buffer.from(new SharedArrayBuffer(this.#capacity))
    const size = this.#buffer.write(text, this.#size)
    this.#size += size
    return size
  }

  /** Returns the first bytes, which stay valid until `drop` is called. Undefined if the queue has never had a text. */
  peek(size: number): Uint8Array | undefined {
    return this.#buffer?.subarray(0, size)
  }

  /** Removes the first bytes. */
  drop(size: number): void {
    this.#buffer?.copyWithin(0, size, this.#size)
    this.#size -= size
  }
}
