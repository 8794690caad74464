// Reads messages from a TCP connection while their bytes arrive. A message does not say how long it is, so the reader
// tries to decode it, and waits for more bytes when some are missing.

import { MessageFields, messageType, ProtocolError } from './message.ts'
import { IncompleteError, MsgpackReader } from './msgpack.ts'
import { decompressed, removeLabel } from './packet.ts'

/**
 * The maximum number of bytes that are read from a connection, before and after decompression. Alertmanager has the
 * same limit.
 */
const maxStreamSize = 40 * 1024 * 1024

export class StreamReader {
  readonly #chunks: AsyncIterator<Buffer>
  #buffered: Buffer = Buffer.alloc(0)
  #received = 0

  /** @param stream the bytes as they arrive. The reader never closes it */
  constructor(stream: AsyncIterable<Buffer>) {
    this.#chunks = stream[Symbol.asyncIterator]()
  }

  /** Reads the next `length` bytes. */
  async bytes(length: number): Promise<Buffer> {
    await this.#fill(length)
    const bytes = this.#buffered.subarray(0, length)
    this.#buffered = this.#buffered.subarray(length)
    return bytes
  }

  /** Reads the next map. */
  async fields(): Promise<MessageFields> {
    for (;;) {
      try {
        const reader = new MsgpackReader(this.#buffered)
        const fields = new MessageFields(reader.map())
        this.#buffered = this.#buffered.subarray(reader.position)
        return fields
      } catch (error) {
        if (!(error instanceof IncompleteError)) throw error
        await this.#fill(this.#buffered.length + error.missing)
      }
    }
  }

  /**
   * Reads the next message of a persistent connection, which `frameOf` has encoded. The size is limited for each
   * message, not for the connection. Resolves with undefined if the connection has ended between two messages, which
   * happens whenever a member stops.
   */
  async frame(): Promise<Buffer | undefined> {
    this.#received = this.#buffered.length
    const head = await this.bytes(4).catch(() => undefined)
    return head && this.bytes(head.readUInt32BE())
  }

  /** Reads the label of the connection. Throws a ProtocolError when it differs from `label`. */
  async label(label: string): Promise<void> {
    for (;;) {
      const rest = removeLabel(this.#buffered, label)
      if (rest !== undefined) {
        this.#buffered = rest
        return
      }
      await this.#fill(this.#buffered.length + 1)
    }
  }

  async #fill(length: number): Promise<void> {
    if (this.#received + length - this.#buffered.length > maxStreamSize)
      throw new ProtocolError('the message is too large')
    if (this.#buffered.length >= length) return
    const parts = [this.#buffered]
    for (let size = this.#buffered.length; size < length;) {
      const { done, value } = await this.#chunks.next()
      if (done === true) throw new ProtocolError('the connection was closed in the middle of a message')
      parts.push(value)
      size += value.length
      this.#received += value.length
    }
    this.#buffered = Buffer.concat(parts)
  }
}

/** Encodes a message for a persistent connection: its length, and its bytes. */
export function frameOf(message: Buffer): Buffer {
  const head = Buffer.allocUnsafe(4)
  head.writeUInt32BE(message.length)
  return Buffer.concat([head, message])
}

/** A message of a connection: its type, and a reader for the rest. */
export interface StreamMessage {
  readonly type: number
  readonly reader: StreamReader
}

/**
 * Reads the start of a message, and decompresses the message if necessary.
 * @param pause called between two parts of the decompression, to let the event loop run
 */
export async function readStreamMessage(reader: StreamReader, pause: () => Promise<void>): Promise<StreamMessage> {
  const [type = 0] = await reader.bytes(1)
  if (type !== messageType.compressed) return { type, reader }
  const steps = decompressed(await reader.fields(), maxStreamSize)
  for (;;) {
    const { done, value } = steps.next()
    if (done !== true) {
      await pause()
      continue
    }
    const inner = new StreamReader(oneChunk(value))
    const [innerType = 0] = await inner.bytes(1)
    return { type: innerType, reader: inner }
  }
}

async function* oneChunk(bytes: Buffer): AsyncGenerator<Buffer> {
  yield bytes
}
