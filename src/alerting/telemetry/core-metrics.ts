// The metrics of the alerts' way through the server, from their arrival to their notification.

import type { MetricGroup } from '../../platform/telemetry/exposition.ts'
import type { AlertSources } from './alert-metrics.ts'
import { alertMetrics } from './alert-metrics.ts'
import { configMetrics } from './config-metrics.ts'
import { deliveryMetrics } from './delivery-metrics.ts'
import type { NotificationSource } from './notification-metrics.ts'
import { notificationMetrics } from './notification-metrics.ts'
import type { StateSources } from './state-metrics.ts'
import { notificationLogMetrics, silenceMetrics } from './state-metrics.ts'

export interface CoreMetricsOptions {
  /** The state that gauges read at each scrape. */
  readonly sources: AlertSources & NotificationSource & StateSources
  readonly features: {
    readonly receiverNameInMetrics: boolean
    readonly alertNamesInMetrics: boolean
    readonly groupKeyInMetrics: boolean
  }
  readonly perAlertnameLimit: number
}

export function coreMetrics({ sources, features, perAlertnameLimit }: CoreMetricsOptions): readonly MetricGroup[] {
  return [
    alertMetrics({
      sources,
      perAlertnameLimit,
      alertNames: features.alertNamesInMetrics,
      groupKeys: features.groupKeyInMetrics,
    }),
    notificationMetrics({ sources, receiverName: features.receiverNameInMetrics }),
    deliveryMetrics(),
    ...silenceMetrics(sources),
    notificationLogMetrics(sources),
    configMetrics(),
  ]
}
