// Alerts and deliveries for tests, with defaults for what a test does not need.

import type { SendResult } from '../../src/integrations/contract.ts'
import type { Integration } from '../../src/integrations/integration.ts'
import type { Alert } from '../../src/model/alert.ts'
import { pathOfKey } from '../../src/model/delivery-path.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import type { Delivery, Notification } from '../../src/model/notification.ts'
import { zeroTimestamp } from '../../src/model/time/instant.ts'

/** An alert that started at noon. It fires, unless it is given another end. */
export function deliveredAlert(
  labels: Readonly<Record<string, string>>,
  more: Partial<Omit<Alert, 'labels' | 'annotations'>> & {
    readonly annotations?: Readonly<Record<string, string>>
  } = {},
): Alert {
  const startsAt = { at: Date.UTC(2026, 0, 5, 12), text: '2026-01-05T12:00:00Z' }
  const sets = { labels: LabelSet.fromRecord(labels), annotations: LabelSet.fromRecord(more.annotations ?? {}) }
  return sampleAlert({ startsAt, updatedAt: startsAt, ...more, ...sets })
}

/** The end for a resolved alert: five minutes before the flush. */
export const resolvedAt = { at: Date.UTC(2026, 0, 5, 12, 55), text: '2026-01-05T12:55:00Z' }

/** A first notification with these alerts, grouped by alertname and flushed at one o'clock. */
export function deliveryOf(alerts: readonly Alert[], more: Partial<Notification> = {}): Delivery {
  const groupLabels = alerts[0]?.labels.filter((name) => name === 'alertname') ?? LabelSet.empty
  const now = Date.UTC(2026, 0, 5, 13)
  const groupKey = `{}:${groupLabels}`
  return {
    reason: 'first notification',
    alerts,
    logKey: `${groupKey}:team/webhook/0`,
    notification: notificationWith({ groupKey, groupLabels, repeatInterval: 3_600_000, now, alerts, ...more }),
  }
}

/** Makes one attempt. Returns its outcome without what was sent. */
export async function attempt(integration: Integration, delivery: Delivery, signal: AbortSignal): Promise<SendResult> {
  const { payload: _, leftOut: __, mistakes: ___, ...result } = await integration.send(delivery, signal)
  return result as SendResult // The result of an attempt has only these three in addition.
}

/** A notification without alerts for the receiver `team`, except for the given fields. */
export function notificationWith(fields: Partial<Notification>): Notification {
  return {
    groupKey: '{}:{}',
    groupLabels: LabelSet.empty,
    routeId: '{}',
    routeLabels: LabelSet.empty,
    receiver: 'team',
    path: pathOfKey(fields.groupKey ?? '{}:{}'),
    repeatInterval: 0,
    notifyResolvedWhenMuted: false,
    muteTimeIntervals: [],
    activeTimeIntervals: [],
    now: 0,
    untilNextFlush: 300_000,
    flush: 1,
    alerts: [],
    ...fields,
  }
}

/** An alert without annotations and times, except for the given fields. */
export function sampleAlert(fields: Partial<Alert> & Pick<Alert, 'labels'>): Alert {
  const times = { startsAt: zeroTimestamp, endsAt: zeroTimestamp, updatedAt: zeroTimestamp }
  return { annotations: LabelSet.empty, ...times, generatorURL: '', timeout: false, ...fields }
}
