// Picks members at random.

/**
 * Returns up to `count` different items in random order.
 * @param random returns numbers from 0 up to but not including 1
 */
export function pickRandom<T>(items: readonly T[], count: number, random: () => number): T[] {
  const rest = [...items]
  const picked: T[] = []
  while (picked.length < count && rest.length > 0) {
    const index = Math.floor(random() * rest.length)
    picked.push(...rest.splice(index, 1))
  }
  return picked
}
