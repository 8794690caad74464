// Decides which messages belong to the report of one receiver. The history has a rota's messages under the names of its
// members, who may be in other rotas too, so the delivery path decides.

import type { Config } from '../../alerting/config/config.ts'
import { matchRoutes } from '../../alerting/routing/route.ts'
import { type DeliveryPath, pathOfKey } from '../../model/delivery-path.ts'
import { alertNameLabel, type LabelSet } from '../../model/labels/label-set.ts'
import { digestName } from '../../model/notice.ts'
import { membersOf } from '../../model/rota.ts'

/** A notification or a failed attempt, from the history or from a replay. */
interface FilteredMessage {
  readonly receiver: string
  readonly groupKey: string
  /** Read only if needed, and only once. */
  readonly alerts: Iterable<LabelSet>
  /** True if a rate limit has held it for a digest. */
  readonly isHeld?: boolean
}

export type ReceiverFilter = (message: FilteredMessage) => boolean

/**
 * Returns the filter for a receiver. A member keeps the messages of all its rotas. A digest's key names no rota, so ask
 * in order: about the held notifications, their digest, and the message that closes it, which may list no alerts.
 * @param wanted undefined selects all messages
 */
export function receiverFilter(config: Config, wanted: string | undefined): ReceiverFilter {
  if (wanted === undefined) return () => true
  const rota = config.rotas.get(wanted)
  const members = rota ? membersOf(rota) : []
  /** By receiver and fingerprint. So a digest also counts for a step, a fallback, or a stand-in from another rota. */
  const held = new Set<string>()
  const digests = new Set<string>()

  function leadsThroughRota(path: DeliveryPath): boolean {
    const fallback = path.fallbacks.at(-1)
    if (fallback === undefined) return path.rota?.name === wanted
    const failed = config.receivers.find(({ name }) => name === fallback.failed)
    return fallback.member !== undefined && failed?.fallback?.receiver === wanted
  }

  function isRoutedToRota(labels: LabelSet): boolean {
    const isSummary = labels.get(alertNameLabel) === digestName
    return !isSummary && matchRoutes(config.route, labels).some(({ receiver }) => receiver === wanted)
  }

  return ({ receiver, groupKey, alerts, isHeld }) => {
    if (receiver === wanted) return true
    const path = pathOfKey(groupKey)
    const keyOf = (part: string): string => `${receiver}\n${part}`
    if (leadsThroughRota(path)) {
      if (isHeld) for (const { fingerprint } of alerts) held.add(keyOf(fingerprint))
      return true
    }
    if (path.kind !== 'digest' || path.fallbacks.length > 0) return false
    for (const labels of alerts)
      if (held.delete(keyOf(labels.fingerprint)) || (members.includes(receiver) && isRoutedToRota(labels)))
        digests.add(keyOf(path.group))
    return digests.has(keyOf(path.group))
  }
}
