// Turns posted alerts into the deliveries of their group, to compare them with recorded notifications of the
// real Alertmanager.

import { goQuote } from '../../src/formats/go/text/quote.ts'
import { type Alert, compareAlerts, isResolvedAt } from '../../src/model/alert.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import type { Delivery, NotificationReason } from '../../src/model/notification.ts'
import { type Instant, zeroTimestamp } from '../../src/model/time/instant.ts'
import { parseTimestamp } from '../../src/model/time/timestamp.ts'
import { notificationWith } from './delivery.ts'

/** An alert as a client posts it. */
export interface PostedAlert {
  readonly labels: Readonly<Record<string, string>>
  readonly annotations?: Readonly<Record<string, string>>
  readonly startsAt: string
  readonly endsAt: string
  readonly generatorURL?: string
}

/** One notification, and the requests before it. Each list is one request. */
export interface PostedStep {
  readonly posts: readonly (readonly PostedAlert[])[]
  readonly reason: NotificationReason
}

/** The group of a route `case="…"` below the root, and its receiver. */
export interface PostedGroup {
  readonly receiver: string
  /** The value of the label `case`, which every alert gets. */
  readonly label: string
  readonly groupBy: readonly string[]
  readonly sendResolved: boolean
  readonly steps: readonly PostedStep[]
}

/** The time of all steps, which is after the end of every resolved alert. */
const now: Instant = Date.UTC(2026, 0, 5)

/** The delivery of each step. */
export function postedDeliveries({ receiver, label, groupBy, sendResolved, steps }: PostedGroup): Delivery[] {
  const known = new Map<string, Alert>()
  return steps.map(({ posts, reason }) => {
    for (const posted of posts.flat()) {
      const alert = received(posted, label)
      known.set(alert.labels.fingerprint, alert)
    }
    const alerts = [...known.values()].sort(compareAlerts)
    for (const alert of alerts) if (isResolvedAt(alert, now)) known.delete(alert.labels.fingerprint)
    const [alert] = alerts
    const groupLabels = (alert as Alert).labels.filter((name) => groupBy.includes('...') || groupBy.includes(name))
    return {
      reason,
      alerts: alerts.filter((each) => sendResolved || !isResolvedAt(each, now)),
      logKey: label,
      notification: notificationWith({
        groupKey: `{}/{case=${goQuote(label)}}:${groupLabels}`,
        groupLabels,
        routeId: '',
        receiver,
        now,
        alerts,
      }),
    }
  })
}

function received(posted: PostedAlert, label: string): Alert {
  const startsAt = parseTimestamp(posted.startsAt) ?? zeroTimestamp
  const endsAt = parseTimestamp(posted.endsAt) ?? zeroTimestamp
  return {
    labels: LabelSet.fromRecord({ ...posted.labels, case: label }),
    annotations: LabelSet.fromRecord(posted.annotations ?? {}),
    startsAt,
    endsAt: endsAt.at > now ? zeroTimestamp : endsAt,
    generatorURL: posted.generatorURL ?? '',
    updatedAt: startsAt,
    timeout: false,
  }
}
