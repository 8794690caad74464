// A time in which Tocsin has refused new alerts of one name.

import type { LabelSet } from './labels/label-set.ts'
import { maxResendWait } from './longest-waits.ts'
import { type Duration, type Instant, minute } from './time/instant.ts'

export type RefusalCause = 'memory' | 'per-alertname-limit'

/** Stands for all names, when even those with few alerts are refused. */
export const anyName = '*'

/** A period ends after this long without a refusal. Prometheus would have resent a refused alert by then. */
export const refusalGap: Duration = maxResendWait + minute

export interface RefusalPeriod {
  readonly cause: RefusalCause
  /** An alert name, or `anyName`. */
  readonly name: string
  /** The labels of the first refused alert. */
  readonly example: LabelSet
  readonly since: Instant
  /** The time of the latest refusal. */
  readonly until: Instant
}

/** Cuts a name for a message or a metric, because a client decides how long it is. */
export function shortName(name: string): string {
  return name.length > 100 ? `${name.slice(0, 99).toWellFormed()}…` : name
}
