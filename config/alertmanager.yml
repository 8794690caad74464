# The configuration of `npm start`: all alerts go to a webhook on this machine, grouped by their name.
# The format is Alertmanager's. To reload it after an edit: `kill -HUP <pid>`, or POST /-/reload.

global:
  message_style: readable
  # An alert that was received without an end resolves when it is not received again within this time.
  resolve_timeout: 5m

# The route tree. Each alert starts at the root, and goes to the deepest route that matches it.
route:
  receiver: webhook
  # Alerts with equal values of these labels form a group, and are notified together.
  group_by: [alertname, cluster]
  # The time from the first alert of a group to its first notification.
  group_wait: 10s
  # The time between notifications when the alerts of the group have changed.
  group_interval: 1m
  # The time after which an unchanged notification is repeated.
  repeat_interval: 4h
  routes:
    # A receiver without integrations: these alerts appear on the web page, and cause no notifications.
    - matchers: [severity="info"]
      receiver: blackhole
    # Warnings are muted on weekends. Those that still fire on Monday are notified then.
    - matchers: [severity="warning"]
      receiver: webhook
      mute_time_intervals: [weekend]
      # The webhook still learns that Friday's warning has resolved on Saturday.
      notify_resolved_when_muted: true

# A critical alert inhibits the warnings with the same name and cluster.
inhibit_rules:
  - source_matchers: [severity="critical"]
    target_matchers: [severity="warning"]
    equal: [alertname, cluster]

time_intervals:
  - name: weekend
    time_intervals:
      - weekdays: [saturday, sunday]
        location: UTC

receivers:
  - name: webhook
    webhook_configs:
      # Any program that accepts POST requests there. In a clone of Tocsin, `node config/demo/webhook-receiver.mjs` starts one.
      - url: http://127.0.0.1:5001/
        send_resolved: true
  - name: blackhole
