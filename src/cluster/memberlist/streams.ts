// The TCP connections of a member. In memberlist, each of them carries one message, and perhaps an answer. Tocsins also
// have persistent connections, which carry any number of messages in one direction.

import type { Duplex } from 'node:stream'
import { errorMessage } from '../../model/error-message.ts'
import { type Duration, minute } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { encodeMessage, type MemberAddress, messageType } from './message.ts'
import { labelHeader } from './packet.ts'
import { readStreamMessage, type StreamMessage, StreamReader } from './stream-reader.ts'
import type { Transport } from './transport.ts'

/** The maximum number of simultaneous connections from other members. */
const maxAccepted = 64

/**
 * A persistent connection ends when no message has arrived for this long, because its sender may be gone without
 * notice.
 */
const idleTimeout: Duration = minute

export interface StreamsOptions {
  readonly clock: Clock
  readonly scheduler: FairScheduler
  /** How long a connection may last. */
  readonly timeout: Duration
  /** The label of the cluster, or ''. Only the side that opens a connection sends it. */
  readonly label: string
  /**
   * Handles the message of a connection that another member has opened. Returns the answer, or undefined if there is
   * none. The function `afterwards` of the answer is called when the answer has been sent.
   */
  readonly onMessage: (message: StreamMessage) => Promise<StreamAnswer | undefined>
  readonly onInvalid: (from: MemberAddress, error: unknown) => void
}

export interface StreamRequest<T> {
  readonly to: MemberAddress
  readonly message: () => Promise<Buffer>
  readonly read: (answer: StreamMessage) => Promise<T>
}

export interface StreamAnswer {
  readonly message: Buffer
  readonly afterwards?: () => Promise<void>
  /** If present, the connection is persistent, and this function handles its further messages, one after the other. */
  readonly onNext?: (message: Buffer) => Promise<void>
}

export class Streams {
  readonly #options: StreamsOptions
  /** The open connections, each with the timer that ends it. */
  readonly #sockets = new Map<Duplex, Timer>()
  readonly #connecting = new Set<AbortController>()
  #accepted = 0
  #isClosed = false

  constructor(options: StreamsOptions) {
    this.#options = options
  }

  /**
   * Sends a message, and reads the answer. Rejects when the other member cannot be reached, or takes too long.
   * @param request.message creates the message; called once the other member is connected, so that no large message is
   * created needlessly
   */
  request<T>(transport: Transport, { to, message, read }: StreamRequest<T>): Promise<T> {
    return this.#open(transport, to, async (socket) => {
      const label = labelHeader(this.#options.label)
      const bytes = await message()
      socket.write(label.length === 0 ? bytes : Buffer.concat([label, bytes]))
      return read(await this.#read(new StreamReader(incoming(socket))))
    })
  }

