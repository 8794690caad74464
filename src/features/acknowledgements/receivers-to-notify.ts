// Who learns that someone has acknowledged an alert.

import { firingMessage } from '../../alerting/delivery/delivery-status.ts'
import { keepsIncidents } from '../../integrations/registry.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Services } from '../feature.ts'

/**
 * Returns a function that lists the receivers of an alert with `send_acknowledged`: those of its routes that are not
 * muted, and the steps and fallbacks that were paged. It is for the alerts of one request.
 */
export function receiversToNotify({
  clock,
  coordinator,
}: Pick<Services, 'clock' | 'coordinator'>): (labels: LabelSet) => readonly string[] {
  const { current, escalator, rotas } = coordinator
  const now = clock.now()
  // The integrations that keep incidents get no such notice.
  const interested = current.config.receivers.filter(
    ({ sendAcknowledged, integrations }) => sendAcknowledged && integrations.some(({ name }) => !keepsIncidents(name)),
  )
  const recipientsOf = coordinator.recipientsAt(now)
  return (labels) => {
    if (interested.length === 0) return []
    const groups = current.dispatcher.groupsOf(labels).filter(({ route }) => current.mutedBy(route, now).length === 0)
    const routed = [...groups.map(({ route }) => route.receiver), ...escalator.pagedReceivers(labels)].map((name) =>
      rotas.resolve(name, now),
    )
    const paged = groups
      .flatMap(recipientsOf)
      .filter(({ isRetired }) => !isRetired)
      .flatMap(({ deliveryStatusOf, integration }) =>
        firingMessage(deliveryStatusOf(labels)) ? integration.receiver : [],
      )
    const concerned = interested.filter(({ name }) => routed.includes(name) || paged.includes(name))
    // The notice to a receiver that fails reaches its fallback anyway.
    const getsCopy = (name: string): boolean => concerned.some(({ fallback }) => fallback?.receiver === name)
    return concerned.map(({ name }) => name).filter((name) => routed.includes(name) || !getsCopy(name))
  }
}
