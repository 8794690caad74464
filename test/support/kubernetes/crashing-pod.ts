// An alert with the labels of a usual Kubernetes rule. It takes about 900 characters in a default template.

export const podName = (number: number): string => `checkout7d9f8b6c5pod${String(number).padStart(3, '0')}x`

export function crashingPod(number: number, severity = 'warning') {
  const pod = podName(number)
  const query = 'max_over_time(kube_pod_container_status_waiting_reason{job="kube-state-metrics"}[5m]) >= 1'
  return {
    labels: {
      alertname: 'KubePodCrashLooping',
      cluster: 'production-eu-1',
      namespace: 'shop',
      pod,
      severity,
      container: 'checkout',
      instance: '10.42.3.17:8080',
      job: 'kube-state-metrics',
      reason: 'CrashLoopBackOff',
      endpoint: 'http',
      service: 'kube-prometheus-stack-kube-state-metrics',
      node: 'worker-eu-1a-07',
      prometheus: 'monitoring/kube-prometheus-stack',
      uid: `3f1c9a52-7be4-4d08-9c31-5a6e0b7d${1000 + number}`,
    },
    annotations: {
      summary: 'A container keeps crashing.',
      description: `The container checkout of shop/${pod} waits for its next restart (CrashLoopBackOff).`,
      runbook_url: 'https://runbooks.example.org/runbooks/kubernetes/kubepodcrashlooping',
    },
    generatorURL: `http://prometheus.monitoring.example:9090/graph?g0.expr=${encodeURIComponent(query)}&g0.tab=1`,
  }
}
