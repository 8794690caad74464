// Reads the alerts of the entries that a summary or a timeline counts.

import { LabelSet } from '../../model/labels/label-set.ts'
import { type Matcher, matchAll } from '../../model/matchers/matcher.ts'
import type { Database } from '../../platform/storage/database.ts'

export interface CountedAlert {
  readonly fingerprint: string
  readonly name: string
  readonly severity: string
  /** Empty if the history has not seen the alert arrive. */
  readonly labels: () => LabelSet
  /** Whether the alert matches the matchers of the query. */
  readonly isCounted: boolean
}

/**
 * Returns a function that reads an alert by its id. It returns the same object each time, because most alerts occur in
 * many entries.
 */
export function alertReader(database: Database, matchers: readonly Matcher[]): (id: string) => CountedAlert {
  const find = database.prepare<[string], Record<'fingerprint' | 'json' | 'name' | 'severity', string>>(
    `SELECT fingerprint, iif(labels = '', '{}', labels) AS json,
      iif(labels = '', '', coalesce(labels ->> 'alertname', '')) AS name,
      iif(labels = '', '', coalesce(labels ->> 'severity', '')) AS severity
    FROM alerts WHERE id = ?`,
  )
  const known = new Map<string, CountedAlert>()
  return (id) => {
    const cached = known.get(id)
    if (cached !== undefined) return cached
    const { json, ...found } = find.get(id) ?? { fingerprint: '', json: '{}', name: '', severity: '' }
    // A label set is only made if it is needed, because that takes longer than everything else here.
    let parsed: LabelSet | undefined
    const labels = (): LabelSet => (parsed ??= LabelSet.fromRecord(JSON.parse(json)))
    const alert = { ...found, labels, isCounted: matchers.length === 0 || matchAll(matchers, labels()) }
    known.set(id, alert)
    return alert
  }
}
