// Creates the metrics that /metrics returns: Alertmanager's, with the same names and labels, and a few of our own. Counters listen to the
// event bus. Gauges read the current state at each scrape.

import type { EventBus } from '../../events/event-bus.ts'
import { deprecatedMetrics } from '../../model/deprecated-names.ts'
import type { HeartbeatState } from '../../model/heartbeat.ts'
import { accessMetrics } from './access-metrics.ts'
import { type AlertSources, alertMetrics } from './alert-metrics.ts'
import { type ClusterSource, clusterMetrics } from './cluster-metrics.ts'
import { configMetrics } from './config-metrics.ts'
import { deliveryMetrics } from './delivery-metrics.ts'
import { formatMetrics, type Metric } from './exposition.ts'
import { type ActionSources, actionMetrics } from './features/action-metrics.ts'
import { eventRecorderMetrics } from './features/event-recorder-metrics.ts'
import { type HistorySource, historyMetrics } from './features/history-metrics.ts'
import { type ScheduleSource, scheduleMetrics } from './features/schedule-metrics.ts'
import { type HttpObserver, httpMetrics } from './http-metrics.ts'
import { gauge } from './instruments.ts'
import { type NotificationSource, notificationMetrics } from './notification-metrics.ts'
import { notificationLogMetrics, type StateSources, silenceMetrics } from './state-metrics.ts'
import { type StorageSource, storageMetrics } from './storage-metrics.ts'

export interface MetricsOptions {
  readonly bus: EventBus
  /** The state that gauges read at each scrape. It is not read before the first scrape. */
  readonly sources: ActionSources & AlertSources & NotificationSource & StateSources & StorageSource
  /** Returns the state of the cluster. Undefined when clustering is disabled. */
  readonly cluster: (() => ClusterSource) | undefined
  /** Undefined when the event recorder is disabled. */
  readonly eventRecorder?: (() => { readonly waiting: number }) | undefined
  /** Undefined when the history is off. */
  readonly history?: (() => HistorySource) | undefined
  readonly heartbeats?: () => readonly HeartbeatState[]
  readonly schedules?: ScheduleSource
  readonly features: {
    readonly receiverNameInMetrics: boolean
    readonly alertNamesInMetrics: boolean
    readonly groupKeyInMetrics: boolean
  }
  readonly perAlertnameLimit: number
  readonly build: {
    readonly version: string
    readonly compatibleWith: string
    readonly runtime: string
    readonly os: string
    readonly architecture: string
  }
  /** True to include the process_* and nodejs_* metrics. Only one caller per process may set it. */
  readonly processMetrics: boolean
}

export interface Metrics {
  readonly http: HttpObserver
  /** Returns all metrics in the text format 0.0.4. Like Alertmanager, it does so even if the client requests another text format. */
  expose(): Promise<{ readonly contentType: string; readonly body: string }>
  /** Stops listening to the bus. */
  close(): void
}

/** Creates the metrics and starts to count events. Call it before the first event, since earlier events are not counted. */
export function createMetrics(options: MetricsOptions): Metrics {
  const { bus, sources, cluster, features, perAlertnameLimit, build } = options
  const groups = [
    alertMetrics({
      bus,
      sources,
      perAlertnameLimit,
      alertNames: features.alertNamesInMetrics,
      groupKeys: features.groupKeyInMetrics,
    }),
    notificationMetrics({ bus, sources, receiverName: features.receiverNameInMetrics }),
    deliveryMetrics(bus, options.heartbeats),
    scheduleMetrics(bus, options.schedules),
    silenceMetrics(bus, sources),
    notificationLogMetrics(bus, sources),
    storageMetrics(bus, sources),
    configMetrics(bus),
    accessMetrics(bus),
    actionMetrics(bus, sources),
    clusterMetrics(bus, cluster),
    eventRecorderMetrics(bus, options.eventRecorder),
  ]
  const http = httpMetrics()
  const metrics = withDeprecatedNames([
    ...buildInfo(build),
    ...groups.flatMap((group) => group.metrics),
    ...historyMetrics(options.history),
    ...http.metrics,
  ])
  const formatProcessMetrics = options.processMetrics ? loadAtFirstScrape() : async () => ''
  const format = async (): ReturnType<Metrics['expose']> => ({
    contentType: 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores',
    body: (await formatMetrics(metrics)) + (await formatProcessMetrics()),
  })
  /** All clients that ask while the metrics are being formatted receive the same text. */
  let formatting: ReturnType<Metrics['expose']> | undefined
  return {
    http: http.observer,
    expose() {
      formatting ??= format().finally(() => {
        formatting = undefined
      })
      return formatting
    },
    close: () => {
      for (const unsubscribe of groups.flatMap((group) => group.unsubscribe)) unsubscribe()
    },
  }
}

function withDeprecatedNames(metrics: readonly Metric[]): readonly Metric[] {
  const copies = Object.entries(deprecatedMetrics).flatMap(([old, current]) =>
    metrics
      .filter(({ name }) => name === current)
      .map((metric) => ({
        name: old,
        help: `Deprecated: use ${current}.`,
        type: metric.type,
        samples: () => metric.samples(),
      })),
  )
  return [...metrics, ...copies]
}

function loadAtFirstScrape(): () => Promise<string> {
  let loading: Promise<() => Promise<string>> | undefined
  return async () => {
    loading ??= import('./process-metrics.ts').then(({ observeProcess }) => observeProcess())
    return (await loading)()
  }
}

function buildInfo({ version, compatibleWith, runtime, os, architecture }: MetricsOptions['build']): readonly Metric[] {
  return [
    // Clients such as karma read Alertmanager's version from this metric, so `version` is the version that Tocsin is compatible with.
    gauge({
      name: 'alertmanager_build_info',
      help: "A metric with a constant '1' value labeled by the version of the Alertmanager that this program is compatible with, and by what it runs on.",
      read: () => [
        {
          labels: {
            branch: '',
            goarch: architecture,
            goos: os,
            goversion: runtime,
            revision: '',
            tags: '',
            version: compatibleWith,
          },
          value: 1,
        },
      ],
    }),
    gauge({
      name: 'tocsin_build_info',
      help: "A metric with a constant '1' value labeled by the version of Tocsin and of Node.js.",
      read: () => [{ labels: { version, runtime }, value: 1 }],
    }),
  ]
}
