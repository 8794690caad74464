// The metrics of a server without features, with given values for the gauges.

import { accessMetrics } from '../../src/telemetry/metrics/access-metrics.ts'
import type { ClusterSource } from '../../src/telemetry/metrics/cluster-metrics.ts'
import { clusterMetrics } from '../../src/telemetry/metrics/cluster-metrics.ts'
import type { CoreMetricsOptions } from '../../src/telemetry/metrics/core-metrics.ts'
import { coreMetrics } from '../../src/telemetry/metrics/core-metrics.ts'
import { httpMetrics } from '../../src/telemetry/metrics/http-metrics.ts'
import { MetricRegistry } from '../../src/telemetry/metrics/metric-registry.ts'
import type { StorageSource } from '../../src/telemetry/metrics/storage-metrics.ts'
import { storageCounters, storageGauges } from '../../src/telemetry/metrics/storage-metrics.ts'

export interface ServerMetricsOptions extends CoreMetricsOptions {
  readonly sources: CoreMetricsOptions['sources'] & StorageSource
  readonly cluster: (() => ClusterSource) | undefined
}

export function serverMetrics(options: ServerMetricsOptions) {
  const { bus, sources, cluster } = options
  const registry = new MetricRegistry(
    { version: '1.2.3', compatibleWith: '0.34.0', runtime: 'node24', os: 'linux', architecture: 'amd64' },
    false,
  )
  const http = httpMetrics()
  registry.add(
    ...coreMetrics(options),
    storageCounters(bus),
    storageGauges(sources),
    accessMetrics(bus),
    clusterMetrics(bus, cluster),
    http,
  )
  return Object.assign(registry, { http: http.observer })
}
