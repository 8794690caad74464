// The parameters with which a client asks for a window of the alerts.

import type { TimeBudget } from '../../../event-loop/time-budget.ts'
import type { Query } from '../../query.ts'
import { errorResponse, type Parsed } from '../../response/api-response.ts'
import { type AlertFilter, parseAlertFilter } from '../../v2/alerts/alert-filter.ts'
import { ReceiverFilter, type ReceiverSources } from '../../v2/alerts/receiver-filter.ts'
import type { ParserDeps } from '../../v2/matcher-parameters.ts'

const orders = ['severity', 'newest', 'oldest', 'name'] as const
export type Order = (typeof orders)[number]

const maxSize = 5000

const maxGroupBy = 64

export interface WindowRequest {
  /** No group is added to a window that has this many alerts. */
  readonly size: number
  readonly filter: AlertFilter
  readonly receivers: ReceiverFilter
  /** Whether alerts of groups that a time interval mutes are listed. */
  readonly listsMuted: boolean
  readonly order: Order
  /** The labels by which the client groups the alerts. Undefined if it shows the groups of the routes. */
  readonly groupBy: readonly string[] | undefined
  readonly countsLabels: boolean
  /** The ids of groups of which all alerts are listed. */
  readonly expanded: ReadonlySet<string>
}

/** Parses the parameters. Returns undefined if the client wants all alerts. */
export async function parseWindow(
  query: Query,
  deps: ParserDeps & ReceiverSources,
  budget: TimeBudget,
): Promise<Parsed<WindowRequest | undefined>> {
  const text = query.last('window')
  if (text === undefined) return { ok: true, value: undefined }
  const size = Number(text)
  if (!Number.isInteger(size) || size < 1 || size > maxSize)
    return { ok: false, response: errorResponse(400, `window must be a number from 1 to ${maxSize}`) }
  const groupBy = query
    .all('group_by')
    .at(-1)
    ?.split(',')
    .filter((name) => name !== '')
  if (groupBy !== undefined && groupBy.length > maxGroupBy)
    return { ok: false, response: errorResponse(400, `group_by must have at most ${maxGroupBy} labels`) }
  const filter = await parseAlertFilter(query, deps)
  if (!filter.ok) return filter
  return {
    ok: true,
    value: {
      size,
      filter: filter.value,
      receivers: await ReceiverFilter.create(filter.value, deps, budget),
      listsMuted: query.flag('muted'),
      order: orders.find((order) => order === query.last('order')) ?? 'severity',
      groupBy,
      countsLabels: query.last('labels') === 'true',
      expanded: new Set(query.all('expand')),
    },
  }
}