  /** Sends a message that has no answer. Resolves when the other member has closed the connection. */
  send(transport: Transport, to: MemberAddress, message: Buffer): Promise<void> {
    return this.#open(transport, to, async (socket) => {
      const closed = new Promise<void>((resolve) => socket.once('close', () => resolve()))
      socket.end(Buffer.concat([labelHeader(this.#options.label), message]))
      socket.resume()
      await closed
    })
  }

  /**
   * Opens a persistent connection, which the caller has to close. Rejects unless the other member acknowledges
   * `message`.
   */
  async openPersistent(transport: Transport, to: MemberAddress, message: Buffer): Promise<Duplex> {
    const socket = await this.#connect(transport, to)
    this.#track(socket)
    socket.write(Buffer.concat([labelHeader(this.#options.label), message]))
    const type = await new Promise((resolve) =>
      socket.once('data', (answer: Buffer) => resolve(answer[0])).once('close', resolve),
    )
    if (type !== messageType.ack || this.#isClosed) {
      socket.destroy()
      throw new Error('the other member refuses the connection')
    }
    this.#sockets.get(socket)?.cancel()
    return socket
  }

  /** Answers a connection that another member has opened. */
  async accept(socket: Duplex, from: MemberAddress): Promise<void> {
    const { label, onMessage, onInvalid } = this.#options
    if (this.#isClosed || this.#accepted >= maxAccepted) {
      socket.destroy()
      return
    }
    this.#accepted++
    try {
      await this.#use(socket, async () => {
        const reader = new StreamReader(incoming(socket))
        await reader.label(label)
        const answer = await onMessage(await this.#read(reader))
        if (answer === undefined) return
        if (answer.onNext !== undefined) {
          socket.write(answer.message)
          await this.#readFrames({ socket, reader }, answer.onNext)
          return
        }
        await new Promise<void>((resolve) => socket.end(answer.message, resolve))
        await answer.afterwards?.()
      })
    } catch (error) {
      if (!this.#isClosed) onInvalid(from, error)
    } finally {
      this.#accepted--
    }
  }

  /** Closes all connections. */
  close(): void {
    this.#isClosed = true
    for (const abort of this.#connecting) abort.abort(new Error('this member has ended'))
    for (const socket of this.#sockets.keys()) socket.destroy()
  }

  async #readFrames(
    { socket, reader }: { readonly socket: Duplex; readonly reader: StreamReader },
    handle: (message: Buffer) => Promise<void>,
  ): Promise<void> {
    const budget = this.#options.scheduler.startJob()
    for (;;) {
      if (!socket.destroyed) this.#destroyAfter(socket, idleTimeout)
      const message = await reader.frame()
      if (message === undefined || this.#isClosed) return
      await handle(message)
      if (budget.countItem()) await budget.yield()
    }
  }

  async #open<T>(transport: Transport, to: MemberAddress, use: (socket: Duplex) => Promise<T>): Promise<T> {
    const socket = await this.#connect(transport, to)
    return this.#use(socket, () => use(socket))
  }

  #connect(transport: Transport, to: MemberAddress): Promise<Duplex> {
    const { clock, timeout } = this.#options
    const abort = new AbortController()
    const timer = clock.at(clock.now() + timeout, () => abort.abort(new Error('the other member does not accept')))
    this.#connecting.add(abort)
    return transport.connect(to, abort.signal).finally(() => {
      timer.cancel()
      this.#connecting.delete(abort)
    })
  }

  /** Has the connection end after the timeout, or when all connections are closed. */
  #track(socket: Duplex): void {
    this.#destroyAfter(socket, this.#options.timeout)
    socket.once('close', () => {
      this.#sockets.get(socket)?.cancel()
      this.#sockets.delete(socket)
    })
    // Without a listener, the error would end the process. The code that reads or writes gets the error, too.
    socket.on('error', () => undefined)
  }

  #destroyAfter(socket: Duplex, time: Duration): void {
    const { clock } = this.#options
    this.#sockets.get(socket)?.cancel()
    const timer = clock.at(clock.now() + time, () => socket.destroy(new Error('the other member takes too long')))
    this.#sockets.set(socket, timer)
  }

  /** Calls `use`, and then closes the connection. Written data is still sent, unless the timeout has passed. */
  async #use<T>(socket: Duplex, use: () => Promise<T>): Promise<T> {
    this.#track(socket)
    try {
      return await use()
    } catch (error) {
      // Sends the reason to the other member, which logs it.
      if (socket.writable) socket.write(encodeMessage(messageType.error, { Error: reasonOf(error) }))
      throw error
    } finally {
      socket.end(() => socket.destroy())
    }
  }

  #read(reader: StreamReader): Promise<StreamMessage> {
    const budget = this.#options.scheduler.startJob()
    return readStreamMessage(reader, () => budget.yield())
  }
}

function incoming(socket: Duplex): AsyncIterable<Buffer> {
  return socket.iterator({ destroyOnReturn: false })
}

function reasonOf(error: unknown): string {
  return errorMessage(error)
}
