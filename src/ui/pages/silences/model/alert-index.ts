// What the Silences page looks up among the alerts. There may be 100,000, so each result is computed once per response
// of the server, and not for each line of the list or each key of a search.

import type { WireAlert } from '../../../../api/v2/schema.ts'
import { hostLabels } from '../../../silences/host-words.ts'

function oncePerResponse<Result extends object>(
  compute: (alerts: readonly WireAlert[]) => Result,
): (alerts: readonly WireAlert[]) => Result {
  const results = new WeakMap<readonly WireAlert[], Result>()
  return (alerts) => {
    const result = results.get(alerts) ?? compute(alerts)
    results.set(alerts, result)
    return result
  }
}

/** Returns the alerts that any silence suppresses. */
export const silencedAlerts = oncePerResponse((alerts): readonly WireAlert[] =>
  alerts.filter(({ status }) => status.silencedBy.length > 0),
)

/** Returns the suppressed alerts by the id of their silence. */
export const alertsBySilence = oncePerResponse((alerts): ReadonlyMap<string, readonly WireAlert[]> => {
  const index = new Map<string, WireAlert[]>()
  for (const alert of silencedAlerts(alerts)) {
    for (const id of alert.status.silencedBy) {
      const own = index.get(id) ?? []
      own.push(alert)
      index.set(id, own)
    }
  }
  return index
})

/**
 * Returns the values of each label that names a host, in lower case. A call before the user types makes the first
 * search faster.
 */
export const collectHosts = oncePerResponse((alerts): ReadonlyMap<string, readonly string[]> => {
  const byLabel = new Map(hostLabels.map((label) => [label, [] as string[]]))
  for (const { labels } of alerts)
    for (const label in labels) byLabel.get(label)?.push((labels[label] ?? '').toLowerCase())
  return byLabel
})
