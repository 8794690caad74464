// `DiskFull` is sent at 10:00, and resolves under a silence at 10:10, so its resolution is *withheld*: the notification
// log still lists it as firing. If it fires again at 11:00, Alertmanager sends nothing until `repeat_interval` has
// passed. Tocsin marks the alert in the log entry, and sends it at 11:00. It stays listed, because its incident is
// still open. An integration without `send_resolved` gets the same mark in the two cases of `markUnsent`.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { idOf, isSameStep } from '../../model/delivery-path.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { addressedTo, type DeliveryData, firingIn, type Notification } from '../../model/notification.ts'
import type { Duration } from '../../model/time/instant.ts'
import { dueAlerts } from '../delivery/deduplication/notification-reason.ts'
import type { DeliveryLoops, Target } from '../delivery/retries/delivery-loops.ts'
import { LastNotification } from '../notification-log/last-notification.ts'
import { entryKey } from '../notification-log/log-entry.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'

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
  const { alerts, now } = flushed
  const isFiring = alerts.some((alert) => !isResolvedAt(alert, now))
  const ended = withheld.map(({ labels }) => labels)
  // Without `send_resolved`, an entry also lists alerts that have resolved unsuppressed. If db-1 flaps while db-2 stays
  // down, db-1 must not be sent each time. So those alerts are marked only once the whole group has resolved.
  const dataOf = (last: LastNotification) => (isFiring ? last.dataIfResolved(ended) : last.dataIfOnlyFiring([]))
  for (const target of targetsOnAllPaths(flushed, sources)) mark(target, sources, target.last && dataOf(target.last))
}

/**
 * Call this at each flush. Without `send_resolved`, db-2 is not sent again if it resolves and returns while db-1 fires.
 * This function marks db-2, so that it is sent, in two cases: db-1 is unconfirmed and may have ended too, or the last
 * message is older than the retention, after which Alertmanager would have forgotten it.
 * @param flushed the notification before its suppressed alerts were removed
 * @param passed the same afterwards, with its delivery hints
 */
export function markUnsent(flushed: Notification, passed: Notification, sources: Sources, retention: Duration): void {
  const { alerts, now, repeatInterval } = flushed
  const onlyWaits = passed.isUnconfirmed === true && firingIn(passed).size > 0 && dueAlerts(passed).length === 0
  if (flushed.path.step !== undefined || (!onlyWaits && repeatInterval <= retention)) return
  for (const target of targetsOnAllPaths(flushed, sources)) {
    const { last, sendResolved } = target
    if (last === undefined || sendResolved) continue
    const isExpired = last.at <= now - retention
    if (!onlyWaits && !isExpired) continue
    // A client that sends an end but no start gives its alert a start in the future.
    const hasReturned = ({ startsAt }: Alert): boolean => isExpired && last.at < startsAt.at && startsAt.at <= now
    const firing = alerts.flatMap((alert) => (isResolvedAt(alert, now) || hasReturned(alert) ? [] : alert.labels))
    mark(target, sources, last.dataIfOnlyFiring(firing))
  }
}

function* targetsOnAllPaths(flushed: Notification, { notificationLog, loops }: Sources): Generator<Target> {
  const { path } = flushed
  // Two routes with equal matchers share their group key, so their steps differ only in `from`.
  const indirect = [...notificationLog.indirectDestinationsOf(path.group)].filter(
    (each) => path.step === undefined || isSameStep(path.step, each.path.step),
  )
  for (const destination of new Map([flushed, ...indirect].map((each) => [idOf(each), each])).values())
    yield* loops.targetsOf(addressedTo(flushed, destination), undefined)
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
      mark({ integration, last }, sources, last.dataIfOnlyFiring(firing))
  }
}

function mark(
  { integration, last }: Pick<Target, 'integration' | 'last'>,
  sources: Sources,
  data?: DeliveryData,
): void {
  if (last && data) void sources.notificationLog.correct(entryKey(last.groupKey, integration), { data })
}
