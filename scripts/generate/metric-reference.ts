// Generates docs/reference/metrics.gen.md from the metrics that a server registers.

import { ok } from 'node:assert/strict'
import type { Metric } from '../../src/platform/telemetry/exposition.ts'
import { ManualClock } from '../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../test/support/scratch-directory.ts'
import { virtualApp } from '../../test/support/virtual-app.ts'
import { markdownTable } from './markdown-table.ts'

/** The labels of the gauges that have no series on an idle server. */
const idleGauges: Readonly<Record<string, readonly string[]>> = {
  tocsin_engine_up: [],
  tocsin_kubernetes_up: [],
  tocsin_schedules: ['state'],
  tocsin_fallback_active: ['receiver'],
  tocsin_receiver_failing: ['receiver', 'integration'],
  tocsin_receiver_dead_letters: ['receiver'],
  tocsin_on_call: ['rota', 'receiver'],
}

/** Metrics about work that only Alertmanager does. They exist for its dashboards. */
const alwaysZero =
  /^alertmanager_.*(?:snapshot_|oversize|_propagated|_pruned|_compile_errors|group_creation|group_limit)/

/** The page, in Markdown. */
export async function metricReference(): Promise<string> {
  const rows = await registeredRows()
  const table = (prefix: string): string =>
    markdownTable(
      ['Metric', 'Type', 'Labels', 'Meaning'],
      rows.filter(([name]) => name?.startsWith(`\`${prefix}`)),
    ).join('\n')
  return `<!-- Written by \`npm run generate\` from the help texts of the metrics. -->
# Metrics

Prometheus reads these metrics at \`/metrics\`, together with the usual \`process_*\` and \`nodejs_*\` metrics. [config/monitoring](../../config/monitoring) has
alerting rules and a dashboard.

A metric whose meaning begins with "Whether" is 1 for yes and 0 for no. The metrics of a feature, such as the cluster, heartbeats or the event recorder,
may be absent until you use that feature. [The glossary](../GLOSSARY.md) explains the terms.

## Only in Tocsin

${table('tocsin_')}

## As in Alertmanager

\`--enable-feature\` can add labels: \`receiver-name-in-metrics\` adds \`receiver_name\` to the metrics of notifications, \`group-key-in-metrics\` adds \`group_key\` to
\`alertmanager_alerts\`, and \`alert-names-in-metrics\` adds \`alertname\` to \`alertmanager_alerts_limited_total\`.

${table('alertmanager_')}
`
}

async function registeredRows(): Promise<readonly (readonly string[])[]> {
  await using scratch = await scratchDirectory()
  await scratch.write('part.yml', 'receivers: [{ name: b }]')
  const heartbeats = [{ name: 'a', matchers: ['a=b'], expect_every: '1m' }]
  const config = { include: 'part.yml', route: { receiver: 'a' }, receivers: [{ name: 'a' }], heartbeats }
  const file = await scratch.write('alertmanager.yml', JSON.stringify(config))
  const flags = [`--config.file=${file}`, `--storage.path=${scratch.path}`, '--enable-feature=event-recorder']
  const app = await virtualApp(flags, { clock: new ManualClock() })
  const sorted = app.metrics.all.toSorted((a, b) => (a.name < b.name ? -1 : 1))
  return await Promise.all(sorted.map(metricRow)).finally(() => app.close())
}

/** The cells of a metric. Rejects if it has no meaning, or if its labels are unknown. */
export async function metricRow(metric: Metric): Promise<readonly string[]> {
  const { name, type, help } = metric
  ok(help.trim(), `${name} has no meaning: give it a help text`)
  const [sample] = await metric.samples()
  const labels = metric.labels ?? (sample ? Object.keys(sample.labels ?? {}) : idleGauges[name])
  ok(labels, `${name} has no series: add its labels to idleGauges`)
  const meaning = alwaysZero.test(name) ? '*Always 0.*' : withoutPreamble(help)
  return [`\`${name}\``, type, labels.map((label) => `\`${label}\``).join(', '), meaning]
}

/** The type already says that a metric counts. */
function withoutPreamble(help: string): string {
  return help.replace(
    /^(?:The |A counter of the |Number indicating (?:the )?)?(?:total |current )?number of (?!times|seconds)(\w)/i,
    (_, letter: string) => letter.toUpperCase(),
  )
}
