// Reads and writes the state of the Alerts page in its URL. Alertmanager's parameters keep their names and meanings, as
// in `#/alerts?silenced=true&filter={a="b"}&receiver=team&group=cluster&customGrouping=true`.

import { type Chip, formatFilters, parseFilters } from '../../filter/chip.ts'
import type { SearchParams } from '../../url-search.ts'

/** An alert is active, or suppressed in one or several ways. */
export const alertStates = ['active', 'silenced', 'inhibited', 'muted'] as const
export type AlertState = (typeof alertStates)[number]

/** The orders for the groups and for the alerts within each group. */
export const alertSortOrders = ['severity', 'newest', 'oldest', 'name'] as const
export type AlertSortOrder = (typeof alertSortOrders)[number]

export interface AlertsView {
  readonly chips: readonly Chip[]
  /** See `textSearch`. */
  readonly search: string
  /**
   * A regular expression for the whole name of a receiver, as in the links of Alertmanager's templates. '' selects all
   * receivers.
   */
  readonly receiver: string
  readonly states: ReadonlySet<AlertState>
  /**
   * The label names to group by. An empty list makes one group of all alerts. Undefined means the server's own groups.
   */
  readonly groupBy: readonly string[] | undefined
  readonly order: AlertSortOrder
  /**
   * The labels that each line shows in columns. Empty if a line shows the labels that distinguish its alert from the
   * others of the group.
   */
  readonly columns: readonly string[]
  /** Labels that only the details of an alert show. */
  readonly hidden: readonly string[]
  readonly isCompact: boolean
  /** Fingerprints of the alerts whose details are shown. */
  readonly open: readonly string[]
}

export const defaultStates: ReadonlySet<AlertState> = new Set(['active'])

export const byName: readonly string[] = ['alertname']

export function readAlertsView(params: SearchParams): AlertsView {
  const last = (name: string): string | undefined => params[name]?.at(-1)
  const order = last('order')
  const groupBy = last('group')
  const receiver = last('receiver') ?? ''
  // The link in a notification names its receiver, and shows that receiver's groups.
  const isByRoute = receiver !== '' || last('byRoute') === 'true'
  return {
    chips: parseFilters(params.filter ?? []),
    search: last('search') ?? '',
    receiver,
    states: alertStates.some((state) => state in params)
      ? new Set(alertStates.filter((state) => isShown(state, last(state))))
      : defaultStates,
    groupBy: groupBy === undefined ? (isByRoute ? undefined : byName) : splitNames(groupBy),
    order: alertSortOrders.find((known) => known === order) ?? 'severity',
    columns: splitNames(last('columns') ?? ''),
    hidden: splitNames(last('hidden') ?? ''),
    isCompact: last('compact') === 'true',
    open: splitNames(last('open') ?? ''),
  }
}

/** Returns the URL parameters for a view. Omits parameters with default values. */
export function writeAlertsView(view: AlertsView): SearchParams {
  const params: Record<string, readonly string[]> = {}
  const filters = formatFilters(view.chips)
  if (filters.length > 0) params.filter = filters
  if (view.search !== '') params.search = [view.search]
  if (view.receiver !== '') params.receiver = [view.receiver]
  for (const state of alertStates) {
    const isShown = view.states.has(state)
    if (isShown !== defaultStates.has(state)) params[state] = [String(isShown)]
  }
  if (view.groupBy === undefined && view.receiver === '') params.byRoute = ['true']
  if (view.groupBy !== undefined && !(isByName(view) && view.receiver === '')) {
    params.group = [view.groupBy.join(',')]
    params.customGrouping = ['true']
  }
  if (view.order !== 'severity') params.order = [view.order]
  if (view.columns.length > 0) params.columns = [view.columns.join(',')]
  if (view.hidden.length > 0) params.hidden = [view.hidden.join(',')]
  if (view.isCompact) params.compact = ['true']
  if (view.open.length > 0) params.open = [view.open.join(',')]
  return params
}

export function isByName({ groupBy }: Pick<AlertsView, 'groupBy'>): boolean {
  return groupBy?.join() === 'alertname'
}

function isShown(state: AlertState, text: string | undefined): boolean {
  return text === undefined ? defaultStates.has(state) : text.toLowerCase() !== 'false'
}

/** Most lists are empty. If they are the same object, a change of the URL does not render all lines again. */
const noNames: readonly string[] = []

function splitNames(text: string): readonly string[] {
  return text === '' ? noNames : text.split(',').filter((name) => name !== '')
}
