# PagerDuty: the integration key of a service (Events API v2). For the older Events API v1, use service_key.
global:
  message_style: readable
route:
  receiver: pagerduty
  group_by: [alertname, cluster]
  routes:
    # Alerts such as Watchdog always fire, so their incident would never close.
    - { receiver: nobody, matchers: [severity="none"] }
receivers:
  - name: pagerduty
    pagerduty_configs:
      - routing_key_file: /etc/tocsin/secrets/pagerduty-key
        # PagerDuty knows only these four values. The worst firing alert decides, because the alerts of a group can differ.
        severity: |-
          {{ $worst := "info" }}
          {{- range .Alerts.Firing }}
            {{- if or (eq .Labels.severity "critical" "page") (eq $worst "critical") }}{{ $worst = "critical" }}
            {{- else if or (not (eq .Labels.severity "warning" "info")) (eq $worst "error") }}{{ $worst = "error" }}
            {{- else if eq .Labels.severity "warning" }}{{ $worst = "warning" }}{{ end }}
          {{- end }}{{ $worst }}
        class: '{{ .CommonLabels.alertname }}'
        component: '{{ .CommonLabels.job }}'
  - name: nobody
