# Demo alerts that always fire, with the names and labels that kube-prometheus and node_exporter give them.

groups:
  - name: kubernetes
    rules:
      - alert: KubePersistentVolumeFillingUp
        expr: vector(1)
        labels: { severity: critical, team: db, namespace: orders, persistentvolumeclaim: data-postgres-0, job: kubelet, node: node-3, instance: '10.0.1.13:10250' }
        annotations:
          summary: The volume has little space left.
          description: The volume claimed by data-postgres-0 is only 2% free.
          runbook_url: https://runbooks.example.org/KubePersistentVolumeFillingUp
      - alert: KubePersistentVolumeFillingUp
        expr: vector(1)
        labels: { severity: critical, team: db, namespace: orders, persistentvolumeclaim: data-postgres-1, job: kubelet, node: node-4, instance: '10.0.1.14:10250' }
        annotations:
          summary: The volume has little space left.
          description: The volume claimed by data-postgres-1 is only 3% free.
          runbook_url: https://runbooks.example.org/KubePersistentVolumeFillingUp
      - alert: KubePersistentVolumeFillingUp
        expr: vector(1)
        labels: { severity: critical, team: db, namespace: orders, persistentvolumeclaim: data-postgres-2, job: kubelet, node: node-5, instance: '10.0.1.15:10250' }
        annotations:
          summary: The volume has little space left.
          description: The volume claimed by data-postgres-2 is only 4% free.
          runbook_url: https://runbooks.example.org/KubePersistentVolumeFillingUp
      - alert: KubePodCrashLooping
        expr: vector(1)
        labels: { severity: critical, team: shop, namespace: checkout, pod: checkout-7d9f8b6c5d-x2lkq, container: app, reason: CrashLoopBackOff, job: kube-state-metrics, instance: '10.42.3.18:8080' }
        annotations:
          summary: The pod keeps crashing.
          description: Pod checkout/checkout-7d9f8b6c5d-x2lkq is waiting in CrashLoopBackOff.
          runbook_url: https://runbooks.example.org/KubePodCrashLooping
      - alert: KubePodCrashLooping
        expr: vector(1)
        labels: { severity: critical, team: shop, namespace: checkout, pod: checkout-7d9f8b6c5d-9wz4m, container: app, reason: CrashLoopBackOff, job: kube-state-metrics, instance: '10.42.3.18:8080' }
        annotations:
          summary: The pod keeps crashing.
          description: Pod checkout/checkout-7d9f8b6c5d-9wz4m is waiting in CrashLoopBackOff.
          runbook_url: https://runbooks.example.org/KubePodCrashLooping
      - alert: KubeDeploymentReplicasMismatch
        expr: vector(1)
        labels: { severity: warning, team: shop, namespace: catalogue, deployment: search-indexer, job: kube-state-metrics, instance: '10.42.3.18:8080' }
        annotations:
          summary: Some of the deployment's pods are missing.
          description: Deployment catalogue/search-indexer has 1 of 3 replicas.
          runbook_url: https://runbooks.example.org/KubeDeploymentReplicasMismatch
      - alert: KubeJobFailed
        expr: vector(1)
        labels: { severity: warning, team: platform, namespace: backups, job_name: snapshot-29461320, job: kube-state-metrics, instance: '10.42.3.18:8080' }
        annotations:
          summary: The job gave up.
          description: Job backups/snapshot-29461320 has used up its retries.
          runbook_url: https://runbooks.example.org/KubeJobFailed
      - alert: NodeMemoryHighUtilization
        expr: vector(1)
        labels: { severity: warning, team: platform, namespace: monitoring, job: node-exporter, instance: 'node-4:9100', pod: node-exporter-8ptwt, container: kube-rbac-proxy }
        annotations:
          summary: The node has little free memory.
          description: Only 8% of the memory is left on node-4:9100.
          runbook_url: https://runbooks.example.org/NodeMemoryHighUtilization
      - alert: NodeMemoryHighUtilization
        expr: vector(1)
        labels: { severity: warning, team: platform, namespace: monitoring, job: node-exporter, instance: 'node-7:9100', pod: node-exporter-k5c2d, container: kube-rbac-proxy }
        annotations:
          summary: The node has little free memory.
          description: Only 6% of the memory is left on node-7:9100.
          runbook_url: https://runbooks.example.org/NodeMemoryHighUtilization
      - alert: CPUThrottlingHigh
        expr: vector(1)
        labels: { severity: info, team: platform, namespace: logging, pod: fluent-bit-4hq7n, container: fluent-bit }
        annotations:
          summary: The CPU limit slows the container down.
          description: The pod fluent-bit-4hq7n is throttled 31% of the time.
          runbook_url: https://runbooks.example.org/CPUThrottlingHigh
      - alert: CPUThrottlingHigh
        expr: vector(1)
        labels: { severity: info, team: platform, namespace: logging, pod: fluent-bit-m8v2t, container: fluent-bit }
        annotations:
          summary: The CPU limit slows the container down.
          description: The pod fluent-bit-m8v2t is throttled 44% of the time.
          runbook_url: https://runbooks.example.org/CPUThrottlingHigh
