# Tocsin on Kubernetes without an operator: three pods, each with a volume. Edit the Secret, the ConfigMap and the image, then run:
#
#   kubectl create namespace monitoring
#   kubectl apply -n monitoring -f tocsin.yaml
#
# The pods share silences, and send each notification once. Prometheus has to send its alerts to all of them: see prometheus.yaml. With
# `replicas: 1`, everything works as well, except while that pod is down.
#
# Tocsin does not reload by itself when the ConfigMap changes. After an edit, apply this file again, wait two minutes for Kubernetes to
# update the mounted copy, and reload each pod:
#
#   for pod in tocsin-0 tocsin-1 tocsin-2; do kubectl exec -n monitoring $pod -- sh -c 'kill -HUP 1'; done
#
# `kubectl logs -n monitoring tocsin-0` shows the result. If the new configuration is invalid, the pods keep the previous one.

apiVersion: v1
kind: ConfigMap
metadata:
  name: tocsin
  labels: { app.kubernetes.io/name: tocsin }
data:
  alertmanager.yml: |
    route:
      receiver: team
      group_by: [alertname, cluster]
    receivers:
      - name: team
        webhook_configs:
          # From the Secret below, because everyone who may read ConfigMaps could read a URL here.
          - url_file: /etc/tocsin-secrets/webhook-url
---
apiVersion: v1
kind: Secret
metadata:
  name: tocsin
  labels: { app.kubernetes.io/name: tocsin }
stringData:
  webhook-url: http://example.org/hook?token=change-me
---
apiVersion: v1
kind: Service
metadata:
  name: tocsin
  labels: { app.kubernetes.io/name: tocsin }
spec:
  selector: { app.kubernetes.io/name: tocsin }
  ports:
    - { name: http, port: 9093, targetPort: http }
---
# By the name of this service, the pods find each other.
apiVersion: v1
kind: Service
metadata:
  name: tocsin-cluster
  labels: { app.kubernetes.io/name: tocsin }
spec:
  selector: { app.kubernetes.io/name: tocsin }
  clusterIP: None
  # A pod joins the others before it is ready.
  publishNotReadyAddresses: true
  ports:
    - { name: cluster-tcp, port: 9094, protocol: TCP }
    - { name: cluster-udp, port: 9094, protocol: UDP }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: tocsin
  labels: { app.kubernetes.io/name: tocsin }
spec:
  serviceName: tocsin-cluster
  replicas: 3
  selector:
    matchLabels: { app.kubernetes.io/name: tocsin }
  template:
    metadata:
      labels: { app.kubernetes.io/name: tocsin }
    spec:
      automountServiceAccountToken: false
      # One pod on each node, if there are enough nodes.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: { matchLabels: { app.kubernetes.io/name: tocsin } }
      # A shutdown waits up to five seconds for notifications that are being sent.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        # Makes the volume writable for this user.
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: tocsin
          image: tocsin:0.18.0
          args:
            - --config.file=/etc/alertmanager/alertmanager.yml
            - --storage.path=/alertmanager
            # For the links in notifications.
            - --web.external-url=https://tocsin.example.org
            - --cluster.peer=tocsin-cluster:9094
          ports:
            - { name: http, containerPort: 9093 }
            - { name: cluster-tcp, containerPort: 9094, protocol: TCP }
            - { name: cluster-udp, containerPort: 9094, protocol: UDP }
          # With TLS in --web.config.file, add `scheme: HTTPS` to both probes; they accept any certificate. With passwords, that file needs
          # `basic_auth_excluded_paths: [/-/healthy, /-/ready]`.
          livenessProbe:
            httpGet: { path: /-/healthy, port: http }
            periodSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /-/ready, port: http }
            periodSeconds: 5
          resources:
            # Enough for the peak of an ordinary day with 1,000 alerts: see docs/performance.md.
            requests: { cpu: 50m, memory: 256Mi }
            limits: { memory: 512Mi }
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /alertmanager }
            - { name: config, mountPath: /etc/alertmanager, readOnly: true }
            - { name: secrets, mountPath: /etc/tocsin-secrets, readOnly: true }
      volumes:
        - name: config
          configMap: { name: tocsin }
        - name: secrets
          # Octal 0440: readable by the user and the group.
          secret: { secretName: tocsin, defaultMode: 288 }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        # The history may take 1 GiB.
        resources: { requests: { storage: 2Gi } }
