// The process_* and nodejs_* metrics, with the names that dashboards for Node.js expect. This module is loaded at the
// first scrape, so that it does not delay the start.

import { collectDefaultMetrics, Registry } from 'prom-client'
import { measureTimer } from '../event-loop/clock.ts'

/** How often the event loop is sampled, in ms. At the usual interval, this would be most of an idle server's work. */
const samplingInterval = 100
const usualInterval = 10

/** A line with a statistic of the times between two samples, in seconds. */
const lagLine = /^(nodejs_eventloop_lag_(min|max|mean|stddev|p\d+)_seconds) (\S+)$/gm

/** Starts to observe the process. Returns a function that formats the metrics. Call it only once per process. */
export function observeProcess(): () => Promise<string> {
  const registry = new Registry()
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: samplingInterval })
  let ownSample = 0
  return async () => {
    const sample = ownSample || samplingInterval
    ownSample = 0
    // Each scrape resets Node.js' histogram, which then ignores the current interval, however long it takes.
    measureTimer(samplingInterval, (time) => {
      ownSample = Math.max(ownSample, time)
    })
    return withUsualLag(await registry.metrics(), sample / 1000)
  }
}

/**
 * Corrects the lag for the longer interval. Alerting rules for Node.js expect about 0.01 from a healthy server.
 * @param ownSample a sample in seconds that Node.js lacks. It counts for the maximum, and for all statistics if two
 * scrapes were so close that there is no other.
 */
export function withUsualLag(metrics: string, ownSample: number): string {
  const excess = (samplingInterval - usualInterval) / 1000
  const hasSamples = !/^nodejs_eventloop_lag_max_seconds 0$/m.test(metrics)
  return metrics.replace(lagLine, (_, name, statistic, value) => {
    if (statistic === 'stddev') return `${name} ${hasSamples ? value : 0}`
    const sampled = hasSamples ? Number(value) : ownSample
    return `${name} ${Math.max(0, (statistic === 'max' ? Math.max(sampled, ownSample) : sampled) - excess)}`
  })
}
