// Makes V8 use less memory than it would by default. docs/HAZARDS.md explains each setting, and why they are not flags
// of the command line.

import { type Duration, second } from '../model/time/instant.ts'
import { type Clock, every, type Timer, utilizationMeter } from '../platform/event-loop/clock.ts'
import { freeMemory } from '../platform/free-memory.ts'
import { isLowMemoryLimit } from './memory-limit.ts'

const mebibyte = 2 ** 20

const checkInterval: Duration = 2 * second

/**
 * The start leaves the heap almost due for a full collection, which would delay the first notifications. It runs this
 * soon instead, when the clients that waited for the start have their responses.
 */
const firstCollectionDelay: Duration = 0.1 * second

/** The server is idle if its event loop is in use for less than this share of the time. */
const maxUtilization = 0.03

/** Memory is given back when the process has grown by this much since the last time. */
const minGrowth = 8 * mebibyte

/** Compacting a larger heap could stop the server for more than 100 ms. */
const maxCompactedHeap = 40 * mebibyte

/**
 * With its garbage, such a heap can be this large. An ordinary collection, which is much quicker, shows how much of it
 * is in use.
 */
const maxHeapWithGarbage = 72 * mebibyte

/**
 * A heap with that much garbage is compacted only after this long without work. The pause between two flushes of a
 * storm is a bad time, because compacting discards the compiled code that the next flush needs.
 */
const minIdleTime: Duration = 12 * second

/** The server is busy if its event loop is in use for more than this share of the time. */
const busyUtilization = 0.7

/** By how many percent the heap grows between two full collections. */
const usualGrowth = 40

/**
 * A small heap of a busy server may grow by this much instead. Otherwise, full collections take a third of its CPU
 * time.
 */
const busyGrowth = 48 * mebibyte

/** With less than these shares of the container free, memory is watched closely, and then collected at once. */
const minFree = { relaxed: 0.3, safe: 0.1 }

const watchInterval: Duration = 0.1 * second

/** Returns a function that runs a full garbage collection. With `flavor: 'last-resort'`, it also compacts the heap. */
export function garbageCollector(): (options: { readonly flavor?: 'last-resort' }) => void {
  let gc: ((options: object) => void) | undefined
  return (options) => {
    if (gc === undefined) process.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc')
    gc ??= process.getBuiltinModule('node:vm').runInNewContext('gc')
    gc?.({ type: 'major', execution: 'sync', ...options })
  }
}

/**
 * Call this when the code of the start is loaded, because code that is loaded later is compiled without a cache.
 * @param limit the memory limit in bytes; 0 if there is none
 */
export function applyV8Settings(clock: Clock, limit: number): Timer {
  const { getHeapStatistics, setFlagsFromString } = process.getBuiltinModule('node:v8')
  let growth = 0
  const setGrowth = (percent: number): void => {
    if (percent !== growth && !isLowMemoryLimit(limit)) setFlagsFromString(`--heap-growing-percent=${percent}`)
    growth = percent
  }
  setGrowth(usualGrowth)
  for (const flag of ['--no-wasm-dynamic-tiering', '--no-wasm-tier-up']) setFlagsFromString(flag)
  const collect = garbageCollector()
  const utilization = utilizationMeter()
  let compactedTo = 0
  let maxHeap = maxHeapWithGarbage
  let idleTime: Duration = 0
  const followLoad = (): void => {
    const use = utilization()
    const { rss, heapUsed } = process.memoryUsage()
    setGrowth(use > busyUtilization ? Math.max(usualGrowth, Math.round((100 * busyGrowth) / heapUsed)) : usualGrowth)
    compactedTo = Math.min(compactedTo, rss)
    idleTime = use < maxUtilization ? idleTime + checkInterval : 0
    const largest = idleTime >= minIdleTime ? maxHeap : maxCompactedHeap
    if (idleTime === 0 || rss < compactedTo + minGrowth || heapUsed > largest) return
    if (heapUsed > maxCompactedHeap) collect({})
    const isSmall = getHeapStatistics().used_heap_size <= maxCompactedHeap
    if (isSmall) collect({ flavor: 'last-resort' })
    // A heap that is really too large must not be collected in vain again and again.
    maxHeap = isSmall ? maxHeapWithGarbage : maxCompactedHeap
    compactedTo = rss
  }
  const firstCollection = clock.at(clock.now() + firstCollectionDelay, () => {
    if (utilization() < busyUtilization && getHeapStatistics().used_heap_size <= maxCompactedHeap) collect({})
  })
  // V8 does not know the container's limit. Its collections can lag behind a flood by tens of megabytes.
  let watch: Timer | undefined
  let freeAfterCollection = Number.POSITIVE_INFINITY
  const watchLimit = (): void => {
    const free = freeMemory()
    freeAfterCollection = Math.max(freeAfterCollection, free)
    watch = free < minFree.relaxed * limit ? clock.at(clock.now() + watchInterval, watchLimit) : undefined
    if (free > minFree.safe * limit || free > freeAfterCollection - minGrowth) return
    setFlagsFromString('--optimize-for-size')
    collect({})
    freeAfterCollection = freeMemory()
  }
  const checks = every(clock, checkInterval, () => {
    if (watch === undefined && isLowMemoryLimit(limit)) watchLimit()
    try {
      followLoad()
    } catch {
      // Without /proc, or without a free file descriptor, Node.js cannot read the size of the process. The server then
      // only keeps its memory.
    }
  })
  return {
    cancel() {
      firstCollection.cancel()
      checks.cancel()
      watch?.cancel()
    },
  }
}
