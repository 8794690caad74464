// A disk of a few megabytes, in memory, that a test can fill or make read-only. Needs the permission to mount.

import { execFile } from 'node:child_process'
import { closeSync, mkdirSync, openSync, rmSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'

const run = promisify(execFile)

/** A mounted disk. Disposing of it unmounts it. */
export interface SmallDisk extends AsyncDisposable {
  /** Leaves no space on it. */
  fill(): void
  /** Frees the space that `fill` took. */
  free(): void
  /** Works only while no process has a file on it open. */
  setWritable(isWritable: boolean): Promise<void>
}

/**
 * Creates a folder and mounts a disk there. Rejects when that is not permitted.
 * @param files how many files and folders the disk has room for
 */
export async function mountSmallDisk(folder: string, { files = 100, size = '4m' } = {}): Promise<SmallDisk> {
  mkdirSync(folder, { recursive: true })
  // The disk itself takes one inode.
  const options = `size=${size},nr_inodes=${files + 1}`
  await run('mount', ['-t', 'tmpfs', '-o', options, 'tmpfs', folder])
  const ballast = join(folder, 'ballast')
  return {
    fill: () => fillFile(ballast),
    free: () => rmSync(ballast, { force: true }),
    setWritable: async (isWritable) => {
      await run('mount', ['-o', `remount,${isWritable ? 'rw' : 'ro'}`, folder])
    },
    async [Symbol.asyncDispose]() {
      await run('umount', ['--lazy', folder])
    },
  }
}

function fillFile(path: string): void {
  const file = openSync(path, 'w')
  try {
    for (const block = Buffer.alloc(4096, 1); ;) writeSync(file, block)
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) throw error
  } finally {
    closeSync(file)
  }
}
