// A dead letter is a notification that an integration has refused permanently.

import { hash } from 'node:crypto'
import { entryKey } from '../../alerting/notification-log/log-entry.ts'
import { type Alert, compareAlerts, isResolvedAt } from '../../model/alert.ts'
import type { IntegrationRef } from '../../model/events/event.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification, NotificationReason } from '../../model/notification.ts'
import { type Instant, isInstant } from '../../model/time/instant.ts'

/** How many characters the labels, annotations and links in one dead letter may have. All members keep it in memory. */
const maxAlertsSize = 65_536

/** What the times and the field names of an alert take, approximately. */
const alertOverhead = 250

/** The last refused notification of one group through one integration. */
export interface DeadLetter {
  readonly id: string
  readonly integration: IntegrationRef
  /** Has only some of its alerts if all would be too large. */
  readonly notification: Notification
  /** The number of alerts that the notification had. */
  readonly alertCount: number
  readonly reason: NotificationReason
  readonly refusedAt: Instant
  /** Without secrets. */
  readonly error: string
}

/** Returns the id of the dead letter of a group and an integration. It is the same at all members. */
export function deadLetterId(groupKey: string, integration: IntegrationRef): string {
  return hash('sha256', entryKey(groupKey, integration)).slice(0, 16)
}

/** Returns the alerts that fit into a dead letter. Firing ones have priority, because without them the group would seem resolved. */
export function alertsToKeep({ alerts, now }: Notification): readonly Alert[] {
  const { firing = [], resolved = [] } = Object.groupBy(alerts, (alert) =>
    isResolvedAt(alert, now) ? 'resolved' : 'firing',
  )
  const kept: Alert[] = []
  let size = 0
  for (const alert of [...firing, ...resolved]) {
    size += alertOverhead + alert.generatorURL.length
    for (const [name, value] of [...alert.labels, ...alert.annotations]) size += name.length + value.length
    if (size > maxAlertsSize) break
    kept.push(alert)
  }
  return kept.sort(compareAlerts)
}

/** Whether two dead letters have the same error, and the same alerts in the same states. */
export function isSameRefusal(one: DeadLetter, other: DeadLetter): boolean {
  const states = ({ notification: { alerts } }: DeadLetter): string =>
    alerts.map(({ labels, startsAt, endsAt }) => `${labels.fingerprint} ${startsAt.at} ${endsAt.at}`).join()
  return one.error === other.error && states(one) === states(other)
}

/** What JSON.stringify makes of a value that contains label sets. */
type Stored<T> = T extends LabelSet ? Record<string, string> : { readonly [Key in keyof T]: Stored<T[Key]> }

/** Restores a dead letter from its JSON. Throws or returns undefined if the value has another form. */
export function decodeDeadLetter(json: unknown): DeadLetter | undefined {
  const { notification, ...letter } = json as Stored<DeadLetter> // checked below, as far as the list depends on it
  const texts = [letter.id, letter.error, letter.integration.receiver, letter.integration.name, notification.groupKey]
  const times = [
    letter.refusedAt,
    notification.now,
    ...notification.alerts.flatMap(({ startsAt, endsAt }) => [startsAt.at, endsAt.at]),
  ]
  if (!texts.every((text) => typeof text === 'string') || !times.every(isInstant)) return undefined
  return {
    ...letter,
    notification: {
      ...notification,
      groupLabels: LabelSet.fromRecord(notification.groupLabels),
      routeLabels: LabelSet.fromRecord(notification.routeLabels),
      alerts: notification.alerts.map((alert) => ({
        ...alert,
        labels: LabelSet.fromRecord(alert.labels),
        annotations: LabelSet.fromRecord(alert.annotations),
      })),
    },
  }
}
