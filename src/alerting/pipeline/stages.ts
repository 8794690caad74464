// The reasons for which a flush leaves alerts out, in Alertmanager's order. A suppressed alert does not escalate
// either, and `explain` names the reason.

import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Inhibitor } from '../inhibition/inhibitor.ts'
import type { SilenceStore } from '../silences/silence-store.ts'
import { alertStage, notificationStage, type Stage } from './stage.ts'
import { inactiveBy, mutedBy, type TimeIntervals } from './time-intervals.ts'

export interface StageSources {
  readonly inhibitor: Inhibitor
  readonly timeIntervals: TimeIntervals
  readonly silences: Pick<SilenceStore, 'silencedBy'>
  /** The labels of each receiver, which decide whether a silence applies to it. */
  readonly receiverLabels: ReadonlyMap<string, LabelSet>
}

export function createStages({ inhibitor, timeIntervals, silences, receiverLabels }: StageSources): readonly Stage[] {
  return [
    alertStage('inhibited', ({ labels }, { now }) => inhibitor.inhibitedBy(labels, now)),
    notificationStage('inactive', ({ activeTimeIntervals, now }) =>
      inactiveBy(activeTimeIntervals, timeIntervals, now),
    ),
    notificationStage('muted', ({ muteTimeIntervals, now }) => mutedBy(muteTimeIntervals, timeIntervals, now)),
    alertStage('silenced', ({ labels }, { now, receiver }) =>
      silences.silencedBy(labels, now, receiverLabels.get(receiver)),
    ),
  ]
}
