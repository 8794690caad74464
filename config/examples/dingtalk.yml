# DingTalk: a custom robot. Secure it by IP address, or by the keywords FIRING and RESOLVED: Tocsin does not make DingTalk's own signature.
route:
  receiver: dingtalk
  group_by: [alertname, cluster]
receivers:
  - name: dingtalk
    webhook_configs:
      - url: https://oapi.dingtalk.com/robot/send?access_token=TOKEN
        max_body_size: 20000
        body:
          msgtype: text
          text:
            content: |-
              {{ range .Alerts }}[{{ toUpper .Status }}] {{ .Labels.alertname }} {{ .Labels.instance }}: {{ .Annotations.summary }}
              {{ end }}{{ with .TruncatedAlerts }}… and {{ . }} more{{ end }}
        response:
          success: { errcode: 0 }
          retry: { errcode: [-1, 130101, 410100] } # busy, and more than 20 messages a minute
