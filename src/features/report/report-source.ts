// What a report is asked, and what it is made from.

import type { Config } from '../../alerting/config/config.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { HistoryReader } from '../history/searchable-history.ts'
import type { CurrentItem } from '../simulation/api/simulation-workers.ts'

export interface Period {
  readonly from: Instant
  readonly to: Instant
}

export interface ReportQuery extends Period {
  /** No earlier than `to`. What happens until then decides whether a page of the period was answered. */
  readonly now: Instant
  /** The label whose values get rows of their own. */
  readonly by: string | undefined
  readonly receiver: string | undefined
  readonly matchers: readonly Matcher[]
  /** Such as `Europe/Berlin`. */
  readonly timeZone: string
  /** For how many alert names the advice is replayed, beginning with the noisiest. */
  readonly replays: number
}

export interface ReportSource {
  readonly config: Config
  readonly history: Pick<HistoryReader, 'search' | 'scan' | 'lookUp'>
  readonly historyStart: Instant
  /**
   * The alerts and silences that the server has now. They may be older than the history. Each loop fetches them again,
   * because they would double the memory of a report about a flood.
   */
  readonly current: Iterable<CurrentItem> | AsyncIterable<CurrentItem>
}

/** Whether a time is after a report's period. Midnight belongs to the month that it begins, so it counts only once. */
export function isAfterPeriod({ to, now }: Pick<ReportQuery, 'to' | 'now'>, at: Instant): boolean {
  return at >= to && to < now
}
