# Feishu or Lark: a custom bot. Secure it by IP address, or by the keywords FIRING and RESOLVED: Tocsin does not make Feishu's own signature.
# A < is replaced, because <at> would mention people.
route:
  receiver: feishu
  group_by: [alertname, cluster]
receivers:
  - name: feishu
    webhook_configs:
      - url: https://open.feishu.cn/open-apis/bot/v2/hook/TOKEN
        max_body_size: 20000
        body:
          msg_type: text
          content:
            text: |-
              {{ range .Alerts }}{{ printf "[%s] %s %s: %s" (toUpper .Status) .Labels.alertname .Labels.instance .Annotations.summary | reReplaceAll "<" "‹" }}
              {{ end }}{{ with .TruncatedAlerts }}… and {{ . }} more{{ end }}
        response:
          success: { code: 0 }
          retry: { code: 11232 } # too many messages
