// A suppression withholds a resolution, so the notification log goes on listing the alert as firing. In Alertmanager,
// that hides the alert's next outage until `repeat_interval` has passed. Tocsin marks the outage as over in the log
// entry, and the next one is news. The alert stays listed, because its incident is still open.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { idOf } from '../../model/delivery-path.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { addressedTo, type DeliveryData, type Notification } from '../../model/notification.ts'
import { LastNotification } from '../notification-log/last-notification.ts'
import { entryKey } from '../notification-log/log-entry.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'
import type { DeliveryLoops, Target } from './retries/delivery-loops.ts'

interface Sources {
  readonly notificationLog: Pick<NotificationLog, 'correct' | 'indirectDestinationsOf' | 'entries'>
  readonly loops: Pick<DeliveryLoops, 'targetsOf' | 'sendsResolved'>
}

/**
 * Call this when a flush withholds a resolution. Marks the entries of all the group's ways, or at a step those of the
 * step.
 * @param flushed the notification before its suppressed alerts were removed
 * @param withheld its resolved alerts that are suppressed
 */
export function markWithheld(flushed: Notification, withheld: readonly Alert[], sources: Sources): void {
  const { path, alerts, now } = flushed
  const firing = alerts.flatMap((alert) => (isResolvedAt(alert, now) ? [] : alert.labels))
  const ended = withheld.map(({ labels }) => labels)
  // Without send_resolved, an entry also lists alerts that have resolved unsuppressed. `db-1` flaps while `db-2` stays
  // down: its returns are no new outages. That changes only when the whole group has resolved.
  const dataOf = (last: LastNotification) =>
    firing.length > 0 ? last.dataIfResolved(ended, firing) : last.dataIfOnlyFiring([])
  const indirect = [...sources.notificationLog.indirectDestinationsOf(path.group)].filter(
    (each) => path.step === undefined || each.path.step?.id === path.step.id,
  )
  for (const destination of new Map([flushed, ...indirect].map((each) => [idOf(each), each])).values())
    for (const target of sources.loops.targetsOf(addressedTo(flushed, destination), undefined))
      mark(target, target.last && dataOf(target.last), sources)
}

/**
 * Call this at a start, once the groups are open. Marks what the last process has not: it was killed during a flush,
 * or it was a version before 0.6.
 * @param labelsOf returns the labels of an alert that fires or is in a group, and otherwise undefined
 */
export function markAtStart(labelsOf: (fingerprint: string) => LabelSet | undefined, sources: Sources): void {
  for (const entry of sources.notificationLog.entries()) {
    const last = new LastNotification(entry)
    // The alerts of an entry from another server may not have arrived yet.
    const listed = last.ownFiring
    const firing = listed.flatMap((fingerprint) => labelsOf(fingerprint) ?? [])
    if (firing.length === listed.length) continue
    const integration = { receiver: entry.receiver, name: entry.integration, index: entry.index }
    // Without send_resolved, an alert that returns while others fire is no news, unless it was suppressed.
    if (firing.length === 0 || sources.loops.sendsResolved(integration))
      mark({ integration, last }, last.dataIfOnlyFiring(firing), sources)
  }
}

function mark(
  { integration, last }: Pick<Target, 'integration' | 'last'>,
  data: DeliveryData | undefined,
  { notificationLog }: Sources,
): void {
  if (last && data) void notificationLog.correct(entryKey(last.groupKey, integration), { data })
}
