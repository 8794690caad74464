// The process_* and nodejs_* metrics, with the names that dashboards for Node.js expect. This module is loaded at the
// first scrape, so that it does not delay the start.

import { collectDefaultMetrics, Registry } from 'prom-client'

/** How often the event loop is sampled, in ms. At the usual interval, this would be most of an idle server's work. */
const samplingInterval = 100
const usualInterval = 10

/** These values are the times between two samples, so they include the interval. */
const sampledLag = /^(nodejs_eventloop_lag_(?:min|max|mean|p\d+)_seconds) (\d\S*)$/gm

/** Starts to observe the process. Returns a function that formats the metrics. Call it only once per process. */
export function observeProcess(): () => Promise<string> {
  const registry = new Registry()
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: samplingInterval })
  return async () => withUsualLag(await registry.metrics())
}

/** Corrects the lag for the longer interval. Alerting rules for Node.js expect about 0.01 from a healthy server. */
export function withUsualLag(metrics: string): string {
  const excess = (samplingInterval - usualInterval) / 1000
  return metrics.replace(sampledLag, (_, name, seconds) => `${name} ${Math.max(0, Number(seconds) - excess)}`)
}
