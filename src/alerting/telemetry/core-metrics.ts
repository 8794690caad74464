// The metrics of the alerts' way through the server, from their arrival to their notification.

import type { EventBus } from '../../model/events/event-bus.ts'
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
  readonly bus: EventBus
  /** The state that gauges read at each scrape. */
  readonly sources: AlertSources & NotificationSource & StateSources
  readonly features: {
    readonly receiverNameInMetrics: boolean
    readonly alertNamesInMetrics: boolean
    readonly groupKeyInMetrics: boolean
  }
  readonly perAlertnameLimit: number
}

/** Starts to count events. Earlier events are not counted. */
export function coreMetrics({ bus, sources, features, perAlertnameLimit }: CoreMetricsOptions): readonly MetricGroup[] {
  return [
    alertMetrics({
      bus,
      sources,
      perAlertnameLimit,
      alertNames: features.alertNamesInMetrics,
      groupKeys: features.groupKeyInMetrics,
    }),
    notificationMetrics({ bus, sources, receiverName: features.receiverNameInMetrics }),
    deliveryMetrics(bus),
    silenceMetrics(bus, sources),
    notificationLogMetrics(bus, sources),
    configMetrics(bus),
  ]
}
