route:
  receiver: email
  group_by: [alertname]
  routes:
    - { matchers: [team="db"], receiver: pager }
    - { matchers: [team="web"], receiver: chat, mute_time_intervals: [nights] }
    - { matchers: [team="ops"], receiver: hooks }
    - { matchers: [alertname="Watchdog"], receiver: 'null' }
inhibit_rules:
  - { source_matchers: [alertname="SiteDown"], target_matchers: [severity="warning"] }
time_intervals:
  - { name: nights, time_intervals: [{ times: [{ start_time: '00:00', end_time: '08:00' }] }] }
receivers:
  - { name: email, email_configs: [{ to: ops@example.org, from: alerts@example.org, smarthost: 'mail.example.org:587' }] }
  - { name: pager, pagerduty_configs: [{ routing_key: very-secret-key, description: '{{ .CommonAnnotations.summary }}' }] }
  - { name: chat, slack_configs: [{ api_url_file: /nowhere, text: '{{ .CommonAnnotations.summary }}' }] }
  - { name: hooks, webhook_configs: [{ url: 'http://one.example' }, { url: 'http://two.example' }] }
  - { name: 'null' }
