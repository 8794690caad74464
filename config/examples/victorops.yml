# VictorOps (Splunk On-Call): the API key of the REST endpoint, and the routing key of a team.
global:
  message_style: readable
route:
  receiver: victorops
  group_by: [alertname, cluster]
receivers:
  - name: victorops
    victorops_configs:
      - api_key_file: /etc/tocsin/secrets/victorops-key
        routing_key: '{{ or .CommonLabels.team "everybody" }}'
        # The worst firing alert decides. .CommonLabels.severity would be empty for a warning next to an info.
        message_type: |-
          {{ $worst := "INFO" }}
          {{- range .Alerts.Firing }}
            {{- if or (not (eq .Labels.severity "warning" "info")) (eq $worst "CRITICAL") }}{{ $worst = "CRITICAL" }}
            {{- else if eq .Labels.severity "warning" }}{{ $worst = "WARNING" }}{{ end }}
          {{- end }}{{ $worst }}
        custom_fields:
          cluster: '{{ .CommonLabels.cluster }}'
