route: { receiver: all }
receivers:
  - { name: all, webhook_configs: [{ url: 'http://all.example' }] }
