// Records the notifications that other members of the cluster have sent, so that each member has the history of the whole cluster. A member
// learns of them through the notification log.

import type { LogEntry } from '../../alerting/notification-log/log-entry.ts'
import { portableFingerprint } from '../../alerting/notification-log/notification-log-snapshot.ts'
import { digestTime } from '../../alerting/pipeline/delivery/held-update.ts'
import { loggedStates } from '../../alerting/pipeline/delivery/notification-update.ts'
import { withoutFallbacks } from '../../model/delivery-policy.ts'
import { withoutEscalation } from '../../model/escalation.ts'
import { integrationFields } from '../../model/integration-name.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import { isDigestKey } from '../../model/notice.ts'
import type { Duration } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Services } from '../feature.ts'
import type { HistoryRecorder } from './history-recorder.ts'

/** Each correction of an entry makes it one millisecond younger. It is no new notification. */
const maxCorrections: Duration = 10

type Sources = Pick<Services, 'clock' | 'alerts' | 'coordinator' | 'notificationLog'>

/** Call this when a configuration is in force. What was sent before is left out, because the history lacks the alerts of that time. */
export function recordReceivedNotifications(recorder: Pick<HistoryRecorder, 'add'>, sources: Sources): void {
  const startedAt = sources.clock.now()
  sources.notificationLog.onReceipt((entry, known) => {
    const { at, groupKey, receiver, integration: name, index, sender } = entry
    const dueAt = digestTime(entry.data)
    if (at < startedAt || (dueAt !== undefined && known !== undefined && at - known.at <= maxCorrections)) return
    const integration = { receiver, name, index }
    const { firing, resolved } = alertsOf(entry, sources)
    // Without send_resolved, an entry lists resolved alerts that were not sent.
    const ended = sources.coordinator.deliveries.sendsResolved(integration) ? resolved : []
    if (firing.length + ended.length === 0) return
    recorder.add(at, dueAt === undefined ? 'notification sent' : 'notification held', {
      groupKey,
      ...integrationFields(integration),
      alerts: [...firing, ...ended].map((fingerprint) => ({ fingerprint })),
      details: {
        isSentByOther: true,
        by: sender === undefined ? [] : [sender],
        ended,
        ...(entry.firing.length === 0 && { reason: 'all alerts resolved' }),
        ...(dueAt !== undefined && { dueAt: timestampOf(dueAt).text }),
      },
    })
  })
}

/** Returns those alerts of an entry that this member knows. The entry of a group has only their hashes. */
function alertsOf(
  entry: LogEntry,
  { alerts, coordinator }: Sources,
): Readonly<Record<'firing' | 'resolved', readonly Fingerprint[]>> {
  if (isDigestKey(entry.groupKey)) {
    const known = (identities: readonly string[]) => identities.map(portableFingerprint).filter((id) => alerts.find(id))
    return { firing: known(entry.firing), resolved: known(entry.resolved) }
  }
  const groups = coordinator.current.dispatcher.groupsWithKey(withoutEscalation(withoutFallbacks(entry.groupKey)))
  const members = new Map(
    groups.flatMap((group) => [...group.alerts]).map(({ labels }) => [labels.fingerprint, labels]),
  )
  const stateOf = loggedStates(entry, {})
  const byState = Map.groupBy(members.values(), stateOf)
  const inState = (state: 'firing' | 'resolved') => (byState.get(state) ?? []).map(({ fingerprint }) => fingerprint)
  return { firing: inState('firing'), resolved: inState('resolved') }
}
