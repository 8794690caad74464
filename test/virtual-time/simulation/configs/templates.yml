templates: ['*.tmpl']
route:
  receiver: chat
  routes:
    - { matchers: [alertname="Missing"], receiver: missing }
    - { matchers: [alertname="Endless"], receiver: endless }
receivers:
  - { name: chat, slack_configs: [{ api_url_file: /nowhere, text: '{{ template "chat" . }}' }] }
  - { name: missing, slack_configs: [{ api_url_file: /nowhere, text: '{{ template "missing" . }}' }] }
  - { name: endless, slack_configs: [{ api_url_file: /nowhere, text: '{{ template "endless" . }}' }] }
