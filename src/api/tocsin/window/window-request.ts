// The parameters with which a client asks for a window of the alerts.

import { type TextSearch, textSearch } from '../../../model/text-search.ts'
import type { TimeBudget } from '../../../platform/event-loop/time-budget.ts'
import { invalid, type Parsed } from '../../response/api-response.ts'
import { type AlertFilter, parseAlertFilter } from '../../v2/alerts/alert-filter.ts'
import { ReceiverFilter, type ReceiverSources } from '../../v2/alerts/receiver-filter.ts'
import { alertParameters, type ParserDeps } from '../../v2/matcher-parameters.ts'
import * as w from '../../wire.ts'
import type { TocsinRequest } from '../tocsin-route.ts'

const orders = ['severity', 'newest', 'oldest', 'name'] as const
export type Order = (typeof orders)[number]

const maxSize = 5000

const maxGroupBy = 64

export interface WindowRequest {
  /** No group is added to a window that has this many alerts. */
  readonly size: number
  readonly filter: AlertFilter
  readonly search: TextSearch | undefined
  readonly receivers: ReceiverFilter
  /** Whether alerts of groups that a time interval mutes are listed. */
  readonly listsMuted: boolean
  readonly order: Order
  /** Whether groups with a critical alert come before all others, whatever the order. */
  readonly isCriticalFirst: boolean
  /** The labels by which the client groups the alerts. Undefined if it shows the groups of the routes. */
  readonly groupBy: readonly string[] | undefined
  readonly countsLabels: boolean
  /** The ids of groups of which all alerts are listed. */
  readonly expanded: ReadonlySet<string>
}

const sizeSchema = w.parsed((text) => {
  const size = Number(text)
  return Number.isInteger(size) && size >= 1 && size <= maxSize ? size : undefined
}, `must be a number from 1 to ${maxSize}`)

/** The parameters of the query. */
export const windowParameters = {
  window: w.optional(
    sizeSchema,
    'About how many alerts to send if there are more than 5,000: the first ones in the order of the web page. The other parameters only have an effect in that case.',
  ),
  ...alertParameters,
  search: w.optional(
    w.text,
    'Words, each of which must be in the value of a label, or in the summary or description. Case does not matter.',
  ),
  muted: w.flag('Whether to include alerts that a time interval mutes.'),
  order: w.optional(w.text, 'What comes first: `severity`, `newest`, `oldest` or `name`. By default, `severity`.'),
  critical_first: w.optional(w.text, 'With `true`, groups with a critical alert come first in any order.'),
  group_by: w.optional(
    w.text,
    'Up to 64 label names, separated by commas. The window is chosen as if the alerts were grouped by them.',
  ),
  labels: w.optional(w.text, 'With `true`, a window also counts the values of all labels.'),
  expand: w.repeated(w.text, 'The id of a group of which all alerts are sent, up to 2,000.'),
}

/** Returns undefined if the client wants all alerts. */
export async function parseWindow(
  { query, rawQuery }: TocsinRequest<w.Values<typeof windowParameters>>,
  deps: ParserDeps & ReceiverSources,
  budget: TimeBudget,
): Promise<Parsed<WindowRequest | undefined>> {
  if (query.window === undefined) return { ok: true, value: undefined }
  // An empty value is not the same as none here: it makes one group of all alerts.
  const groupBy = rawQuery.all('group_by').at(-1)?.split(',').filter(Boolean)
  if (groupBy !== undefined && groupBy.length > maxGroupBy)
    return invalid(`group_by must have at most ${maxGroupBy} labels`)
  const filter = await parseAlertFilter(rawQuery, deps)
  if (!filter.ok) return filter
  return {
    ok: true,
    value: {
      size: query.window,
      filter: filter.value,
      receivers: await ReceiverFilter.create(filter.value, deps, budget),
      search: textSearch(query.search ?? ''),
      listsMuted: query.muted,
      order: orders.find((order) => order === query.order) ?? 'severity',
      isCriticalFirst: query.critical_first === 'true',
      groupBy,
      countsLabels: query.labels === 'true',
      expanded: new Set(query.expand),
    },
  }
}
