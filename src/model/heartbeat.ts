// The state of the heartbeats that Tocsin expects, and of the one that it sends.

import type { LabelSet } from './labels/label-set.ts'
import type { Matcher } from './matchers/matcher.ts'
import type { Duration, Instant } from './time/instant.ts'

/** A heartbeat that Tocsin expects. */
export interface HeartbeatState {
  readonly name: string
  readonly matchers: readonly Matcher[]
  readonly expectEvery: Duration
  /** Undefined if no instance of the cluster has ever received it. */
  readonly lastReceived: Instant | undefined
  readonly isMissing: boolean
  /** Those of the alert that fires while it is missing. */
  readonly labels: LabelSet
}

/** The heartbeat that this instance sends. */
export interface OutboundHeartbeatState {
  readonly interval: Duration
  readonly lastSent: Instant | undefined
  /** Why the last one has failed, or was withheld. */
  readonly problem: string | undefined
}

/** All heartbeats of the configuration. */
export interface HeartbeatStates {
  readonly expected: readonly HeartbeatState[]
  readonly outbound: OutboundHeartbeatState | undefined
}

/** The name of the alert that fires while a heartbeat is missing. */
export const missingHeartbeatName = 'TocsinHeartbeatMissing'
