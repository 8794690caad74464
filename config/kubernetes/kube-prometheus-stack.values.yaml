# Tocsin in place of Alertmanager in the Helm chart kube-prometheus-stack. Name this file before your own values, which then win:
#
#   helm upgrade RELEASE prometheus-community/kube-prometheus-stack -f kube-prometheus-stack.values.yaml -f values.yaml
#
# Remove Alertmanager's `image` and `version` from your values. docs/guides/prometheus-operator.md says how to add fallbacks and logins.

alertmanager:
  alertmanagerSpec:
    image:
      registry: registry.example.org
      repository: tocsin
      tag: 0.15.0
    # The compatible version of Alertmanager. Without it, the chart passes on the tag, which the Operator refuses: nothing is updated any more.
    version: v0.35.1
    resources:
      requests: { memory: 200Mi }
      limits: { memory: 384Mi }
    # The history takes up to 1 GiB of it.
    storage:
      volumeClaimTemplate:
        spec:
          accessModes: [ReadWriteOnce]
          resources: { requests: { storage: 2Gi } }
