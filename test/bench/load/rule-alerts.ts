// The alerts of an ordinary installation: each rule fires for the pods of a service of its own.

import { postRequest } from './request.ts'

export const alertsPerRule = 20

/** Every fifth rule is critical. */
export function labelsOf(rule: number, replica: number): Readonly<Record<string, string>> {
  return {
    alertname: `Rule${rule}`,
    team: `team-${rule % 80}`,
    severity: rule % 5 === 0 ? 'critical' : 'warning',
    cluster: `production-${rule % 3}`,
    namespace: `namespace-${rule % 25}`,
    service: `service-${rule}`,
    job: 'kube-state-metrics',
    pod: `service-${rule}-7c9d8f6b5-${replica}`,
    replica: `${replica}`,
    instance: `10.42.${rule % 250}.${replica}:8080`,
    prometheus: 'monitoring/k8s',
  }
}

/** Returns the request that posts the alerts of a rule. Each alert has about 850 bytes. */
export function alertsOf(rule: number, startsAt: number, endsAt: number): Buffer {
  const alerts = Array.from({ length: alertsPerRule }, (_, replica) => {
    const labels = labelsOf(rule, replica)
    const annotations = {
      summary: 'A pod has been restarting again and again.',
      description: `The pod ${labels.namespace}/${labels.pod} has been waiting for more than 15 minutes, because its container exits soon after each start.`,
      runbook_url: `https://runbooks.example.org/kubernetes/rule-${rule}`,
    }
    const generatorURL = `http://prometheus.example.org:9090/graph?g0.expr=max_over_time%28kube_pod_container_status_waiting_reason%7Brule%3D%22${rule}%22%7D%5B5m%5D%29&g0.tab=1`
    return {
      labels,
      annotations,
      generatorURL,
      startsAt: new Date(startsAt).toISOString(),
      endsAt: new Date(endsAt).toISOString(),
    }
  })
  return postRequest('/api/v2/alerts', JSON.stringify(alerts))
}
