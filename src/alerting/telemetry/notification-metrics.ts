// Alertmanager's metrics about notifications (notify/metrics.go), and two of our own.

import { integrations as definitions } from '../../integrations/registry.ts'
import type { StopReason } from '../../model/events/event.ts'
import type { IntegrationRef } from '../../model/integration-name.ts'
import type { FailureReason } from '../../model/notification.ts'
import type { MetricGroup } from '../../platform/telemetry/exposition.ts'
import { Counter, gauge, Histogram } from '../../platform/telemetry/instruments.ts'

/**
 * Unless the metrics have the label receiver_name, each integration has a series from the start, even if no receiver
 * uses it.
 */
const integrationNames = definitions.map(({ name }) => name).sort()

const failureReasons: readonly FailureReason[] = [
  'other',
  'clientError',
  'serverError',
  'contextCanceled',
  'contextDeadlineExceeded',
  'authError',
  'rateLimited',
  'templateError',
  'fileReadError',
  'configError',
  'encodingError',
  'requestError',
  'missingContext',
]

/**
 * Alertmanager's names for the reasons why alerts are suppressed (notify/mute.go). Deduplicated notifications are not
 * counted.
 */
export const suppressionReasons: Readonly<Record<Exclude<StopReason, 'duplicate'>, string>> = {
  silenced: 'silence',
  inhibited: 'inhibition',
  muted: 'mute_time_interval',
  inactive: 'active_time_interval',
}

/** The state that the gauge reads at each scrape. */
export interface NotificationSource {
  /** Returns the number of notifications that are waiting or being sent. */
  pendingNotifications(): number
}

export interface NotificationMetricsOptions {
  readonly sources: NotificationSource
  /** True to add the label receiver_name (--enable-feature=receiver-name-in-metrics). */
  readonly features: { readonly receiverNameInMetrics: boolean }
}

export function notificationMetrics({ sources, features }: NotificationMetricsOptions): MetricGroup {
  const labels = features.receiverNameInMetrics ? ['integration', 'receiver_name'] : ['integration']
  const notifications = new Counter({
    name: 'alertmanager_notifications_total',
    help: 'The total number of attempted notifications.',
    labels,
  })
  const failures = new Counter({
    name: 'alertmanager_notifications_failed_total',
    help: 'The total number of failed notifications.',
    labels: [...labels, 'reason'],
  })
  const incomplete = new Counter({
    name: 'tocsin_notifications_incomplete_total',
    help: 'The total number of notifications that were sent only in part. Unless the reason is templateError, they also count as failed.',
    labels: [...labels, 'reason'],
  })
  const requests = new Counter({
    name: 'alertmanager_notification_requests_total',
    help: 'The total number of attempted notification requests.',
    labels,
  })
  const failedRequests = new Counter({
    name: 'alertmanager_notification_requests_failed_total',
    help: 'The total number of failed notification requests.',
    labels,
  })
  const latency = new Histogram({
    name: 'alertmanager_notification_latency_seconds',
    help: 'The latency of notifications in seconds.',
    labels,
    buckets: [1, 5, 10, 15, 20],
  })
  const suppressed = new Counter({
    name: 'alertmanager_notifications_suppressed_total',
    help: 'The total number of notifications suppressed for being silenced, inhibited, outside of active time intervals or within muted time intervals.',
    labels: ['reason'],
    initial: Object.values(suppressionReasons).map((reason) => [reason]),
  })
  const pending = gauge({
    name: 'tocsin_notifications_pending',
    help: 'Notifications that are waiting or being sent: at most two per group and integration.',
    read: () => sources.pendingNotifications(),
  })

  const byIntegration = [notifications, failures, incomplete, requests, failedRequests, latency]
  const labelValues = ({ name, receiver }: LabelledIntegration): readonly string[] =>
    features.receiverNameInMetrics ? [name, receiver] : [name]
  const showZero = (integration: LabelledIntegration): void => {
    const values = labelValues(integration)
    for (const counter of [notifications, requests, failedRequests]) counter.add(0, ...values)
    for (const reason of failureReasons) failures.add(0, ...values, reason)
    latency.show(...values)
  }
  if (!features.receiverNameInMetrics) for (const name of integrationNames) showZero({ name, receiver: '' })

  return {
    metrics: [...byIntegration, suppressed, pending],
    counts: {
      'config loaded': ({ integrations }) => {
        if (!features.receiverNameInMetrics) return
        // A reload restarts all series at 0, so that the series of removed receivers disappear. Alertmanager does the
        // same (notify/metrics.go InitializeFor).
        for (const metric of byIntegration) metric.clear()
        for (const integration of integrations) showZero(integration)
      },
      'notification started': ({ integration }) => notifications.add(1, ...labelValues(integration)),
      'notification attempted': ({ integration, took, error, isSkipped }) => {
        if (isSkipped) return
        const values = labelValues(integration)
        requests.add(1, ...values)
        if (error !== undefined) failedRequests.add(1, ...values)
        latency.observe(took / 1000, ...values)
      },
      'notification sent': ({ integration, problem }) => {
        if (problem === undefined) return
        const values = [...labelValues(integration), problem.reason]
        incomplete.add(1, ...values)
        // kube-prometheus pages on failures, which is right for a refused recipient. But the resolution of that page
        // would use the same broken template, so counting a repair would page again and again.
        if (problem.reason !== 'templateError') failures.add(1, ...values)
      },
      'notification failed': ({ integration, reason }) => failures.add(1, ...labelValues(integration), reason),
      'notification stopped': ({ reason, alerts }) => {
        if (reason !== 'duplicate') suppressed.add(alerts.length, suppressionReasons[reason])
      },
    },
  }
}

type LabelledIntegration = Pick<IntegrationRef, 'name' | 'receiver'>
