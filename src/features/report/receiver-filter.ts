// Decides which messages belong to the report of one receiver. The history has a rota's messages under the names of its
// members, who may be in other rotas too, so the delivery path decides.

import type { Config } from '../../alerting/config/config.ts'
import { matchRoutes } from '../../alerting/routing/route.ts'
import { pathOfKey } from '../../model/delivery-path.ts'
import { alertNameLabel, type LabelSet } from '../../model/labels/label-set.ts'
import { digestName } from '../../model/notice.ts'
import { membersOf, onCallAt, type Rota } from '../../model/rota.ts'
import type { Instant } from '../../model/time/instant.ts'

/** A notification or a failed attempt, from the history or from a replay. */
interface Message {
  readonly at: Instant
  readonly receiver: string
  readonly groupKey: string
  /** Read only for a digest, and only once. */
  readonly alerts: Iterable<LabelSet>
}

export type ReceiverFilter = (message: Message) => boolean

/**
 * Returns the filter for a receiver. A member keeps the messages of all its rotas. Ask about a digest before the
 * message that closes it, which may list no alerts.
 * @param wanted undefined selects all messages
 */
export function receiverFilter(config: Config, wanted: string | undefined): ReceiverFilter {
  if (wanted === undefined) return () => true
  const rota = config.rotas.get(wanted)
  const withThisFallback = new Set(
    config.receivers.flatMap(({ name, fallback }) => (fallback?.receiver === wanted ? name : [])),
  )
  const selectedDigests = new Set<string>()

  /**
   * A digest's key names no rota, so its alerts decide. An alert need not have reached a step or a fallback, so these
   * count only for the member who is on call there.
   */
  function isDigestOf(rota: Rota, { at, receiver, alerts }: Message): boolean {
    if (!membersOf(rota).includes(receiver)) return false
    const isOnCall = onCallAt(rota, [], at).receiver === receiver
    return Iterator.from(alerts)
      .filter((labels) => labels.get(alertNameLabel) !== digestName)
      .flatMap((labels) => matchRoutes(config.route, labels))
      .some(
        (route) =>
          route.receiver === wanted ||
          (isOnCall &&
            (withThisFallback.has(route.receiver) || route.escalate.some((step) => step.receiver === wanted))),
      )
  }

  return (message) => {
    if (message.receiver === wanted) return true
    const path = pathOfKey(message.groupKey)
    const fallback = path.fallbacks.at(-1)
    if (fallback !== undefined) return fallback.member !== undefined && withThisFallback.has(fallback.failed)
    if (path.kind !== 'digest') return path.rota?.name === wanted
    const digest = `${message.receiver}\n${path.group}`
    if (rota !== undefined && isDigestOf(rota, message)) selectedDigests.add(digest)
    return selectedDigests.has(digest)
  }
}
