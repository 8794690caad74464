// Group commit: one transaction writes all changes that are waiting. A transaction blocks the event loop, so the queue yields to the event
// loop between two transactions. Waiting for the disk does not block it: requests that arrive meanwhile share the next transaction.

import { budgets } from '../../event-loop/budgets.ts'
import { runAfterConsequences } from '../../event-loop/next-turn.ts'
import type { StoredRow } from './stored-row.ts'

/** A change of one row in one table. Without `row`, the row is deleted. */
export interface Change {
  readonly table: string
  readonly key: string
  readonly row?: StoredRow
}

/** Changes that are written in one transaction. */
export interface CommitRequest {
  /**
   * Returns the changes. Called when the commit begins. An error that this method throws rejects this request, but not the others in the
   * same commit.
   */
  collect(): readonly Change[]
  /** Called right after a successful commit. */
  written?(): void
}

/**
 * The maximum number of changes in one commit. A request whose changes are only collected when the commit begins counts as one change,
 * because their number is not known earlier.
 */
export const maxBatchSize = budgets.rowsPerCommit

interface QueuedRequest extends CommitRequest {
  readonly done: PromiseWithResolvers<void>
}

interface Batch {
  size: number
  readonly requests: QueuedRequest[]
}

export interface GroupCommitOptions {
  /** Writes all changes in one transaction, or throws and writes none of them. */
  readonly write: (changes: readonly Change[]) => void
  /**
   * Resolves when everything that was written is on the disk. The next transaction begins only then, so a power loss can damage no more than
   * one. Without this function, `write` itself waits for the disk if necessary.
   */
  readonly sync?: () => Promise<void>
}

/** Commits requests in the order in which they were added. */
export class GroupCommitQueue {
  readonly #options: GroupCommitOptions
  readonly #batches: Batch[] = []
  /** True from the first request until no batch is left, and everything is on the disk. */
  #isBusy = false
  #idleListeners: (() => void)[] = []

  constructor(options: GroupCommitOptions) {
    this.#options = options
  }

  get isEmpty(): boolean {
    return !this.#isBusy
  }

  /** Queues changes, and resolves when all of them are written. More than `maxBatchSize` changes are split into several commits. */
  async push(changes: readonly Change[]): Promise<void> {
    const parts: Promise<void>[] = []
    for (let from = 0; from < changes.length; from += maxBatchSize) {
      const part = changes.slice(from, from + maxBatchSize)
      parts.push(this.#add({ collect: () => part }, part.length))
    }
    const results = await Promise.allSettled(parts)
    for (const result of results) if (result.status === 'rejected') throw result.reason
  }

  /** Adds a request to the next commit that has room, and resolves when that commit has succeeded. */
  request(request: CommitRequest): Promise<void> {
    return this.#add(request, 1)
  }

  /** Resolves when the queue is empty. */
  drained(): Promise<void> {
    if (this.isEmpty) return Promise.resolve()
    return new Promise((resolve) => this.#idleListeners.push(resolve))
  }

  #add({ collect, written }: CommitRequest, size: number): Promise<void> {
    const done = Promise.withResolvers<void>()
    let batch = this.#batches.at(-1)
    if (batch === undefined || batch.size + size > maxBatchSize) {
      batch = { size: 0, requests: [] }
      this.#batches.push(batch)
    }
    batch.size += size
    batch.requests.push({ collect, done, ...(written && { written }) })
    if (!this.#isBusy) this.#scheduleNext()
    return done.promise
  }

  /** Schedules the next commit, if a batch is waiting. */
  #scheduleNext(): void {
    const batch = this.#batches[0]
    this.#isBusy = batch !== undefined
    if (batch === undefined) for (const resolve of this.#idleListeners.splice(0)) resolve()
    else runAfterConsequences(() => this.#commitNext())
  }

  #commitNext(): void {
    const written = this.#write(this.#batches.shift()?.requests ?? [])
    const { sync } = this.#options
    if (sync === undefined || written.length === 0) {
      for (const { done } of written) done.resolve()
      this.#scheduleNext()
      return
    }
    void this.#settleAfter(sync(), written).then(() => this.#scheduleNext())
  }

  async #settleAfter(synced: Promise<void>, requests: readonly QueuedRequest[]): Promise<void> {
    try {
      await synced
      for (const { done } of requests) done.resolve()
    } catch (error) {
      for (const { done } of requests) done.reject(error)
    }
  }

  /** Writes the changes of all requests. Returns the requests that were written, and rejects the others. */
  #write(requests: readonly QueuedRequest[]): readonly QueuedRequest[] {
    const changes: Change[] = []
    const collected: QueuedRequest[] = []
    for (const request of requests) {
      try {
        for (const change of request.collect()) changes.push(change)
        collected.push(request)
      } catch (error) {
        request.done.reject(error)
      }
    }
    try {
      if (changes.length > 0) this.#options.write(changes)
      for (const { written } of collected) written?.()
      return collected
    } catch (error) {
      for (const { done } of collected) done.reject(error)
      return []
    }
  }
}
