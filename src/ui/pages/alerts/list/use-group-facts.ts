// What the header of a group says on behalf of its lines.

import { useMemo } from 'react'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import type { WireEscalation } from '../../../../features/escalation/schema.ts'
import { type AlertComparison, compareAlerts } from '../../../alerts/alert-comparison.ts'
import { cached } from '../../../cached.ts'
import { sharedEscalation, useEscalations } from '../acknowledge/next-step.tsx'
import { type Failure, failuresOf } from '../view-model/deliveries.ts'
import type { Row } from '../view-model/rows.ts'
import type { StableEntry, StableGroup } from '../view-model/stable-order.ts'
import type { LineLayout } from './line-layout.ts'
import { type RowTexts, rowTexts } from './row-texts.ts'

/** What the left column has room for. */
const maxValueLength = 48

export interface GroupFacts {
  readonly comparison: AlertComparison
  /**
   * The firing alerts that have a line, if the list holds back others. The actions of the group spare what the user has
   * not seen.
   */
  readonly onlyShown: readonly WireAlert[] | undefined
  /** Whether an alert of the group is not acknowledged. */
  readonly isUnacknowledged: boolean
  /** The escalation of all those alerts. Undefined if they have none, or different ones. */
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
        const { title, more, entries: firing, sources } = group
        const alerts = entries.map(({ entry }) => entry.alert)
        const open = firing.flatMap(({ alert, isAcknowledged }) => (isAcknowledged ? [] : alert.fingerprint))
        const shown = entries.flatMap(({ entry, isRemoved }) => (isRemoved ? [] : entry.alert))
        return {
          onlyShown: more === 0 && shown.length < firing.length ? shown : undefined,
          comparison: compareAlerts(alerts, { title, columns, hidden, common, isPartial: more > 0, maxValueLength }),
          texts: rowTexts(alerts),
          isAwaited: sources.some(({ group }) => group.expectsAcknowledgement),
          lone: entries.length + more === 1 ? entries[0] : undefined,
          failures: failuresOf(group),
          isUnacknowledged: open.length + more > 0,
          escalation: sharedEscalation(open.map((each) => escalations?.get(each))),
        }
      }),
    [rows, columns, hidden, common, escalations],
  )
}
