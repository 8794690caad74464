// An entry of the notification log expires after two repeat intervals, as in Alertmanager, and after `--data.retention` at the latest. A problem may
// last longer than either, without a message that would renew its entries.

import { isResolvedAt } from '../../model/alert.ts'
import { originOfKey } from '../../model/origin.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import type { Generation } from './generation.ts'

interface Sources {
  readonly current: Pick<Generation, 'dispatcher' | 'receivers'>
  readonly acknowledgements: Pick<AcknowledgementStore, 'find'>
}

/** Whether an entry must last while its group fires: an end will be owed, a link may be opened, or an acknowledged alert would seem new without it. */
export function isStillNeeded(entry: LogEntry, { current, acknowledgements }: Sources, now: Instant): boolean {
  const { kind, groupKey, failed } = originOfKey(entry.groupKey)
  const hasLinks = current.receivers.get(entry.receiver)?.some((integration) => integration.hasLinks)
  return current.dispatcher.groupsWithKey(groupKey).some(({ route, alerts }) => {
    // The next flush reports an end. Older ends are left over from a downtime, in which other members may have reported them.
    const firing = Iterator.from(alerts).filter((alert) => !isResolvedAt(alert, now - route.groupInterval))
    const isForAll = kind === 'step' || failed.length > 0 || hasLinks || route.notifyResolvedWhenMuted
    return firing.some(({ labels }) => isForAll || acknowledgements.find(labels.fingerprint))
  })
}
