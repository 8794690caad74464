// Measures how much of its container's memory Tocsin has not used yet. `process.availableMemory` counts cached files as
// used, although the kernel frees them before it kills a process.

import { readFileSync } from 'node:fs'

/** For the kernel's own tables, and for the code that is running. */
const margin = 0.06

/**
 * Returns the free bytes, or Infinity without a container limit or without Linux' /proc.
 * @param children the ids of the child processes whose memory counts too
 */
export function freeMemory(children: Iterable<number> = []): number {
  const limit = process.constrainedMemory() || Number.POSITIVE_INFINITY
  return ['self', ...children].reduce<number>((free, pid) => free - anonymousMemoryOf(pid), limit * (1 - margin))
}

function anonymousMemoryOf(pid: number | string): number {
  try {
    return 1024 * Number(/^RssAnon:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1] ?? 0)
  } catch {
    return 0
  }
}
