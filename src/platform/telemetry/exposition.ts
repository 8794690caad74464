// Prometheus' text format 0.0.4: https://prometheus.io/docs/instrumenting/exposition_formats/

import type { Listeners } from '../../model/events/event-bus.ts'

/** The values of labels by name. */
export type Labels = Readonly<Record<string, string>>

/** One line of the exposition. */
export interface Sample {
  readonly labels?: Labels
  readonly value: number
  /** Follows the metric's name in the samples of summaries and histograms. */
  readonly suffix?: '_bucket' | '_sum' | '_count'
}

/** One metric family. */
export interface Metric {
  readonly name: string
  readonly help: string
  readonly type: 'counter' | 'gauge' | 'summary' | 'histogram'
  /** The names of the labels, if they are known before the first sample. */
  readonly labels?: readonly string[]
  /** Returns the current samples. It is called at each scrape. */
  samples(): Iterable<Sample> | Promise<Iterable<Sample>>
}

/** The metrics about one subject. */
export interface MetricGroup {
  /** The metrics in the order in which /metrics lists them. */
  readonly metrics: readonly Metric[]
  /** Updates the metrics. */
  readonly counts?: Listeners
}

/** Formats metrics with their help, type and samples. */
export async function formatMetrics(metrics: readonly Metric[]): Promise<string> {
  let text = ''
  for (const metric of metrics) {
    const { name, help, type } = metric
    text += `# HELP ${name} ${escapeText(help)}\n# TYPE ${name} ${type}\n`
    for (const { suffix = '', labels, value } of await metric.samples()) {
      text += `${name}${suffix}${formatLabels(labels)} ${formatValue(value)}\n`
    }
  }
  return text
}

function formatLabels(labels: Labels = {}): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}="${escapeText(value).replaceAll('"', '\\"')}"`)
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`
}

function escapeText(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n')
}

/** Formats a number like Go, which writes infinity as `+Inf`. */
function formatValue(value: number): string {
  if (Math.abs(value) === Number.POSITIVE_INFINITY) return value > 0 ? '+Inf' : '-Inf'
  return String(value)
}
