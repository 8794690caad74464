// The rules with which the demo's Prometheus fires the alerts of two Kubernetes clusters.

import { clusterAlerts } from '../../test/support/kubernetes/cluster-alerts.ts'

/** Returns the text of config/demo/kubernetes-rules.gen.yml. */
export function demoRules(): string {
  const rules = clusterAlerts.map(({ labels: { alertname, ...labels }, annotations }) =>
    JSON.stringify({ alert: alertname, expr: 'vector(1)', labels, annotations }),
  )
  return `# Written by \`npm run generate\` from test/support/kubernetes/cluster-alerts.ts.

groups:
  - name: kubernetes
    rules:
${rules.map((rule) => `      - ${rule}\n`).join('')}`
}
