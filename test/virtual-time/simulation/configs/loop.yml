route: { receiver: all, group_interval: 1ms }
receivers:
  - { name: all }
