// Makes a single attempt because a person asks for it. It needs no turn, because only one member of the cluster is asked, and it is not retried,
// because the person waits for the result.

import type { AttemptResult } from '../../../integrations/integration.ts'
import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/events/event.ts'
import type { EventBus } from '../../../model/events/event-bus.ts'
import { integrationName } from '../../../model/integration-name.ts'
import type { Delivery, Notification, NotificationReason } from '../../../model/notification.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import { entryKey } from '../../notification-log/log-entry.ts'
import type { NotificationLog } from '../../notification-log/notification-log.ts'
import { withoutDigest } from './held-update.ts'
import { loggedIdentity } from './notification-update.ts'
import type { Sender } from './sender.ts'

/** An earlier notification, and where to send it. */
export interface Redelivery {
  readonly integration: IntegrationRef
  readonly notification: Notification
  readonly reason: NotificationReason
}

interface RedeliveryContext {
  readonly clock: Clock
  readonly bus: EventBus
  readonly notificationLog: NotificationLog
  readonly sender: Sender
}

/** Sends the notification, and logs it so that the next flush does not send it too. Resolves with the error if the attempt fails. */
export async function redeliver(
  { integration, notification, reason }: Redelivery,
  context: RedeliveryContext,
): Promise<string | undefined> {
  const { clock, notificationLog, sender } = context
  const { groupKey, repeatInterval, now } = notification
  const firing = notification.alerts.filter((alert) => !isResolvedAt(alert, now))
  const alerts = sender.sendResolved ? notification.alerts : firing
  const last = notificationLog.find(groupKey, integration)
  let data = reason === 'first notification' ? undefined : withoutDigest(last?.data)
  if (alerts.length > 0) {
    const logged = {
      logKey: entryKey(groupKey, integration),
      ...(last && { lastNotified: last.at }),
      ...(data && { previous: data }),
    }
    const result = await attempt({ notification, alerts, reason, ...logged }, context)
    if (!result.sent) return result.error
    data = result.data ?? data
  }
  const identityOf = loggedIdentity(notification)
  const identitiesOf = (some: readonly Alert[]): readonly string[] => some.map(({ labels }) => identityOf(labels))
  await notificationLog.record({
    groupKey,
    integration,
    at: clock.now(),
    firing: identitiesOf(firing),
    resolved: identitiesOf(notification.alerts.filter((alert) => isResolvedAt(alert, now))),
    repeatInterval,
    ...(data && { data }),
  })
  return undefined
}

async function attempt(delivery: Delivery, { clock, bus, sender }: RedeliveryContext): Promise<AttemptResult> {
  const { notification, alerts, reason } = delivery
  const { ref: integration } = sender
  bus.emit({ type: 'notification started', integration, notification })
  await sender.acquire()
  const startedAt = clock.now()
  const result = await sender.attempt(delivery, 1)
  const common = { integration, alerts, attempts: 1, ...(result.payload && { payload: result.payload }) }
  if (result.sent) {
    bus.emit({ type: 'notification sent', ...common, notification, reason, took: clock.now() - startedAt })
    return result
  }
  bus.emit({
    type: 'notification failed',
    ...common,
    groupKey: notification.groupKey,
    reason: result.reason,
    error: `${integration.receiver}/${integrationName(integration)}: ${result.error}`,
    lastError: result.error,
    refused: { notification, reason },
  })
  return result
}
