route: { receiver: chat, group_by: [alertname] }
receivers:
  - { name: chat, webhook_configs: [{ url: 'https://chat.example.org/' }], rate_limit: { notifications: 1, per: 10m } }
