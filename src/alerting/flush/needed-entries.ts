// Finds the entries of the notification log that must not expire yet, although no repeat renews them. entry-expiry.ts has
// the rule.

import { isResolvedAt } from '../../model/alert.ts'
import { pathOfKey } from '../../model/delivery-path.ts'
import type { Instant } from '../../model/time/instant.ts'
import { outlastsRepeats } from '../notification-log/entry-expiry.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import type { FlushContext } from './flush-context.ts'

/**
 * Whether an entry must last because its group still fires. An acknowledged alert is not repeated, and neither is one
 * with `repeat_interval: 1y` before its entry expires. Both would seem new without their entries.
 */
export function isStillNeeded(entry: LogEntry, context: FlushContext, now: Instant): boolean {
  const { generation, acknowledgements, retention } = context
  const path = pathOfKey(entry.groupKey)
  const hasLinks = generation.receivers.get(entry.receiver)?.some((integration) => integration.hasLinks) === true
  return generation.dispatcher.groupsWithKey(path.group).some(({ route, alerts }) => {
    // An alert counts until the flush that reports its resolution. One that resolved earlier is left over from a
    // downtime.
    const firing = Iterator.from(alerts).filter((alert) => !isResolvedAt(alert, now - route.groupInterval))
    const isForAll = outlastsRepeats({
      path,
      hasLinks,
      notifyResolvedWhenMuted: route.notifyResolvedWhenMuted,
    })
    // A rota closes the incident of the receiver that it has replaced.
    const isReplaced = generation.config.rotas.has(route.receiver)
    const repeatsLate = route.repeatInterval + route.groupInterval >= retention
    return firing.some(
      ({ labels }) => isForAll || isReplaced || repeatsLate || acknowledgements.find(labels.fingerprint),
    )
  })
}
