// Finds the entries of the notification log that must not expire, although no repeated notification renews them.

import { isResolvedAt } from '../../model/alert.ts'
import { pathOfKey } from '../../model/delivery-path.ts'
import type { Instant } from '../../model/time/instant.ts'
import { outlastsRepeats } from '../notification-log/entry-expiry.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import type { FlushContext } from './flush-context.ts'

/**
 * Whether an entry must be kept because its group still fires. `DiskFull` is sent at 10:00 and acknowledged, so it is
 * not repeated. Without its entry, it would be sent as new after two repeat intervals. The same goes for
 * `repeat_interval: 1y`, which is longer than the retention.
 */
export function isStillNeeded(entry: LogEntry, context: FlushContext, now: Instant): boolean {
  const { generation, acknowledgements, retention } = context
  const path = pathOfKey(entry.groupKey)
  const hasLinks = generation.receivers.get(entry.receiver)?.some((integration) => integration.hasLinks) === true
  return generation.dispatcher.groupsWithKey(path.group).some(({ route, alerts }) => {
    const { notifyResolvedWhenMuted, receiver, groupInterval, repeatInterval } = route
    const isNeverRepeated =
      outlastsRepeats({ path, hasLinks, notifyResolvedWhenMuted }) ||
      repeatInterval + groupInterval >= retention ||
      // If a reload has put a rota in place of the entry's receiver, `IncidentCloser` needs the entry.
      generation.config.rotas.has(receiver)
    // A resolved alert counts for one more `group_interval`, in which a flush sends its resolution.
    const firing = Iterator.from(alerts).filter((alert) => !isResolvedAt(alert, now - groupInterval))
    return firing.some(({ labels }) => isNeverRepeated || acknowledgements.find(labels.fingerprint))
  })
}
