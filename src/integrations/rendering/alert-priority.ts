// Decides which alerts a message keeps if it has no room for all of them. The functions are pure.

import type { MessageAlert } from '../../model/message/outline.ts'
import { severityRank } from '../../model/severity.ts'

/**
 * Returns the new firing alerts, then the resolved ones, and then the rest, each with the worst severity first. If any
 * alert fires, the list begins with a firing one, because templates use `index .Alerts.Firing 0`.
 * @param hasSummary whether the first alert is the summary of a digest, which stays in first place
 */
export function byPriority(alerts: readonly MessageAlert[], hasSummary: boolean): readonly MessageAlert[] {
  const summary = alerts.slice(0, hasSummary ? 1 : 0)
  const {
    added = [],
    firing = [],
    resolved = [],
  } = Object.groupBy(bySeverity(alerts.slice(summary.length)), ({ status, isNew }) => (isNew ? 'added' : status))
  const leading = hasSummary || added.length > 0 ? 0 : 1
  return [...summary, ...firing.slice(0, leading), ...added, ...resolved, ...firing.slice(leading)]
}

function bySeverity(alerts: readonly MessageAlert[]): readonly MessageAlert[] {
  return [...Map.groupBy(alerts, ({ alert }) => severityRank(alert.labels))]
    .sort(([one], [other]) => one - other)
    .flatMap(([, ofRank]) => ofRank)
}
