// Copies of the history's database, for backups. The database must not change while it is read, and a download can take
// hours. So it is first copied on its own volume, and the client reads that copy while the history goes on.

import { type FileHandle, open, rm } from 'node:fs/promises'
import { Readable } from 'node:stream'
import { PublicError } from '../../api/response/api-response.ts'
import { type Duration, minute } from '../../model/time/instant.ts'
import { ChangeQueue } from '../../platform/event-loop/change-queue.ts'
import { type Clock, every } from '../../platform/event-loop/clock.ts'
import type { HistoryCopy, HistoryFile } from './history-entry.ts'
import { findRoom } from './history-room.ts'

const mebibyte = 1024 * 1024

/** Each chunk stays in memory until the next garbage collection, so larger ones raise the peak. */
const chunkSize = 16 * 1024

/** A download ends if its client has read nothing between two checks, because it holds disk space and the next one. */
const progressInterval: Duration = minute

const advice = 'free some space, or enlarge the volume'

export interface HistoryCopierOptions {
  readonly file: HistoryFile
  readonly clock: Clock
  /** Calls `read` when the file has all entries, and keeps it closed and unchanged until that has settled. */
  readonly whileClosed: (read: () => Promise<void>) => Promise<void>
}

/** Keeps one copy at a time. Further requests wait until it is released. */
export class HistoryCopier implements AsyncDisposable {
  readonly #options: HistoryCopierOptions
  readonly #turns = new ChangeQueue()
  readonly #closed = new AbortController()
  #current: { readonly cancel: AbortController; readonly released: Promise<void> } | undefined
  #size = 0

  constructor(options: HistoryCopierOptions) {
    this.#options = options
  }

  /** The bytes that the current copy takes on the volume once it is complete, or 0. */
  get size(): number {
    return this.#size
  }

  /** See `HistoryStore.copy`. */
  copy(signal: AbortSignal): Promise<HistoryCopy> {
    return new Promise((resolve, reject) => {
      void this.#turns.run(this.#options.file.path, async () => {
        const cancel = new AbortController()
        const ended = AbortSignal.any([signal, cancel.signal, this.#closed.signal])
        this.#current = { cancel, released: this.#lend(ended, resolve).catch(reject) }
        await this.#current.released
        this.#current = undefined
        this.#size = 0
      })
    })
  }

  /** Ends the current backup, and resolves when its space is free. */
  async giveWay(): Promise<void> {
    this.#current?.cancel.abort(new Error(`the disk is nearly full: ${advice}`))
    await this.#current?.released
  }

  /** Ends the current backup and those that wait. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closed.abort(new Error('the server is shutting down'))
    await this.#turns.get(this.#options.file.path)
  }

  /** Makes a copy, passes it to `onReady`, and resolves when it is released. */
  async #lend(signal: AbortSignal, onReady: (copy: HistoryCopy) => void): Promise<void> {
    const { file, clock, whileClosed } = this.#options
    signal.throwIfAborted()
    await using copy = await openUnnamed(`${file.path}-copy`)
    await whileClosed(() => this.#fill(copy, signal))
    signal.throwIfAborted()
    let hasProgress = true
    const stream = Readable.from(
      chunksOf(copy, this.#size, () => {
        hasProgress = true
      }),
      { objectMode: false },
    )
    const end = (): void => void stream.destroy()
    const watch = every(clock, progressInterval, () => {
      if (!hasProgress) end()
      hasProgress = false
    })
    signal.addEventListener('abort', end)
    onReady({ size: this.#size, stream })
    await new Promise((resolve) => stream.once('close', resolve))
    signal.removeEventListener('abort', end)
    watch.cancel()
  }

  async #fill(copy: FileHandle, signal: AbortSignal): Promise<void> {
    const { file } = this.#options
    await using original = await open(file.path)
    const { size } = await original.stat()
    if (size > (await findRoom(file, size)).spare)
      throw new Error(`the disk has no room for a temporary copy of ${Math.ceil(size / mebibyte)} MiB: ${advice}`)
    this.#size = size
    // `copyFile` needs a name for the copy, and cannot be cancelled.
    const buffer = Buffer.allocUnsafeSlow(mebibyte)
    for (let position = 0; position < size;) {
      signal.throwIfAborted()
      const chunk = await readChunk(original, buffer, position)
      await copy.writeFile(chunk)
      position += chunk.length
    }
  }
}

/** Creates a file and removes its name, so that no one else can open it, and a crash leaves no data behind. */
async function openUnnamed(path: string): Promise<FileHandle> {
  await rm(path, { force: true })
  const file = await open(path, 'wx+', 0o600)
  try {
    await rm(path, { force: true })
    return file
  } catch (error) {
    await file.close()
    throw error
  }
}

async function* chunksOf(file: FileHandle, size: number, onProgress: () => void): AsyncGenerator<Buffer> {
  for (let position = 0; position < size;) {
    const chunk = await readChunk(file, Buffer.allocUnsafeSlow(chunkSize), position)
    position += chunk.length
    onProgress()
    yield chunk
  }
}

/** Returns the part of `buffer` that was filled, which is never empty. */
async function readChunk(file: FileHandle, buffer: Buffer, position: number): Promise<Buffer> {
  const { bytesRead } = await file.read(buffer, 0, buffer.length, position).catch((cause: unknown) => {
    throw new PublicError('a part of the history cannot be read: check its disk', { cause })
  })
  if (bytesRead === 0) throw new PublicError('another program has shortened the history during the backup')
  return buffer.subarray(0, bytesRead)
}
