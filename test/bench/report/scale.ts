// The scale of an axis: the position of a value, and the marked values.

/** Maps values to positions between 0 and 1. */
export interface Scale {
  /** Round values to mark. */
  readonly ticks: readonly number[]
  place(value: number): number
}

/** A linear scale from zero to a round value that no value exceeds. */
export function linearScale(most: number, wantedTicks = 5): Scale {
  const step = roundStep(Math.max(most, Number.MIN_VALUE) / wantedTicks)
  const count = Math.max(1, Math.ceil(most / step - 1e-9))
  return {
    ticks: Array.from({ length: count + 1 }, (_, index) => index * step),
    place: (value) => value / (count * step),
  }
}

/** A logarithmic scale between powers of ten that includes all values. */
export function logScale(least: number, most: number): Scale {
  const first = Math.floor(Math.log10(least) + 1e-9)
  const last = Math.max(first + 1, Math.ceil(Math.log10(most) - 1e-9))
  return {
    ticks: Array.from({ length: last - first + 1 }, (_, index) => 10 ** (first + index)),
    place: (value) => (Math.log10(value) - first) / (last - first),
  }
}

/** Rounds up to 1, 2, 2.5 or 5 times a power of ten. */
function roundStep(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value))
  for (const factor of [1, 2, 2.5, 5]) if (value <= factor * power * (1 + 1e-9)) return factor * power
  return 10 * power
}
