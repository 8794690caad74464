// Random numbers that are the same in every run with the same seed, so that a failure can be repeated.

/** Returns an integer from 0 to `below` - 1. */
export type Random = (below: number) => number

/** The mulberry32 generator. */
export function randomNumbers(seed: number): Random {
  let state = seed >>> 0
  return (below) => {
    state = (state + 0x6d2b79f5) >>> 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32) * below)
  }
}

/** Returns the items in a random order. */
export function shuffled<T>(items: readonly T[], random: Random): readonly T[] {
  const result: T[] = []
  for (const item of items) result.splice(random(result.length + 1), 0, item)
  return result
}
