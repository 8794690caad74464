route: { receiver: al }
receivers:
  - { name: all, webhook_configs: [{ url: 'http://all.example' }] }
