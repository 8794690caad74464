# Tocsin in place of Alertmanager under the Prometheus Operator: an Alertmanager object with another image. Flags, probes, reloads and
# AlertmanagerConfig objects work as with Alertmanager.
# If you already have such an object, copy these settings into it. Otherwise:
#
#   kubectl apply -f prometheus-operator.yaml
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
  # The compatible version of Alertmanager, by which the operator chooses flags and validates configurations.
  version: v0.35.1
  # They share silences, and send each notification once.
  replicas: 3
  retention: 120h
  # Any user works. If there is a volume already, keep the values that Alertmanager had, and set fsGroup if it had none.
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    # A namespace with the Pod Security level `restricted` refuses a pod without it.
    seccompProfile: { type: RuntimeDefault }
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
