// Removes silenced alerts from notifications.

import type { LabelSet } from '../../../model/labels/label-set.ts'
import type { SilenceStore } from '../../silences/silence-store.ts'
import { alertStage, type Stage } from '../stage.ts'

/** @param receiverLabels returns the labels of a receiver, which decide whether a silence applies to it */
export function silenceStage(
  silences: Pick<SilenceStore, 'silencedBy'>,
  receiverLabels: (receiver: string) => LabelSet | undefined,
): Stage {
  return alertStage('silenced', (alert, { now, receiver }) =>
    silences.silencedBy(alert.labels, now, receiverLabels(receiver)),
  )
}
