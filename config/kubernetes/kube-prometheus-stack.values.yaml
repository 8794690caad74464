# Tocsin in place of Alertmanager in the Helm chart kube-prometheus-stack. Name this file before your own values, which then win:
#
#   helm upgrade RELEASE prometheus-community/kube-prometheus-stack --namespace NAMESPACE --version CHART_VERSION \
#     -f kube-prometheus-stack.values.yaml -f values.yaml
#
# Remove Alertmanager's `image`, `version` and memory settings from your values.
#
# Follow the steps in docs/guides/prometheus-operator.md: adding the volume stops all pods at once, and loses their silences unless you
# export them first. The guide also says how to add fallbacks and logins.

alertmanager:
  alertmanagerSpec:
    image:
      registry: registry.example.org
      repository: tocsin
      tag: 0.18.0
    # The compatible version of Alertmanager. Without it, the chart passes on the tag. The Operator takes that for a very old
    # Alertmanager, drops or rejects newer settings, and omits TLS.
    version: v0.35.1
    # Helm merges these with your own. A limit of yours below this request makes the pod invalid.
    resources:
      requests: { memory: 200Mi }
      limits: { memory: 384Mi }
    # The history takes up to 1 GiB of it. Without a default storage class, add storageClassName, or the pods never start.
    # If you already have a volume, remove this setting and keep yours.
    storage:
      volumeClaimTemplate:
        spec:
          accessModes: [ReadWriteOnce]
          resources: { requests: { storage: 2Gi } }
