// Reads the history in bulk, oldest first, for those who count. Unlike a search, it leaves out labels and most details,
// and returns JSON as text, which the main thread passes on without parsing it.

import type { Instant } from '../../model/time/instant.ts'
import type { Database } from '../../platform/storage/database.ts'
import {
  type HistoryPosition,
  type HistoryScan,
  noIntegrations,
  type ScannedIds,
  type ScannedPage,
} from './history-entry.ts'

/** Searches and writes wait for one page at most. */
const maxPage = { entries: 2 ** 13, alerts: 100_000 }

const entries = 'entries e INDEXED BY entries_by_time'
const inPage = '(e.at, e.id) > (:fromAt, :fromId) AND (e.at, e.id) <= (:toAt, :toId)'

const hasDetails = `alert_count = 0 AND group_key IS NULL OR kind = 'alert acknowledged'
  OR kind = 'alerts suppressed' AND details ->> 'reason' IS '${noIntegrations}'`

/** One call for all fields, whose result is JSON already: each further call would parse the details again. */
const notification = `iif(kind IN ('notification sent', 'notification held'),
  json_extract(details, '$.ended', '$.added', '$.reason', '$.laterSteps'), NULL)`

/** Returns the next entries after a position. A page may be empty although more follow. */
export function scanHistory(database: Database, { kinds, after, to }: HistoryScan): ScannedPage {
  const next = endOfPage(database, after, to)
  const end = next ?? { at: to, id: Number.MAX_SAFE_INTEGER }
  // Columns take half the time of rows. They are filled in the order of the index. Most entries have one alert, which a
  // join finds fastest.
  const statement = database.prepare<[Bounds, ...string[]], string>(`
    SELECT concat(
      '{"at":', json_group_array(CAST(e.at AS INTEGER)),
      ',"kind":', json_group_array(CASE kind ${kinds.map((_, index) => `WHEN ? THEN ${index}`).join(' ')} END),
      ',"alerts":', json_group_array(ifnull(sole.alert, json((SELECT json_group_array(alert) FROM entry_alerts WHERE entry = e.id)))),
      ',"group":', json_group_array(group_key),
      ',"receiver":', json_group_array(receiver),
      ',"integration":', json_group_array(integration),
      ',"notification":[', group_concat(ifnull(${notification}, 'null')), ']',
      ',"details":', json_group_array(iif(${hasDetails}, details, NULL)), '}')
    FROM ${entries} LEFT JOIN entry_alerts sole ON sole.entry = iif(alert_count = 1, e.id, NULL)
    WHERE ${inPage} AND kind IN (${kinds.map(() => '?')})`)
  return { columns: statement.pluck().get(bounds(after, end), ...kinds, ...kinds) ?? '', next }
}

/** Returns undefined if all that is left fits into the page. */
function endOfPage(database: Database, after: HistoryPosition, to: Instant): HistoryPosition | undefined {
  const nth = database.prepare<[Bounds, number], HistoryPosition>(
    `SELECT at, id FROM ${entries} WHERE ${inPage} ORDER BY at, id LIMIT 1 OFFSET ?`,
  )
  // An upper bound, which needs only indexes.
  const hasTooManyAlerts = database.prepare(`
    SELECT 1 FROM (SELECT min(id) AS low, max(id) AS high FROM ${entries} WHERE ${inPage})
    CROSS JOIN entry_alerts ON entry BETWEEN low AND high LIMIT 1 OFFSET ${maxPage.alerts}`)
  const last = { at: to, id: Number.MAX_SAFE_INTEGER }
  for (let count = maxPage.entries; ; count /= 2) {
    const end = nth.get(bounds(after, last), count - 1)
    if (count === 1 || !hasTooManyAlerts.get(bounds(after, end ?? last))) return end
  }
}

type Bounds = Readonly<Record<'fromAt' | 'fromId' | 'toAt' | 'toId', number>>

function bounds(after: HistoryPosition, end: HistoryPosition): Bounds {
  return { fromAt: after.at, fromId: after.id, toAt: end.at, toId: end.id }
}

/** See `HistoryStore.lookUp`. */
export function lookUpScanned(database: Database, { column, ids }: ScannedIds): readonly string[] {
  const source = column === 'alerts' ? 'labels FROM alerts' : 'text FROM group_keys'
  const statement = database.prepare<[number], string>(`SELECT ${source} WHERE id = ?`).pluck()
  return ids.map((id) => statement.get(id) ?? '')
}
