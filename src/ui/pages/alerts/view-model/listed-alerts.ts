// Finds the alerts that an action on a whole list or a whole group means. The functions are pure.

import type { WireGroups } from '../../../../api/tocsin/schema.ts'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import { isMinor } from '../../../../model/labels/distinguishing-labels.ts'
import { placeNames } from '../../../../model/labels/label-ranks.ts'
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
  const group = groupAndSort(shown, view).find((each) => idsOf(each).includes(groupId))
  if (group === undefined) return { alerts: [] }
  const alerts = group.entries.map(({ alert }) => alert)
  // A group of the routes also stands for the labels by which its route has selected it. Its key begins with the
  // matchers of that route.
  const routes = group.routed.map(({ groupKey }) => groupKey.replace(/:\{.*/s, '').split(/[{,]/))
  const isRouting = (name: string): boolean => routes.flat().some((matcher) => matcher.startsWith(`${name}=`))
  // No matcher names a receiver, and any label that the alerts share may keep them apart from those of other teams. But
  // a pod may be replaced.
  const isOfReceiver = (name: string): boolean =>
    view.receiver !== '' && (name === 'severity' || !(isMinor(name) || ['pod', 'instance'].includes(name)))
  // Any group stands for the places that its header shows, such as its cluster.
  const routing = sharedLabels(alerts).filter(
    ([name]) => placeNames.includes(name) || isRouting(name) || isOfReceiver(name),
  )
  return { alerts, title: { ...Object.fromEntries(routing), ...group.title } }
}

/** Returns the search parameters of `#/silences/new` that silence these alerts. */
export function silenceListSearch(view: AlertsView, groupId?: string): SearchParams {
  return { ...writeAlertsView({ ...view, open: [] }), listed: [groupId ?? 'all'] }
}
