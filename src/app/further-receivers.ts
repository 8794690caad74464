// Finds the receivers that the alerts of a group have reached besides that of their route: escalation steps, fallbacks
// and the members of rotas.

import type { Coordinator } from '../alerting/coordinator/coordinator.ts'
import { firingMessage } from '../alerting/delivery/delivery-status.ts'
import type { Group } from '../alerting/dispatch/group.ts'
import type { GroupView } from '../api/api-deps.ts'
import type { Instant } from '../model/time/instant.ts'

/**
 * Returns a function that names them for an alert of the group. Undefined if the group has no steps, no fallback and no
 * rota.
 */
export function furtherReceivers(
  group: Group,
  coordinator: Coordinator,
  now: Instant,
): ReturnType<GroupView['furtherReceivers']> {
  const { deliveries, escalator, config } = coordinator
  const { receiver } = group.route
  const escalating = escalator.of(group)
  const fallback = config.receivers.find(({ name }) => name === receiver)?.fallback?.receiver
  if (escalating === undefined && fallback === undefined && !config.rotas.has(receiver)) return undefined
  const targets = coordinator.recipientsAt(now)(group)
  const isStandingIn = fallback !== undefined && deliveries.stateOf(receiver).fallbackSince !== undefined
  return (alert) => {
    const notified = targets.filter(({ deliveryStatusOf }) => firingMessage(deliveryStatusOf(alert.labels)))
    const names = new Set(notified.map(({ integration }) => integration.receiver))
    // Those whose turn has come count even while their own messages fail.
    for (const step of escalating?.stateOf(alert)?.reached ?? []) names.add(step.receiver)
    if (isStandingIn && !names.has(receiver)) names.add(fallback)
    names.delete(receiver)
    return [...names]
  }
}
