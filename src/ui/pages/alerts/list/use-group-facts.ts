// What the header of a group says on behalf of its lines.

import { useMemo } from 'react'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import type { WireEscalation } from '../../../../features/escalation/schema.ts'
import { type AlertComparison, compareAlerts } from '../../../alerts/alert-comparison.ts'
import { cached } from '../../../cached.ts'
import type { Labels } from '../../../filter/labels.ts'
import { sharedEscalation, useEscalations } from '../acknowledge/next-step.tsx'
import { type Failure, failuresOf } from '../view-model/deliveries.ts'
import type { Row } from '../view-model/rows.ts'
import type { StableEntry, StableGroup } from '../view-model/stable-order.ts'
import type { LineLayout } from './line-layout.ts'
import { type RowTexts, rowTexts } from './row-texts.ts'

/** What the left column has room for. */
const maxValueLength = 48

export interface GroupFacts {
  /** The group's labels. With `group_by: ['...']`, it is only the name, so that the row shows the object. */
  readonly title: Labels
  readonly comparison: AlertComparison
  /**
   * The firing alerts that have a line, if the list holds back others. The actions of the group spare what the user has
   * not seen.
   */
  readonly onlyShown: readonly WireAlert[] | undefined
  /** How many alerts the group's button would acknowledge. */
  readonly unacknowledged: number
  /** The escalation of all unacknowledged alerts. Undefined if they have none, or different ones. */
  readonly escalation: WireEscalation | undefined
  /** Whether someone is expected to acknowledge. */
  readonly isAwaited: boolean
  /** The group's only alert, for which the header then acts. */
  readonly lone: StableEntry | undefined
  readonly texts: RowTexts
  readonly failures: readonly Failure[]
}

/** Returns a function that finds the facts of a group when it is first drawn. They are kept until `rows` changes. */
export function useGroupFacts(
  rows: readonly Row[],
  { columns, hidden, common }: LineLayout,
): (group: StableGroup) => GroupFacts {
  const escalations = useEscalations()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the cache must not keep the groups of earlier rows
  return useMemo(
    () =>
      cached(({ group, entries }: StableGroup) => {
        const { more, entries: firing, sources } = group
        const alerts = entries.map(({ entry }) => entry.alert)
        const open = firing.flatMap(({ alert, isAcknowledged }) => (isAcknowledged ? [] : alert.fingerprint))
        const shown = entries.flatMap(({ entry, isRemoved }) => (isRemoved ? [] : entry))
        const isHeldBack = more === 0 && shown.length < firing.length
        const compare = (title: Labels): AlertComparison =>
          compareAlerts(alerts, { title, columns, hidden, common, isPartial: more > 0, maxValueLength })
        const lone = entries.length + more === 1 ? entries[0] : undefined
        const { alertname } = group.title
        const isAllInTitle = lone && group.routed[0] && !compare(group.title).labelsOf(lone.entry.alert)[0]
        const title = isAllInTitle && alertname ? { alertname } : group.title
        const comparison = compare(title)
        return {
          title,
          comparison,
          lone,
          onlyShown: isHeldBack ? shown.map(({ alert }) => alert) : undefined,
          texts: rowTexts(alerts, comparison.namingOf),
          isAwaited: sources.some(({ group }) => group.expectsAcknowledgement),
          failures: failuresOf(group),
          unacknowledged: isHeldBack
            ? shown.filter(({ isAcknowledged }) => !isAcknowledged).length
            : group.unacknowledged,
          escalation: sharedEscalation(open.map((each) => escalations?.get(each))),
        }
      }),
    [rows, columns, hidden, common, escalations],
  )
}
