// Finds the alerts that an action on a whole list or a whole group means. The functions are pure.

import type { WireGroups } from '../../../../api/tocsin/schema.ts'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import { placeNames } from '../../../../model/labels/naming-labels.ts'
import { matchersOf } from '../../../filter/chip.ts'
import { type Labels, sharedLabels } from '../../../filter/labels.ts'
import type { SearchParams } from '../../../url-search.ts'
import { type AlertsView, writeAlertsView } from '../alerts-view.ts'
import { filterByState, filterEntries, toEntries, uniqueAlerts } from './entries.ts'
import { groupAndSort } from './grouping.ts'
import { idsOf } from './stable-order.ts'

/**
 * Returns the alerts that a view lists, or only those of one of its groups, with the labels of that group.
 * @param data a response with all alerts. The list itself may have only the first ones
 */
export function listedAlerts(
  data: WireGroups,
  view: AlertsView,
  groupId?: string,
): { readonly alerts: readonly WireAlert[]; readonly title?: Labels } {
  const filter = { ...view, matchers: matchersOf(view.chips) }
  const shown = filterByState(filterEntries(toEntries(data, new WeakMap()), filter), view.states)
  if (groupId === undefined) return { alerts: uniqueAlerts(shown) }
  // A link of an earlier release names a group of the routes without saying so.
  const grouping = groupId.startsWith('[') ? view : { ...view, groupBy: undefined }
  const group = groupAndSort(shown, grouping).find((each) => idsOf(each).includes(groupId))
  if (group === undefined) return { alerts: [] }
  const alerts = group.entries.map(({ alert }) => alert)
  // A receiver's group also stands for the labels by which its route has selected it. Its key begins with the matchers of that route.
  const routes = (group.routed.length > 0 || view.receiver !== '' ? group.sources : []).map(({ group }) =>
    group.groupKey.replace(/:\{.*/s, ''),
  )
  // So does any group for the places that its header shows, such as its cluster.
  const routing = sharedLabels(alerts).filter(
    ([name]) =>
      placeNames.includes(name) ||
      routes.some((route) => route.split(/[{,]/).some((matcher) => matcher.startsWith(`${name}=`))),
  )
  return { alerts, title: { ...Object.fromEntries(routing), ...group.title } }
}

/** Returns the search parameters of `#/silences/new` that silence these alerts. */
export function silenceListSearch(view: AlertsView, groupId?: string): SearchParams {
  return { ...writeAlertsView({ ...view, open: [] }), listed: [groupId ?? 'all'] }
}
