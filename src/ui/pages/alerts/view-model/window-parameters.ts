// The parameters with which the page requests the alerts of a view, if the server has too many to send them all.

import { firstAlerts } from '../../../api/queries.ts'
import { matchersOf } from '../../../filter/chip.ts'
import { type AlertsView, alertStates, isByName } from '../alerts-view.ts'

export interface WindowOptions {
  /** About how many alerts to request. */
  readonly size: number
  /** The ids of the groups that are shown in full. */
  readonly expanded: ReadonlySet<string>
  /** Whether the critical groups are requested first, whatever the order. */
  readonly isCriticalFirst?: boolean
}

/** How many alerts the page requests at first, and how many more whenever the user asks for more. */
export const windowStep = 250

/** The server sends no larger window. */
export const maxWindow = 5000

/** @returns undefined if the parameters would be `firstAlerts` (queries.ts), which the page has requested already */
export function windowParameters(view: AlertsView, options: WindowOptions): string | undefined {
  const { size, expanded, isCriticalFirst = false } = options
  const { chips, search, receiver, states, order, groupBy } = view
  const matchers = matchersOf(chips)
  const isActiveOnly = states.size === 1 && states.has('active')
  const isFirst = matchers.length === 0 && search + receiver === '' && isActiveOnly && order === 'severity'
  if (isFirst && isByName(view) && size === windowStep && expanded.size === 0) return undefined
  return new URLSearchParams([
    ['window', String(size)],
    ['order', order],
    ...(isCriticalFirst && order !== 'severity' ? [['critical_first', 'true']] : []),
    ...(groupBy === undefined ? [] : [['group_by', groupBy.join(',')]]),
    ...alertStates.map((state) => [state, String(states.has(state))]),
    ...(receiver === '' ? [] : [['receiver', receiver]]),
    ...(search === '' ? [] : [['search', search]]),
    ...matchers.map((matcher) => ['filter', String(matcher)]),
    ...[...expanded].map((id) => ['expand', id]),
  ]).toString()
}

/**
 * Whether the alerts on the screen were selected for other parameters, because those for these have not arrived.
 * @param selection see `AlertsViewModel`
 */
export function isOtherWindow(selection: string, parameters = firstAlerts): boolean {
  return selection !== '' && selection !== parameters
}
