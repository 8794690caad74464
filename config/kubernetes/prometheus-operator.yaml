# Tocsin in place of Alertmanager under the Prometheus Operator: an Alertmanager object with another image. Flags, probes, reloads and
# AlertmanagerConfig objects work as with Alertmanager.

apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  name: main
  namespace: monitoring
spec:
  image: registry.example.org/tocsin:0.2.0
  # The compatible version of Alertmanager, by which the operator chooses flags and validates configurations.
  version: v0.34.0
  # They share silences, and send each notification once.
  replicas: 3
  retention: 120h
  # The user of the image. The operator's default, user 1000 with group 2000, works too.
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
  storage:
    volumeClaimTemplate:
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
