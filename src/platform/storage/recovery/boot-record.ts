// Finds out whether the machine has rebooted since the data directory was last used. For this, the id of the current
// boot is stored in the directory. After a reboot, the end of a write-ahead log may be missing, because the kernel had
// not written it to the disk yet. Without a reboot, the log is complete.

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { dataFileMode } from '../file-modes.ts'

/**
 * Linux writes a new random id to this file at each boot. Other systems have no such file, so there every start of
 * Tocsin counts as a reboot.
 */
const systemFile = '/proc/sys/kernel/random/boot_id'

export class BootRecord {
  readonly #path: string
  readonly #current: string | undefined
  /** Whether the machine may have rebooted since `save` was last called for this directory. */
  readonly hasRestarted: boolean

  constructor(directory: string) {
    this.#path = join(directory, 'boot-id')
    this.#current = tryRead(systemFile)
    this.hasRestarted = this.#current === undefined || tryRead(this.#path) !== this.#current
  }

  /**
   * Stores the id of the current boot. Call this method when all files have been recovered. If the id cannot be stored,
   * the next start merely assumes a reboot.
   */
  save(): void {
    if (!this.hasRestarted || this.#current === undefined) return
    try {
      writeFileSync(this.#path, this.#current, { mode: dataFileMode })
    } catch {
      // The directory cannot be written. The next write of a row reports the same problem.
    }
  }
}

function tryRead(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return undefined
  }
}
