// Converts between the state of the Alerts page and a view that has a name. The functions are pure.

import type { WireView } from '../../../../api/tocsin/views-schema.ts'
import { parseFilters } from '../../../filter/chip.ts'
import { type AlertsView, alertSortOrders, alertStates, defaultStates } from '../alerts-view.ts'

export function toAlertsView(named: WireView): AlertsView {
  const { matchers, search = '', receiver = '', states, groupBy, order, columns = [], hidden = [], density } = named
  return {
    chips: parseFilters(matchers),
    search,
    receiver,
    states: states === undefined ? defaultStates : new Set(alertStates.filter((state) => states.includes(state))),
    groupBy,
    order: alertSortOrders.find((known) => known === order) ?? 'severity',
    columns,
    hidden,
    isCompact: density === 'compact',
    open: [],
  }
}

/** Returns the view without its default values. */
export function toNamedView(name: string, view: AlertsView): WireView {
  const { chips, search, receiver, states, groupBy, order, columns, hidden, isCompact } = view
  return {
    name,
    matchers: chips.map(({ text }) => text),
    ...(search !== '' && { search }),
    ...(receiver === '' ? {} : { receiver }),
    ...(states.symmetricDifference(defaultStates).size === 0 ? {} : { states: [...states] }),
    ...(groupBy === undefined ? {} : { groupBy }),
    ...(order === 'severity' ? {} : { order }),
    ...(columns.length > 0 && { columns }),
    ...(hidden.length > 0 && { hidden }),
    ...(isCompact && { density: 'compact' as const }),
  }
}

/** Returns the first view that shows the same as the page, regardless of which alerts are open. */
export function findCurrentView(views: readonly WireView[], current: AlertsView): WireView | undefined {
  const key = keyOf(toNamedView('', current))
  return views.find((view) => keyOf(view) === key)
}

/** Whether saving a view would replace one that has its name and shows something else. */
export function replacesAnother(views: readonly WireView[], view: WireView): boolean {
  return views.some((each) => each.name === view.name && keyOf(each) !== keyOf(view))
}

/**
 * Returns a text that is equal for two views that show the same. Uses the matchers as text, because parsing them may
 * need the regular expression engine, which is loaded only on demand.
 */
function keyOf(view: WireView): string {
  const { matchers, receiver = '', states, groupBy, order = 'severity', columns = [], hidden = [], density } = view
  const shownStates = alertStates.filter((state) => states?.includes(state) ?? defaultStates.has(state))
  const isCompact = density === 'compact'
  const filter = [matchers.toSorted(), view.search ?? '', receiver]
  return JSON.stringify([filter, shownStates, groupBy, order, columns, hidden, isCompact])
}
