// Finds out how much Tocsin can take on, and trades speed for memory when its container has a low limit.

/** In bytes. A limit below this one counts as low. */
const minOrdinaryLimit = 512 * 2 ** 20

/**
 * In bytes. Up to this limit, the young generation of the main thread must not grow: it would leave too little for the
 * alerts.
 */
const maxLimitForFixedYoung = 256 * 2 ** 20

/**
 * In bytes. Up to this limit, V8 must compact its heaps and give free pages back at once, or the history's thread would
 * not fit.
 */
const maxLimitForCompactHeaps = 160 * 2 ** 20

const mebibyte = 2 ** 20

/**
 * The capacity for some limits of the memory, both in MiB. They are measured with test/system/flood.test.ts. The rest
 * is for Node.js, the threads, and from 200 MiB on for a report. Between two limits, the capacity grows evenly.
 */
const measured = [
  [100, 12],
  [128, 26],
  [200, 66],
  [256, 168],
] as const

/** Above the last limit, the young generation grows, and so does the garbage that waits for a collection. */
const furtherShare = 0.5

/** The part of V8's heap limit that holds no alerts, in MiB: the program, and the young generation. */
const fixedHeap = 54

/**
 * Returns how many bytes the stores may take on: see src/alerting/capacity.
 * @param limits.memory of the container or the machine, whichever is less, in bytes
 * @param limits.heap of V8, in bytes
 */
export function capacityFor({ memory, heap }: Readonly<Record<'memory' | 'heap', number>>): number {
  const limit = memory / mebibyte
  const [from, base] = measured.findLast(([each]) => each <= limit) ?? measured[0]
  const [to, next] = measured.find(([each]) => each > from) ?? [from + 1, base + furtherShare]
  const byMemory = base + ((limit - from) * (next - base)) / (to - from)
  return mebibyte * Math.max(measured[0][1], Math.min(byMemory, heap / mebibyte - fixedHeap))
}

/** @param limit in bytes; 0 or undefined if there is none */
export function isLowMemoryLimit(limit: number | undefined): boolean {
  return limit !== undefined && limit > 0 && limit < minOrdinaryLimit
}

/**
 * Gives worker threads a small young generation. With a low memory limit, also makes V8 collect garbage earlier: it
 * would let the heap grow to the whole limit, so the kernel would kill the process first. Must be called before the
 * first worker thread starts. See docs/HAZARDS.md.
 */
export function adaptToMemoryLimit(limit: number): void {
  const { setFlagsFromString } = process.getBuiltinModule('node:v8')
  // This affects only worker threads that start later.
  setFlagsFromString(`--max-semi-space-size=${isLowMemoryLimit(limit) ? 1 : 2}`)
  if (!isLowMemoryLimit(limit)) return
  setFlagsFromString('--heap-growing-percent=10')
  // Otherwise V8 may allocate the objects of a long response in the old generation, where they keep its text alive.
  setFlagsFromString('--no-allocation-site-pretenuring')
  // The largest size of this thread's young generation is fixed by now, but it can be kept from growing to that.
  if (limit <= maxLimitForFixedYoung) setFlagsFromString('--semi-space-growth-factor=1')
  if (limit <= maxLimitForCompactHeaps) setFlagsFromString('--optimize-for-size')
}
