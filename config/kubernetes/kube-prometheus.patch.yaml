# Tocsin in place of Alertmanager in kube-prometheus. Use this file as a patch in a kustomization, or:
#
#   kubectl patch alertmanager main --namespace monitoring --type merge --patch-file kube-prometheus.patch.yaml
#
# Follow the steps in docs/guides/prometheus-operator.md: adding the volume stops all pods at once, and loses their silences unless you
# export them first. The guide also says how to add fallbacks and logins.

apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  name: main
  namespace: monitoring
spec:
  image: registry.example.org/tocsin:0.18.0
  # The compatible version of Alertmanager, by which the Operator chooses flags and validates configurations.
  version: v0.35.1
  # A namespace with the Pod Security level `restricted` refuses a pod without it.
  securityContext: { seccompProfile: { type: RuntimeDefault } }
  # The limits of kube-prometheus are made for Alertmanager, which needs less.
  resources:
    requests: { cpu: 10m, memory: 200Mi }
    limits: { cpu: '1', memory: 384Mi }
  # The history takes up to 1 GiB of it. Without a default storage class, add storageClassName, or the pods never start.
  # If you already have a volume, remove this setting and keep yours.
  storage:
    volumeClaimTemplate:
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 2Gi } }
