// The JSON of /api/tocsin/v1/simulation, and of `tocsin simulate --output=json`.

import type { WireRoutes } from '../schema.ts'

/** The configuration in force, as a starting point for a new one. */
export interface WireEditableConfig {
  /** Without comments, and with `<secret>` in place of each secret. */
  readonly text: string
}

/** What is wrong with a configuration, and its routes. */
export interface WireConfigCheck {
  readonly problems: readonly WireConfigProblem[]
  /** Absent if there are errors. */
  readonly routes?: WireRoutes
}

export interface WireConfigProblem {
  readonly severity: 'error' | 'warning'
  /** Lines and columns count from 1. */
  readonly line: number
  readonly column: number
  /** How many characters the problem concerns. */
  readonly width: number
  readonly message: string
  readonly hint: string
}

/** A line in the response of a simulation. The last one has the result, or an error. */
export type WireSimulationMessage =
  | { readonly progress: WireSimulationProgress }
  | { readonly result: WireSimulation }
  | { readonly error: string }

export interface WireSimulationProgress {
  readonly phase: 'reading' | 'simulating'
  /** How many entries of the history have been read. */
  readonly entries: number
  /** How much of the time has been simulated, from 0 to 1. */
  readonly fraction: number
}

/** How what a configuration would have sent differs from what was sent. */
export interface WireSimulation {
  readonly from: string
  readonly to: string
  /** Why the simulation has ended early, at `to`: it caused too many notifications, or took too long. Absent if it is complete. */
  readonly stopped?: 'flood' | 'timeout'
  /** How many times an alert fired or ended, or a silence changed. */
  readonly events: number
  readonly total: WireNotificationCounts
  readonly receivers: readonly WireReceiverCounts[]
  /** The hours with notifications, in order. They begin when they do in UTC. */
  readonly hours: readonly WireHourCounts[]
  /** Alerts of which a receiver was notified, and no receiver would have been. */
  readonly noLongerNotified: WireAffectedAlerts
  /** Alerts of which no receiver was notified, and one would have been. */
  readonly newlyNotified: WireAffectedAlerts
  /** The integrations whose messages cannot be composed, mostly because of a template. */
  readonly failures: readonly WireComposeFailure[]
  /** What may cause differences that the configuration does not cause. */
  readonly caveats: readonly ('config changed' | 'receivers failed' | 'cluster' | 'older alerts')[]
}

/** Numbers of notifications. Two notifications are the same if they have the same integration and the same firing alerts. */
export interface WireNotificationCounts {
  readonly sent: number
  readonly simulated: number
  /** Were sent, and would not have been. */
  readonly removed: number
  /** Would have been sent, and were not. */
  readonly added: number
  /** Would have been sent at another time. */
  readonly moved: number
}

export interface WireReceiverCounts extends WireNotificationCounts {
  readonly receiver: string
}

export interface WireHourCounts extends WireNotificationCounts {
  readonly at: string
}

export interface WireAffectedAlerts {
  readonly count: number
  /** The first hundred. */
  readonly alerts: readonly WireAffectedAlert[]
}

export interface WireAffectedAlert {
  readonly labels: Readonly<Record<string, string>>
  /** The time of the first notification. */
  readonly at: string
  readonly receivers: readonly string[]
}

export interface WireComposeFailure {
  readonly receiver: string
  readonly integration: string
  /** The first error. */
  readonly error: string
  readonly count: number
}
