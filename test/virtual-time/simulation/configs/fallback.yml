route: { receiver: pager }
receivers:
  - { name: pager, webhook_configs: [{ url: 'https://pager.example.org/' }], fallback: sms }
  - { name: sms, webhook_configs: [{ url: 'https://sms.example.org/' }] }
heartbeats: [{ name: prometheus, matchers: [alertname=Watchdog], expect_every: 1m }]
