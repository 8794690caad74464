// The persistent connection over which this member sends everything to another Tocsin. Messages arrive in order, and a
// member that is slow delays no messages to the others. The other member has a connection of its own for the opposite
// direction.

import type { Duplex } from 'node:stream'
import type { Duration } from '../../model/time/instant.ts'
import { type Clock, pause } from '../../platform/event-loop/clock.ts'
import { frameOf } from '../memberlist/stream-reader.ts'

/**
 * The maximum number of bytes that wait to be sent. Beyond it, the messages are dropped, and the members exchange their
 * state instead.
 */
const maxBacklog = 32 * 1024 * 1024

/** The pause between two attempts to connect. */
const retryInterval: Duration = 250

export interface PeerConnectionOptions {
  readonly clock: Clock
  /** Rejects if the member does not accept the connection. */
  readonly connect: () => Promise<Duplex>
  /**
   * Called whenever the connection was opened.
   * @param hasGap whether earlier messages may have got lost
   */
  readonly onOpen: (hasGap: boolean) => void
  /** Called when an open connection has ended, unless `close` or `destroy` has ended it. */
  readonly onBroken: () => void
}

/** Connects at once, and again whenever the connection has ended. */
export class PeerConnection {
  readonly #options: PeerConnectionOptions
  readonly #ended: Promise<void>
  /** Undefined while the connection is not open. */
  #socket: Duplex | undefined
  /** The frames that wait until the connection is open. */
  #queue: Buffer[] = []
  #queuedBytes = 0
  #hasGap = false
  #isClosed = false

  constructor(options: PeerConnectionOptions) {
    this.#options = options
    this.#ended = this.#run()
  }

  /** Resolves when the message was written, queued or dropped. Never rejects. */
  async send(message: Buffer): Promise<void> {
    if (this.#isClosed) return
    const socket = this.#socket
    if ((socket?.writableLength ?? this.#queuedBytes) + message.length > maxBacklog) {
      this.#dropMessages()
    } else if (socket === undefined) {
      this.#queue.push(frameOf(message))
      this.#queuedBytes += message.length
    } else {
      await new Promise((resolve) => socket.write(frameOf(message), resolve))
    }
  }

  /** Resolves when the other member has received all messages, or when the connection has failed. */
  async close(): Promise<void> {
    this.#isClosed = true
    if (this.#socket === undefined) return
    this.#socket.end()
    await this.#ended
  }

  /** Closes the connection at once. */
  destroy(): void {
    this.#isClosed = true
    this.#dropMessages()
  }

  async #run(): Promise<void> {
    const { clock, connect, onBroken } = this.#options
    while (!this.#isClosed) {
      const socket = await connect().catch(() => undefined)
      if (socket !== undefined) await this.#use(socket)
      this.#dropMessages()
      if (this.#isClosed) return
      if (socket !== undefined) onBroken()
      await pause(clock, retryInterval)
    }
  }

  /** Resolves when the connection has ended. */
  async #use(socket: Duplex): Promise<void> {
    this.#socket = socket
    if (this.#isClosed || socket.destroyed) return
    for (const frame of this.#queue.splice(0)) socket.write(frame)
    this.#options.onOpen(this.#hasGap)
    await new Promise((resolve) => socket.once('close', resolve).resume())
  }

  #dropMessages(): void {
    this.#socket?.destroy()
    this.#socket = undefined
    this.#queue = []
    this.#queuedBytes = 0
    this.#hasGap = true
  }
}
