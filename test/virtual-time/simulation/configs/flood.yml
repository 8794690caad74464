route: { receiver: all, group_interval: 1s, repeat_interval: 1ms }
receivers:
  - { name: all, webhook_configs: [{ url: 'http://all.example' }] }
