# AWS SNS: without access_key and secret_key in sigv4, credentials come from the default provider chain of AWS.
global:
  message_style: readable
route:
  receiver: sns
  group_by: [alertname, cluster]
receivers:
  - name: sns
    sns_configs:
      - topic_arn: arn:aws:sns:eu-central-1:123456789012:alerts
        sigv4:
          region: eu-central-1
          access_key: AKIAEXAMPLE
          secret_key: an-example-of-a-secret-key
        attributes:
          # For filter policies. A group with one critical alert is critical, whatever else is in it.
          severity: '{{ $s := or .CommonLabels.severity "other" }}{{ range .Alerts }}{{ if eq .Labels.severity "critical" }}{{ $s = "critical" }}{{ end }}{{ end }}{{ $s }}'
