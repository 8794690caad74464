# Jira Service Management, which succeeds Opsgenie and takes its alerts: the key of an API integration.
# Opsgenie itself, at https://api.opsgenie.com/ or https://api.eu.opsgenie.com/, ends on 2027-04-05.
global:
  message_style: readable
route:
  receiver: opsgenie
  group_by: [alertname, cluster]
receivers:
  - name: opsgenie
    opsgenie_configs:
      - api_key_file: /etc/tocsin/secrets/opsgenie-key
        api_url: https://api.atlassian.com/jsm/ops/integration/
        # One critical alert is enough. .CommonLabels.severity would be empty next to a warning.
        priority: '{{ $p := "P3" }}{{ range .Alerts.Firing }}{{ if eq .Labels.severity "critical" "page" }}{{ $p = "P1" }}{{ end }}{{ end }}{{ $p }}'
        tags: '{{ .CommonLabels.team }},prometheus'
        responders:
          # The type teams takes a list of names, which may be empty.
          - {type: teams, name: '{{ .CommonLabels.team }}'}
          - {type: schedule, name: on-call}
