# Webhook: the notification as JSON, or a custom payload in which all strings are templates.
global:
  message_style: readable
route:
  receiver: webhook
  group_by: [alertname, cluster]
receivers:
  - name: webhook
    webhook_configs:
      - url: https://hooks.example.org/alerts
        http_config:
          authorization:
            credentials_file: /etc/tocsin/secrets/webhook-token
        timeout: 10s
