// The order of a route's steps at the time of a notification. The report needs it, and the route may be edited later.

import type { Coordinator } from '../../alerting/coordinator/coordinator.ts'
import { withIds } from '../../alerting/escalation/steps.ts'
import type { DeliveryPath } from '../../model/delivery-path.ts'
import type { RecordedDetails } from './history-entry.ts'

/** Returns the details for a message on a path. Empty unless that passes a step which its route still has. */
export function laterStepsOf(
  { group, step }: DeliveryPath,
  coordinator: Pick<Coordinator, 'current'>,
): Pick<RecordedDetails, 'laterSteps'> {
  if (step === undefined) return {}
  const own = coordinator.current.dispatcher.groupsWithKey(group).find(({ route }) => route.receiver === step.from)
  const ids = withIds(own?.route.escalate ?? []).map(({ id }) => id)
  return ids.includes(step.id) ? { laterSteps: ids.slice(ids.indexOf(step.id) + 1) } : {}
}
