// Stores that another member has joined an instance without `--cluster.peer`. Such an instance cannot look for the
// others after a restart, so only this marker tells it to wait until they find it.

import type { Instant } from '../../model/time/instant.ts'
import type { Row, Storage, Table } from '../../platform/storage/storage.ts'
import { ignoreStorageError } from '../../platform/storage/storage-error.ts'

const key = 'joined'

export class JoinedMarker {
  /** Whether an earlier process has left the marker. */
  readonly wasSet: boolean
  readonly #table: Table<Row>
  #rows: readonly Row[]

  constructor(storage: Storage) {
    this.#table = storage.table<Row>('cluster_marker', {
      survives: 'process crash',
      decode: (row) => row as Row,
      reconcile: () => this.#rows,
    })
    this.#rows = this.#table.all()
    this.wasSet = this.#rows.length > 0
  }

  set(now: Instant): void {
    this.#rows = [{ key, updatedAt: now, expiresAt: Number.MAX_SAFE_INTEGER }]
    this.#table.put(this.#rows).catch(ignoreStorageError)
  }

  remove(): void {
    this.#rows = []
    this.#table.remove([key]).catch(ignoreStorageError)
  }
}
