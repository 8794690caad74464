// Records the notifications that other instances of the cluster have sent, so that each instance has the history of the
// whole cluster. An instance learns of them through the notification log.

import type { LastNotification } from '../../alerting/notification-log/last-notification.ts'
import { onReceivedNotification } from '../../alerting/notification-log/received-entries.ts'
import { integrationFields } from '../../model/integration-name.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Services } from '../feature.ts'
import { laterStepsOf } from './later-steps.ts'
import type { HistoryQueue } from './queue/history-queue.ts'

type Sources = Pick<Services, 'clock' | 'alerts' | 'coordinator' | 'notificationLog'>

/**
 * Call this when a configuration is in force. What was sent before is left out, because the history lacks the alerts of
 * that time.
 */
export function recordReceivedNotifications(queue: Pick<HistoryQueue, 'add'>, sources: Sources): void {
  onReceivedNotification(sources.notificationLog, sources.clock.now(), (entry, last) => {
    const { at, groupKey, receiver, integration: name, index, sender } = entry
    const integration = { receiver, name, index }
    const deliveryStatusOf = sources.coordinator.deliveries.statuses.of(groupKey, integration)
    const received = candidatesFor(last, sources).flatMap((labels) => {
      const status = deliveryStatusOf(labels)
      // Other delivery statuses are about earlier messages, or about the digest.
      return status.state !== 'none' && status.at === at ? { fingerprint: labels.fingerprint, ...status } : []
    })
    for (const [state, own] of Map.groupBy(received, (each) => each.state)) {
      const [first] = own
      queue.add(at, kinds[state], {
        groupKey,
        ...integrationFields(integration),
        alerts: own.map(({ fingerprint }) => ({ fingerprint })),
        details: {
          isSentByOther: true,
          by: sender === undefined ? [] : [sender],
          ended: own.flatMap(({ alertStatus, fingerprint }) => (alertStatus === 'resolved' ? fingerprint : [])),
          ...laterStepsOf(last.path, sources.coordinator),
          ...(!last.has('firing') && { reason: 'all alerts resolved' }),
          ...(first?.state === 'held' && { dueAt: timestampOf(first.dueAt).text }),
        },
      })
    }
  })
}

const kinds = { named: 'notification sent', 'left out': 'alerts left out', held: 'notification held' } as const

/** Returns the alerts of this instance that an entry may list. The entry of a group has only their hashes. */
function candidatesFor(last: LastNotification, { alerts, coordinator }: Sources): readonly LabelSet[] {
  const { path } = last
  const { generation, closer } = coordinator.flushContext
  const found =
    path.kind === 'digest'
      ? last.digestFingerprints.flatMap((fingerprint) => alerts.find(fingerprint) ?? [])
      : [
          ...generation.dispatcher.groupsWithKey(path.group).flatMap((group) => [...group.alerts]),
          ...(closer.withheld.get(path.group)?.alerts ?? []),
        ]
  return [...new Map(found.map(({ labels }) => [labels.fingerprint, labels])).values()]
}
