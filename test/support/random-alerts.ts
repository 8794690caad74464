// Small groups of alerts with the labels and annotations that real rules, exporters and Grafana give them.

import type { Alert } from '../../src/model/alert.ts'
import { deliveredAlert } from './delivery.ts'
import type { Random } from './random.ts'

const labels: Record<string, string[]> = {
  job: ['postgres-exporter', 'kube-state-metrics', 'node-exporter', 'checkout'],
  pod: ['postgres-exporter-5d8f', 'kube-state-metrics-7c4b', 'checkout-0'],
  container: ['kube-rbac-proxy-main', 'sidecar'],
  instance: ['10.42.0.7:9187', '[2001:db8::7]:9308', 'db-7'],
  node: ['db-7', 'db-8'],
  namespace: ['orders-prod', 'monitoring'],
  cluster: ['eu-1', 'us-2'],
  endpoint: ['metrics', '/api/v1/orders'],
  severity: ['critical', 'warning', 'ticket'],
  topic: ['__consumer_offsets', 'orders_v2'],
  uid: ['4b1e', '9c07'],
  __alert_rule_uid__: ['be2y8m0', 'ce9x1k4'],
  state: ['failed', 'spare'],
}

const annotations: Record<string, string[]> = {
  summary: ['Lag is > 5 min', 'checkout-0 is down'],
  description: ['cd /var/old\nrm -r *_cache_*', 'See https://logs.example/app?_g=1 <nil>'],
  message: ['No leader'],
  impact: ['No orders', 'Slow search'],
  Error: ['[sse.dataQueryError] failed'],
  runbook: ['Call the DBA', 'https://wiki.example/lag'],
  docs: ['https://docs.example/a_b'],
}

/** Returns some of the labels of real alerts, and always a name. */
export function randomLabels(random: Random): Record<string, string> {
  return { ...someOf(labels, random), alertname: random(3) === 0 ? 'Down' : 'Lag' }
}

/** Returns one to three alerts with different labels. */
export function randomAlerts(random: Random): readonly Alert[] {
  const base = randomLabels(random)
  const alerts = Array.from({ length: 1 + random(3) }, () => {
    const own = Object.entries(randomLabels(random)).filter(() => random(4) === 0)
    return deliveredAlert({ ...base, ...Object.fromEntries(own) }, { annotations: someOf(annotations, random) })
  })
  return [...new Map(alerts.map((alert) => [alert.labels.fingerprint, alert])).values()]
}

function someOf(choices: Record<string, string[]>, random: Random): Record<string, string> {
  const chosen = Object.entries(choices).filter(() => random(2) === 0)
  return Object.fromEntries(chosen.map(([name, values]) => [name, values[random(values.length)] ?? '']))
}
