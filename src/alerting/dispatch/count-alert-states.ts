// Counts the alerts in each state for the metric alertmanager_alerts, without blocking the event loop.

import { isResolvedAt } from '../../model/alert.ts'
import type { AlertState, AlertStateCounts } from '../../model/alert-state.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import type { Group } from './group.ts'

/**
 * If an alert is in several groups, its state with the highest rank counts. Follows Alertmanager's dispatch/metric.go
 * and alert/state.go (Compare).
 */
const rank: Readonly<Record<AlertState, number>> = { unprocessed: 0, active: 1, suppressed: 2 }

export interface AlertStateContext {
  /** Returns true if an alert with these labels is silenced or inhibited. */
  readonly isSuppressed: (labels: LabelSet, now: Instant) => boolean
  readonly now: Instant
  readonly budget: TimeBudget
}

/** Counts the alerts that are not resolved. An alert in several groups counts once. */
export async function countAlertStates(groups: Iterable<Group>, context: AlertStateContext): Promise<AlertStateCounts> {
  const states = new Map<Fingerprint, AlertState>()
  for (const group of [...groups]) {
    for (const [fingerprint, state] of await statesIn(group, context)) {
      const known = states.get(fingerprint)
      if (known === undefined || rank[state] > rank[known]) states.set(fingerprint, state)
    }
  }
  return tally(states.values())
}

/** For each group, counts the alerts that are not resolved. */
export async function countAlertStatesByGroup(
  groups: Iterable<Group>,
  context: AlertStateContext,
): Promise<readonly (AlertStateCounts & { readonly groupKey: string })[]> {
  const counts = []
  for (const group of [...groups]) {
    const states = await statesIn(group, context)
    counts.push({ groupKey: group.key, ...tally(states.map(([, state]) => state)) })
  }
  return counts
}

async function statesIn(
  group: Group,
  { isSuppressed, now, budget }: AlertStateContext,
): Promise<readonly (readonly [Fingerprint, AlertState])[]> {
  const states: (readonly [Fingerprint, AlertState])[] = []
  for (const alert of [...group.alerts]) {
    if (budget.countItem()) await budget.yield()
    if (isResolvedAt(alert, now)) continue
    const { fingerprint } = alert.labels
    if (group.isUnprocessed(fingerprint)) states.push([fingerprint, 'unprocessed'])
    else states.push([fingerprint, isSuppressed(alert.labels, now) ? 'suppressed' : 'active'])
  }
  return states
}

function tally(states: Iterable<AlertState>): AlertStateCounts {
  const counts = { active: 0, suppressed: 0, unprocessed: 0 }
  for (const state of states) counts[state]++
  return counts
}
