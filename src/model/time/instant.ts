// Points in time and durations as numbers, and timestamps that keep the text in which they were received.
// The current time comes from the clock (event-loop/clock.ts).

/**
 * A point in time in milliseconds since 1970-01-01T00:00:00Z. It has a fraction if a client
 * sent a time that is more precise than a millisecond.
 */
export type Instant = number

/**
 * Whether a value from the disk or the network is a time that a Date can represent. Formatting any other number throws
 * an error.
 */
export function isInstant(value: unknown): value is Instant {
  return typeof value === 'number' && Math.abs(value) <= 8.64e15
}

/** A length of time in milliseconds. */
export type Duration = number

export const millisecond: Duration = 1
export const second: Duration = 1000
export const minute: Duration = 60 * second
export const hour: Duration = 60 * minute
export const day: Duration = 24 * hour

/**
 * A point in time, and its text. The text of a time that a client sent keeps the client's zone offset and up to nine
 * fraction digits, because Alertmanager prints them, too. `text` has the format of Go's RFC3339Nano: no trailing zeros
 * in the fraction.
 */
export interface Timestamp {
  readonly at: Instant
  readonly text: string
  /** Present if the offset in `text` is that of this machine's zone, so that templates can print `CET`. Not stored. */
  readonly isLocal?: true
}

/** Go's zero time. In notifications, Alertmanager prints it as the end of a firing alert. */
export const zeroTimestamp: Timestamp = { at: -62_135_596_800_000, text: '0001-01-01T00:00:00Z' }

/** The last whole second whose year has four digits in UTC. The text of a later time could not be parsed again. */
export const lastTimestamp: Timestamp = { at: 253_402_300_799_000, text: '9999-12-31T23:59:59Z' }
