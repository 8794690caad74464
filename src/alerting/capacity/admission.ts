// The rule that shares the capacity between kinds of alerts. The functions are pure.
//
// A large kind must leave a sixteenth of its own size free. So the kind that holds the most is always refused first: a
// single flood stops at 87 % of the capacity, and a second one gets most of what is left up to 92 %. The rest is a
// reserve for small kinds.

import { type Kind, minFloodSize } from './alert-tally.ts'

/** Shares of the capacity. */
export const levels = {
  /** Up to here, Tocsin stores resolutions of a large kind's unknown alerts. */
  halfFull: 0.5,
  /** From here on, it takes from other replicas only rows about its own alerts, and keeps no payloads of a flood. */
  selective: 0.65,
  /** From here on, it frees what it no longer needs. */
  reclaim: 0.7,
  warning: 0.8,
  /** From here on, it also frees the resolved alerts of small kinds, and takes no other log entries of replicas. */
  crowded: 0.9,
  largeKinds: 0.92,
  /** For routes with a hundred names and half of the capacity, so that other routes keep some of the reserve. */
  manyNames: 0.96,
  smallKinds: 0.98,
  /** Added to the level of its kind for an alert that may inhibit others. */
  sourceBonus: 0.02,
  /** For heartbeats and Tocsin's own alerts, whose matchers might match a flood too. */
  essential: 1.03,
  /** A server has not written more than this by itself, unless it had more memory. */
  stored: 1.05,
} as const

/** The share of its own size that a large kind must leave free. */
const headroom = 1 / 16

/** Even a kind with few alerts is a flood if they take more than this share of the capacity. */
const maxSmallShare = 0.1

/** Silences and the like may take the first share of the capacity. An author who has only a few may use the second. */
const enteredShares = [0.3, 0.35] as const

/** In bytes. */
export interface Usage {
  readonly capacity: number
  readonly used: number
}

/** Whether a kind may use the reserve. */
export function isSmall({ count, bytes }: Kind, capacity: number): boolean {
  return count < minFloodSize && bytes <= maxSmallShare * capacity
}

/** Returns by how many shares of the capacity a kind would exceed its level with `added` bytes. It fits up to 0. */
export function excessOf(kind: Kind, added: number, { capacity, used }: Usage): number {
  if (!isSmall(kind, capacity)) return (used + added + kind.bytes * headroom) / capacity - levels.largeKinds
  const { kinds, bytes } = kind.routing
  const hasManyNames = kinds.size >= minFloodSize && bytes > capacity / 2
  return (used + added) / capacity - (hasManyNames ? levels.manyNames : levels.smallKinds)
}

/**
 * Whether there is room for something that a person or a script enters, such as a silence.
 * @param entered what all of these cost, including the new one
 * @param countOfAuthor returns how many of them its author has. It is asked only when room is short
 */
export function hasRoomToEnter(entered: number, { capacity, used }: Usage, countOfAuthor: () => number): boolean {
  if (entered <= enteredShares[0] * capacity && used + entered * headroom <= levels.largeKinds * capacity) return true
  // Whoever wants to silence a flood must get through.
  return entered <= enteredShares[1] * capacity && used <= levels.essential * capacity && countOfAuthor() < minFloodSize
}
