// Searches for the largest amount of content that still fits into a message.

/**
 * Returns the largest size from 1 to `most` that fits, or else 0. The search starts with small sizes, so its cost
 * depends on the limit and not on the group.
 */
export function largest(most: number, fits: (size: number) => boolean): number {
  let fitting = 0
  let tooLarge = most + 1
  while (fitting + 1 < tooLarge) {
    const size = Math.min(2 * fitting + 1, Math.floor((fitting + tooLarge) / 2))
    if (fits(size)) fitting = size
    else tooLarge = size
  }
  return fitting
}
