// Reads the bodies of requests, within the limits for one body (--web.max-body-size) and for all bodies together.

import type { FastifyRequest } from 'fastify'
import type { ApiDeps } from '../api-deps.ts'
import { type ApiResponse, problemResponse } from '../response/api-response.ts'
import { BodyBuffer } from './body-buffer.ts'
import { BodyMemory, type BodySource } from './body-memory.ts'

/** In bytes. Requests of Prometheus are smaller than this. */
const maxSmallBody = 1_048_576

/** In bytes, for all small bodies together. */
const memoryForSmallBodies = 16 * maxSmallBody

/** Parsing a body takes about this many times its size. */
const parsingFactor = 2.5

export class BodyReader {
  readonly #maxSize: number
  readonly #freeMemory: () => number
  /** Bodies that are announced as small. They never wait for others. */
  readonly #small: BodyMemory
  /** Bodies of unknown size, until they are larger than `maxSmallBody`. */
  readonly #unannounced: BodyMemory
  /** All other bodies, which are read one after another. */
  readonly #large: BodyMemory

  constructor({ clock, options, freeMemory }: Pick<ApiDeps, 'clock' | 'options' | 'freeMemory'>) {
    this.#freeMemory = freeMemory ?? (() => Number.POSITIVE_INFINITY)
    this.#maxSize = options.maxBodySize
    this.#small = new BodyMemory(clock, memoryForSmallBodies)
    this.#unannounced = new BodyMemory(clock, memoryForSmallBodies)
    this.#large = new BodyMemory(clock, 0)
  }

  /**
   * Reads the body of a request, and passes it to `handle`. Returns the response of `handle`, or an error if the body
   * is too large, or if it arrives too slowly while other bodies wait for memory. The body is valid until `handle`
   * resolves.
   */
  async withBody(
    { headers, raw }: FastifyRequest,
    handle: (body: Buffer) => ApiResponse | Promise<ApiResponse>,
  ): Promise<ApiResponse> {
    const announced = headers['content-length']
    const length = Number(announced ?? this.#maxSize)
    if (length > this.#maxSize) return tooLarge
    const buffer = new BodyBuffer(length)
    const first = announced === undefined ? this.#unannounced : length > maxSmallBody ? this.#large : this.#small
    let memory = first
    const { promise: arrived, resolve: stop } = Promise.withResolvers<ApiResponse | undefined>()
    const source: BodySource = {
      pause: () => raw.pause(),
      resume: () => raw.resume(),
      refuse: () => stop(tooSlow),
    }
    const receive = (part: Buffer): void => {
      if (buffer.size + part.length > length) {
        stop(tooLarge)
        return
      }
      memory.add(source, part.length)
      buffer.add(part)
      const isNextMebibyte = buffer.size > maxSmallBody && buffer.size % maxSmallBody < part.length
      if (isNextMebibyte && parsingFactor * buffer.size > this.#freeMemory()) stop(noMemory)
      if (memory === this.#unannounced && buffer.size > maxSmallBody) {
        // The beginning stays in the memory for unannounced bodies, so however many of them become large, they take no
        // more than that.
        memory.complete(source)
        memory = this.#large
        memory.add(source, 0)
      }
    }
    memory.add(source, 0)
    raw
      .on('data', receive)
      .once('end', () => stop(undefined))
      .once('close', () => stop(disconnected))
    try {
      const refusal = await arrived
      raw.off('data', receive)
      if (refusal !== undefined) return refusal
      memory.complete(source)
      return await handle(buffer.bytes())
    } finally {
      first.release(source)
      memory.release(source)
      buffer.free()
    }
  }
}

/**
 * Closes the connection after a response that is sent before the whole body has arrived. If the connection stayed open,
 * the client would send the rest of the body before it reads the response.
 */
const closesConnection = { connection: 'close' }

const tooLarge = problemResponse(413, 'the request body is larger than --web.max-body-size allows', closesConnection)
const noMemory = problemResponse(
  503,
  'there is not enough free memory for such a large request: send smaller ones',
  closesConnection,
)
const tooSlow = problemResponse(503, 'the request body took too long while others waited', {
  ...closesConnection,
  'retry-after': '5',
})
/** Returned when the connection closes before the whole body has arrived. No client receives this response. */
const disconnected = problemResponse(400, 'the client has disconnected')
