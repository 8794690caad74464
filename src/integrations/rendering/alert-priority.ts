// Decides which alerts a message keeps if it has no room for all of them. The functions are pure.

import type { MessageAlert } from '../../model/message/outline.ts'
import { severityRank } from '../../model/severity.ts'

/**
 * Sorts the alerts of a message, so that the most important ones come first.
 * @param hasSummary whether the first alert is the summary of a digest, which stays in first place
 */
export type AlertOrder = (alerts: readonly MessageAlert[], hasSummary: boolean) => readonly MessageAlert[]

/**
 * Returns the new firing alerts, then the resolved ones, and then the rest, each with the worst severity first. This
 * suits a program, which keeps the state of each alert and must not miss a resolution.
 */
export const changesFirst: AlertOrder = (alerts, hasSummary) => {
  const { first, resolved, rest } = partition(alerts, hasSummary)
  return [...first, ...resolved, ...rest]
}

/**
 * Like `changesFirst`, but if more alerts have resolved than still fire, only one of them comes before the rest. Many
 * templates print no status for each alert. After 25 of 30 hosts have recovered, they would otherwise list healthy
 * hosts below "FIRING", and leave out the broken ones.
 * @param maxEarly how many resolved alerts come before the rest at most
 */
export function forPeople(
  alerts: readonly MessageAlert[],
  hasSummary: boolean,
  maxEarly = alerts.length,
): readonly MessageAlert[] {
  const { first, resolved, rest, stillFiring } = partition(alerts, hasSummary)
  const early = resolved.length > stillFiring ? 1 : maxEarly
  return [...first, ...resolved.slice(0, early), ...rest, ...resolved.slice(early)]
}

interface Partition {
  /** The summary and the new alerts. Without any, one firing alert, because templates use `index .Alerts.Firing 0`. */
  readonly first: readonly MessageAlert[]
  readonly resolved: readonly MessageAlert[]
  /** The firing alerts that are not in `first`. */
  readonly rest: readonly MessageAlert[]
  /** How many alerts fire, and are not new. */
  readonly stillFiring: number
}

function partition(alerts: readonly MessageAlert[], hasSummary: boolean): Partition {
  const summary = alerts.slice(0, hasSummary ? 1 : 0)
  const {
    added = [],
    firing = [],
    resolved = [],
  } = Object.groupBy(bySeverity(alerts.slice(summary.length)), ({ status, isNew }) => (isNew ? 'added' : status))
  const leading = hasSummary || added.length > 0 ? 0 : 1
  const first = [...summary, ...firing.slice(0, leading), ...added]
  return { first, resolved, rest: firing.slice(leading), stillFiring: firing.length }
}

function bySeverity(alerts: readonly MessageAlert[]): readonly MessageAlert[] {
  return [...Map.groupBy(alerts, ({ alert }) => severityRank(alert.labels))]
    .sort(([one], [other]) => one - other)
    .flatMap(([, ofRank]) => ofRank)
}
