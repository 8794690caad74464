// Computes the content of the page from the server's response and the view in the URL. Each step runs again only when
// its input changes.

import { useDeferredValue, useMemo, useRef } from 'react'
import type { WireSeverityCounts } from '../../../../api/tocsin/window/window-schema.ts'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import type { LoadedGroups } from '../../../api/queries.ts'
import { cached } from '../../../cached.ts'
import { matchersOf } from '../../../filter/chip.ts'
import type { Labels } from '../../../filter/labels.ts'
import { LabelVocabulary } from '../../../filter/vocabulary.ts'
import type { AlertsView } from '../alerts-view.ts'
import {
  type AlertEntry,
  countSeverities,
  countStates,
  countUndelivered,
  filterByState,
  filterEntries,
  filterGroups,
  type GroupEntries,
  isAnswered,
  receiversOf,
  type StateCounts,
  toEntries,
  uniqueAlerts,
} from './entries.ts'
import { type DisplayGroup, groupAndSort } from './grouping.ts'

export interface AlertsViewModel {
  /** Whether the model contains data. It does so shortly after the first response. */
  readonly isLoaded: boolean
  /** The parameters with which the server has selected the alerts. '' if it has sent all of them. */
  readonly selection: string
  /** All alerts of the response. Undefined before the first response. */
  readonly received: readonly WireAlert[] | undefined
  /** All entries of the response. */
  readonly all: readonly GroupEntries[]
  /** The entries that match the filter, in any state. */
  readonly filtered: readonly GroupEntries[]
  readonly counts: StateCounts
  /** The receivers that have alerts, whether or not these match the filter. */
  readonly receivers: readonly string[]
  /** The groups in the list, with the entries in the chosen states. */
  readonly groups: readonly DisplayGroup[]
  /** How many groups of the server are in `groups`, where equal ones are merged. */
  readonly groupCount: number
  /** The alerts in `groups`, each only once. */
  readonly alerts: readonly WireAlert[]
  /**
   * The number of alerts that the view has. It is greater than that of `alerts` if the server has not sent all of them.
   */
  readonly total: number
  /** The number of these alerts by severity. */
  readonly severities: WireSeverityCounts
  /** Those of them that need someone. */
  readonly unanswered: WireSeverityCounts
  /** The number of active alerts that match the filter, and whose last notification has failed. */
  readonly undelivered: number
  /** The active alerts that match the filter, each only once. */
  readonly active: readonly WireAlert[]
  /** The label names and values that the filter suggests. */
  readonly vocabulary: LabelVocabulary
}

export function useAlertsViewModel(data: LoadedGroups | undefined, view: AlertsView): AlertsViewModel {
  const cache = useRef(new WeakMap<WireAlert, AlertEntry>())
  // useDeferredValue gives user input priority, so typing stays responsive while the page processes a large response.
  const latest = useDeferredValue(data)
  const { chips, search, receiver, states, groupBy, order } = view
  const all = useMemo(() => (latest === undefined ? [] : toEntries(latest, cache.current)), [latest])
  // The server has filtered a window already.
  const window = latest?.window
  const filtered = useMemo(
    () => (window ? all : filterEntries(all, { matchers: matchersOf(chips), search, receiver })),
    [all, window, chips, search, receiver],
  )
  const counts = useMemo(() => window?.states ?? countStates(filtered), [filtered, window])
  const shown = useMemo(() => (window ? filtered : filterByState(filtered, states)), [filtered, window, states])
  const groups = useMemo(
    () => groupAndSort(shown, { groupBy, order, regrouped: window?.regrouped }),
    [shown, groupBy, order, window],
  )
  const alerts = useMemo(() => uniqueAlerts(shown), [shown])
  const severities = useMemo(() => window?.severities ?? countSeverities(alerts), [alerts, window])
  const unanswered = useMemo(
    () => window?.unanswered ?? countSeverities(uniqueAlerts(filterGroups(shown, (entry) => !isAnswered(entry)))),
    [shown, window],
  )
  const active = useMemo(() => uniqueAlerts(filterByState(filtered, new Set(['active']))), [filtered])
  const vocabulary = useMemo(() => {
    const source = filtered.length > 0 ? filtered : all
    // The values of alerts in other states are suggested too, but a count says how many alerts would be listed.
    const listed = cached((groups: readonly GroupEntries[]) => new Set(labelsOf(filterByState(groups, states))))
    return new LabelVocabulary(
      () => labelsOf(source),
      (labels) => listed(source).has(labels),
    )
  }, [filtered, all, states])
  return useMemo(
    () => ({
      isLoaded: latest !== undefined,
      selection: window === undefined ? '' : (latest?.parameters ?? ''),
      received: latest?.alerts,
      all,
      filtered,
      counts,
      groups,
      groupCount: groups.reduce((sum, { routed }) => sum + Math.max(1, routed.length), 0),
      alerts,
      receivers: [...new Set([...(window?.receivers ?? []), ...receiversOf(all)])],
      total: window?.total ?? alerts.length,
      severities,
      unanswered,
      undelivered: window ? (window.undelivered ?? 0) : countUndelivered(filtered),
      active,
      vocabulary,
    }),
    [latest, window, all, filtered, counts, groups, alerts, severities, unanswered, active, vocabulary],
  )
}

function labelsOf(groups: readonly GroupEntries[]): readonly Labels[] {
  return uniqueAlerts(groups).map(({ labels }) => labels)
}
