// Calls of the file system that some volumes lack, although SQLite works there. An SMB share may forbid setting a
// file's time, for example, and a FUSE mount may be unable to sync a directory or to tell its size.

import { open, statfs } from 'node:fs/promises'

const unsupportedCodes = new Set(['EACCES', 'EBADF', 'EINVAL', 'EISDIR', 'ENOSYS', 'ENOTSUP', 'EPERM'])

/** Returns if the error means that the volume does not support or permit a call. Throws any other, such as EIO. */
export function ignoreUnsupported(error: unknown): undefined {
  if (!unsupportedCodes.has((error as NodeJS.ErrnoException).code ?? '')) throw error
}

/** Waits until the names in a directory are on the disk, if its volume can do that. */
export async function syncDirectory(path: string): Promise<void> {
  await using directory = await open(path).catch(ignoreUnsupported)
  await directory?.sync().catch(ignoreUnsupported)
}

/** Returns the size and the free space of the volume with this path, in bytes. Both are infinite if it reports none. */
export async function volumeSpace(path: string): Promise<{ readonly total: number; readonly free: number }> {
  const stats = await statfs(path).catch(ignoreUnsupported)
  if (!stats?.blocks) return { total: Number.POSITIVE_INFINITY, free: Number.POSITIVE_INFINITY }
  return { total: stats.blocks * stats.bsize, free: stats.bavail * stats.bsize }
}
