// `DiskFull` is sent at 10:00, and resolves under a silence at 10:10, so its resolution is *withheld*: the notification
// log still lists it as firing. If it fires again at 11:00, Alertmanager sends nothing until `repeat_interval` has
// passed. Tocsin marks the alert in the log entry, and sends it at 11:00. It stays listed, because its incident is
// still open.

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
 * Call this when a flush withholds a resolution. Marks the entries of all the group's paths, or at a step those of the
 * step.
 * @param flushed the notification before its suppressed alerts were removed
 * @param withheld its resolved alerts that are suppressed
 */
export function markWithheld(flushed: Notification, withheld: readonly Alert[], sources: Sources): void {
  const { path, alerts, now } = flushed
  const firing = alerts.flatMap((alert) => (isResolvedAt(alert, now) ? [] : alert.labels))
  const ended = withheld.map(({ labels }) => labels)
  // Without `send_resolved`, an entry also lists alerts that have resolved unsuppressed. If db-1 flaps while db-2 stays
  // down, db-1 must not be sent each time. So those alerts are marked only once the whole group has resolved.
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
 * Call this at a start, once the groups are open. Adds the marks that are missing because the last process was killed
 * during a flush, or was a version before 0.6.
 * @param labelsOf returns the labels of an alert that fires or is in a group, and otherwise undefined
 */
export function markAtStart(labelsOf: (fingerprint: string) => LabelSet | undefined, sources: Sources): void {
  for (const entry of sources.notificationLog.entries()) {
    const last = new LastNotification(entry)
    // This is empty for an entry from another server, which is so skipped: its alerts may not have arrived yet.
    const listed = last.ownFiring
    const firing = listed.flatMap((fingerprint) => labelsOf(fingerprint) ?? [])
    if (firing.length === listed.length) continue
    const integration = { receiver: entry.receiver, name: entry.integration, index: entry.index }
    // Without `send_resolved`, a missing alert may just have resolved as usual: see `markWithheld`.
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
