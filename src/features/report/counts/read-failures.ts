// Sums up the attempts that have failed, for each integration.

import { isoTime } from '../../../api/tocsin/iso-time.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import type { HistoryPosition } from '../../history/history-entry.ts'
import { entriesPerPage } from '../../simulation/replay/history-source.ts'
import type { ReceiverFilter } from '../receiver-filter.ts'
import type { ReportQuery, ReportSource } from '../report-source.ts'
import type { WireFailures } from '../schema.ts'
import { namedAlert } from './forgotten-alerts.ts'
import type { Tally } from './tally.ts'

/** More would take long, and change nothing about what has to be done. */
const maxPages = 40

const maxListed = 10

/** Returns the integration with the fewest accepted notifications for each failure first. */
export async function readFailures(
  { history, config }: ReportSource,
  { from, to, receiver, matchers, selects }: ReportQuery & { readonly selects: ReceiverFilter },
  tally: Pick<Tally, 'acceptedBy' | 'isUnreached' | 'addMissed'>,
): Promise<readonly WireFailures[]> {
  const found = new Map<string, Omit<WireFailures, 'missed'> & { readonly missed: Map<string, LabelSet> }>()
  const query = {
    kinds: ['attempt failed', 'notification failed'] as const,
    from,
    to,
    limit: entriesPerPage,
    hasAllAlerts: true,
    ...(receiver !== undefined && !config.rotas.has(receiver) && { receiver }),
    matchers: matchers.map(({ type, name, value }) => ({ type, name, value })),
  }
  let before: HistoryPosition | undefined
  for (let page = 0; page < maxPages && (page === 0 || before !== undefined); page++) {
    const { entries, next } = await history.search({ ...query, ...(before && { before }) })
    for (const {
      receiver = '',
      integration = '',
      groupKey = '',
      at,
      until,
      times,
      details = {},
      ...entry
    } of entries) {
      // The attempts of a replaced notification have entries of their own.
      if (details.isReplaced) continue
      const alerts = entry.alerts.values().map(({ labels }) => LabelSet.fromRecord(labels))
      if (!selects({ receiver, groupKey, alerts })) continue
      const key = `${receiver}\n${integration}`
      const { count: accepted, lastAt } = tally.acceptedBy(receiver, integration)
      const latest = { receiver, integration, lastAt: isoTime(until), lastError: details.error ?? '' }
      const known = found.get(key) ?? { ...latest, attempts: 0, accepted, missed: new Map<string, LabelSet>() }
      for (const { fingerprint, labels } of entry.alerts)
        if (tally.isUnreached(fingerprint, at)) known.missed.set(fingerprint, LabelSet.fromRecord(labels))
      const since = until > lastAt && { failingSince: isoTime(Math.max(at, lastAt)) }
      found.set(key, { ...known, attempts: known.attempts + times, ...since })
    }
    before = next
  }
  return Array.from(found.values(), ({ missed, ...failures }) => {
    for (const labels of missed.values()) tally.addMissed(labels)
    const alerts = [...missed.values()].slice(0, maxListed).map(namedAlert)
    return { ...failures, missed: { count: missed.size, alerts } }
  }).sort((a, b) => a.accepted / a.attempts - b.accepted / b.attempts)
}
