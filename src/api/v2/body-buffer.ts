// Collects the parts of a request body. The parts of a large body are copied into one buffer as they arrive. Joining
// them at the end would block the event loop, and take twice the memory.

/** In bytes. Smaller bodies are joined at the end, because most of them arrive in one part. */
const maxJoined = 2_097_152

/**
 * In bytes. The allocator of the C library (glibc) returns a buffer of this size to the system when it is freed. A
 * smaller one would leave gaps in the heap, and a few dozen of them would take hundreds of megabytes. Only the bytes
 * that are written take memory.
 */
const minAllocation = 33 * 1_048_576

export class BodyBuffer {
  readonly #maxSize: number
  #parts: Buffer[] = []
  /** Contains all parts of a body that is larger than `maxJoined`. Undefined for smaller bodies. */
  #whole: Buffer<ArrayBuffer> | undefined
  #size = 0

  /**
   * @param maxSize the size of the whole body, or the maximum size if the size is unknown. A large maximum costs no
   * memory, because the system provides memory only for bytes that are written.
   */
  constructor(maxSize: number) {
    this.#maxSize = maxSize
  }

  get size(): number {
    return this.#size
  }

  /**
   * Adds the next part, which must not be used afterwards.
   * @throws RangeError if the body becomes larger than `maxSize`
   */
  add(part: Buffer): void {
    if (this.#size + part.length > this.#maxSize) throw new RangeError('the body is larger than announced')
    if (this.#whole === undefined && this.#size + part.length > maxJoined) {
      this.#whole = Buffer.allocUnsafeSlow(Math.max(this.#maxSize, minAllocation))
      this.#whole.set(Buffer.concat(this.#parts))
      this.#parts = []
    }
    if (this.#whole === undefined) this.#parts.push(part)
    else this.#whole.set(part, this.#size)
    this.#size += part.length
    if (this.#whole !== undefined) freePart(part)
  }

  /** Returns the body. It is valid until `free` is called. */
  bytes(): Buffer {
    if (this.#whole !== undefined) return this.#whole.subarray(0, this.#size)
    const [first, second] = this.#parts
    return first !== undefined && second === undefined ? first : Buffer.concat(this.#parts)
  }

  /** Returns the memory of a large body to the system immediately, instead of waiting for the garbage collector. */
  free(): void {
    this.#parts = []
    this.#whole?.buffer.transfer(0)
    this.#whole = undefined
  }
}

/**
 * Frees the memory of a part that was copied. Without this, up to 64 MiB of them would wait for the garbage collector.
 */
function freePart({ buffer, byteLength }: Buffer): void {
  // With HTTP/2, several parts may share one ArrayBuffer.
  if (buffer instanceof ArrayBuffer && buffer.byteLength === byteLength) buffer.transfer(0)
}
