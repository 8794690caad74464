// CPU time and memory of a process and its descendants, from Linux' /proc.

import { readdirSync, readFileSync } from 'node:fs'

/** Ticks per second of utime and stime (USER_HZ). */
const ticksPerSecond = 100

/** In bytes. */
export interface MemoryFigures {
  readonly resident: number
  /** The part of `resident` that no file backs. It does not depend on the kernel's file cache. */
  readonly anonymous: number
  /** The highest resident size so far. */
  readonly peak: number
}

/** Measures the CPU time of a process tree, including threads and children that have ended. */
export class CpuMeter {
  readonly #root: number
  /** The last reading of each thread in nanoseconds, by its path in /proc. */
  readonly #threads = new Map<string, number>()
  /** Seconds of threads that ended without a reading. */
  #unseen = 0

  constructor(root: number) {
    this.#root = root
  }

  /** Seconds so far. */
  seconds(): number {
    let counted = 0
    for (const pid of processTree(this.#root)) {
      // utime, stime, cutime and cstime include ended threads and children, but only in whole ticks.
      for (const ticks of statFields(pid).slice(11, 15)) counted += Number(ticks) / ticksPerSecond
      for (const path of threadsOf(pid))
        this.#threads.set(path, scheduledNanoseconds(path) ?? this.#threads.get(path) ?? 0)
    }
    let seen = 0
    for (const nanoseconds of this.#threads.values()) seen += nanoseconds / 1e9
    this.#unseen = Math.max(this.#unseen, counted - seen)
    return seen + this.#unseen
  }
}

export function memory(pid: number): MemoryFigures {
  let resident = 0
  let anonymous = 0
  let peak = 0
  for (const each of processTree(pid)) {
    const status = read(`/proc/${each}/status`)
    resident += kilobytes(status, 'VmRSS') * 1024
    anonymous += kilobytes(status, 'RssAnon') * 1024
    peak += kilobytes(status, 'VmHWM') * 1024
  }
  return { resident, anonymous, peak }
}

function processTree(root: number): readonly number[] {
  const children = Map.groupBy(
    readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .map((name) => ({ pid: Number(name), parent: Number(statFields(Number(name))[1]) })),
    ({ parent }) => parent,
  )
  const tree: number[] = [root]
  for (const pid of tree) tree.push(...(children.get(pid) ?? []).map((child) => child.pid))
  return tree
}

/** The fields of /proc/PID/stat after the name, from the state on. Empty if the process has ended. */
function statFields(pid: number): readonly string[] {
  const text = read(`/proc/${pid}/stat`)
  return text.slice(text.lastIndexOf(')') + 2).split(' ')
}

function threadsOf(pid: number): readonly string[] {
  try {
    return readdirSync(`/proc/${pid}/task`).map((thread) => `/proc/${pid}/task/${thread}`)
  } catch {
    return [] // the process has ended
  }
}

function scheduledNanoseconds(thread: string): number | undefined {
  const text = read(`${thread}/schedstat`)
  return text === '' ? undefined : Number(text.split(' ')[0])
}

function kilobytes(status: string, name: string): number {
  return Number(new RegExp(`^${name}:\\s*(\\d+) kB`, 'm').exec(status)?.[1] ?? 0)
}

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return '' // the process or thread has ended
  }
}
