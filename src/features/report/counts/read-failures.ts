// Sums up the attempts that have failed, for each integration.

import { isoTime } from '../../../api/tocsin/iso-time.ts'
import type { HistoryPosition } from '../../history/history-entry.ts'
import { entriesPerPage } from '../../simulation/replay/history-source.ts'
import type { ReportQuery, ReportSource } from '../report-source.ts'
import type { WireFailures } from '../schema.ts'
import type { Tally } from './tally.ts'

/** More would take long, and change nothing about what has to be done. */
const maxPages = 40

/** Returns the integration with the fewest accepted notifications for each failure first. */
export async function readFailures(
  { history, config }: ReportSource,
  { from, to, receiver, matchers }: ReportQuery,
  tally: Pick<Tally, 'acceptedBy' | 'isSelected'>,
): Promise<readonly WireFailures[]> {
  const found = new Map<string, WireFailures>()
  const query = {
    ...{ kinds: ['attempt failed', 'notification failed'] as const, from, to, limit: entriesPerPage },
    ...(receiver !== undefined && !config.rotas.has(receiver) && { receiver }),
    matchers: matchers.map(({ type, name, value }) => ({ type, name, value })),
  }
  let before: HistoryPosition | undefined
  for (let page = 0; page < maxPages && (page === 0 || before !== undefined); page++) {
    const { entries, next } = await history.search({ ...query, ...(before && { before }) })
    for (const { receiver = '', integration = '', until, times, details: { error = '', isReplaced } = {} } of entries) {
      // The attempts of a replaced notification have entries of their own.
      if (isReplaced || !tally.isSelected({ receiver })) continue
      const key = `${receiver}\n${integration}`
      const latest = { receiver, integration, lastAt: isoTime(until), lastError: error }
      const known = found.get(key) ?? { ...latest, attempts: 0, accepted: tally.acceptedBy(receiver, integration) }
      found.set(key, { ...known, attempts: known.attempts + times })
    }
    before = next
  }
  return [...found.values()].sort((a, b) => a.accepted / a.attempts - b.accepted / b.attempts)
}
