// Writes log lines to a file descriptor without blocking the event loop. If the reader of the log stalls, lines are
// dropped, so that alerts never wait for the log. Node.js' own process.stderr would block when a pipe is full.

import { write, writeSync } from 'node:fs'
import type { LogSink } from './logger.ts'

/** Writes to a file descriptor with node:fs. Tests use a fake. */
export interface DescriptorWriter {
  /** Writes as many bytes as the descriptor accepts. `done` receives the number of bytes written, or the error. */
  write(data: Buffer, done: (error: NodeJS.ErrnoException | null, written: number) => void): void
  /**
   * Writes synchronously, and returns the number of bytes written.
   * @throws the errors of node:fs
   */
  writeSync(data: Buffer): number
}

export interface LogOutputOptions {
  readonly writer: DescriptorWriter
  /**
   * Calls `resume` after a delay. It is used when a non-blocking pipe is full, since a pipe does not signal when it has
   * space again.
   */
  readonly pause: (resume: () => void) => void
}

/** The maximum size of the waiting lines, in UTF-16 units. Further lines are dropped and counted. */
const maxWaiting = 4 * 1024 * 1024

/** Writes log lines in batches, one batch at a time. Lines that arrive during a write become the next batch. */
export class LogOutput implements LogSink {
  readonly #writer: DescriptorWriter
  readonly #pause: LogOutputOptions['pause']
  #waiting: string[] = []
  #waitingSize = 0
  #inFlight: Buffer | undefined
  #dropped = 0
  #idle: (() => void)[] = []

  constructor({ writer, pause }: LogOutputOptions) {
    this.#writer = writer
    this.#pause = pause
  }

  write(line: string): void {
    if (this.#waitingSize + line.length > maxWaiting) {
      this.#dropped++
      return
    }
    this.#waiting.push(line)
    this.#waitingSize += line.length + 1
    if (this.#inFlight === undefined) this.#writeNext()
  }

  /** Resolves when no lines are waiting to be written. Lines may have been lost if the descriptor is broken. */
  async drained(): Promise<void> {
    if (this.#inFlight === undefined) return
    await new Promise<void>((resolve) => this.#idle.push(resolve))
  }

  /** Writes the waiting lines synchronously, as far as the descriptor accepts them. Call it when the process exits. */
  flushSync(): void {
    const rest = this.#takeWaiting()
    if (rest === undefined) return
    try {
      this.#writer.writeSync(rest)
    } catch {
      // The log itself is broken, so there is nowhere to report the error.
    }
  }

  #takeWaiting(): Buffer | undefined {
    if (this.#dropped > 0) {
      this.#waiting.push(`${this.#dropped} log lines were dropped because the reader of the log was too slow`)
      this.#dropped = 0
    }
    if (this.#waiting.length === 0) return undefined
    const data = Buffer.from(`${this.#waiting.join('\n')}\n`)
    this.#waiting = []
    this.#waitingSize = 0
    return data
  }

  #writeNext(): void {
    const data = this.#takeWaiting()
    if (data === undefined) {
      const idle = this.#idle
      this.#idle = []
      for (const resolve of idle) resolve()
      return
    }
    this.#send(data)
  }

  /**
   * Ends a batch and starts the next one. If the descriptor is broken (closed pipe, full disk), the rest of the ended
   * batch is lost.
   */
  #finish(): void {
    this.#inFlight = undefined
    this.#writeNext()
  }

  #send(data: Buffer): void {
    this.#inFlight = data
    this.#writer.write(data, (error, written) => {
      if (error?.code === 'EAGAIN') this.#pause(() => this.#send(data))
      else if (error === null && written < data.length) this.#send(data.subarray(written))
      else this.#finish()
    })
  }
}

/** Returns a writer for a file descriptor of this process, such as 2 for stderr. */
export function descriptorWriter(descriptor: number): DescriptorWriter {
  return {
    write: (data, done) => write(descriptor, data, done),
    writeSync: (data) => writeSync(descriptor, data),
  }
}
