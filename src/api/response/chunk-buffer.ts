// Joins the small parts of a long response into larger chunks. Copying the parts costs less than writing each of them
// to the socket.

/**
 * A part of a response. Bytes are faster to send, but text leaves no memory outside of the heap for the garbage
 * collector to free.
 */
export type BodyPart = Buffer | string

/**
 * In bytes or characters. A part of at least this size is not copied, because copying it would cost more than a
 * separate write.
 */
const minUncopied = 32_768

/** In bytes or characters. The buffered parts are sent when they have at least this size together. */
const chunkLength = 65_536

/**
 * Collects parts until they fill a chunk. The chunk is text if one of its parts is, so each part must consist of whole
 * characters.
 */
export class ChunkBuffer {
  #parts: BodyPart[] = []
  #length = 0

  /**
   * Adds a part, and returns the chunks that are ready to be sent. This method is not a generator, because `yield*`
   * costs a microtask even when a generator yields nothing.
   */
  add(part: BodyPart): readonly BodyPart[] {
    if (part.length >= minUncopied) return this.#length === 0 ? [part] : [this.flush(), part]
    this.#parts.push(part)
    this.#length += part.length
    return this.#length < chunkLength ? none : [this.flush()]
  }

  /**
   * Returns the buffered parts as one chunk.
   * @param last a final part to append
   */
  flush(last?: BodyPart): BodyPart {
    const parts = this.#parts
    if (last !== undefined) parts.push(last)
    this.#parts = []
    this.#length = 0
    return parts.every((part) => typeof part !== 'string') ? Buffer.concat(parts) : parts.join('')
  }
}

/** Removes the comma that a part begins with. */
export function withoutComma(part: BodyPart): BodyPart {
  return typeof part === 'string' ? part.slice(1) : part.subarray(1)
}

const none: readonly never[] = []
