config_file: ../examples/pagerduty.yml
tests:
  - name: an incident is triggered, and resolved
    alerts:
      - labels: { alertname: DiskFull, cluster: eu, severity: critical, team: db }
        annotations: { summary: 95 % full }
        until: 10m
    expect:
      - { at: 30s, receiver: pagerduty, status: firing, contains: ['"event_action":"trigger"'] }
      - { at: 10m30s, receiver: pagerduty, status: resolved, contains: ['"event_action":"resolve"'] }
    expect_nothing_else: true
  - name: the worst alert decides the severity, and Watchdog opens no incident
    alerts:
      - labels: { alertname: DiskFull, instance: db-1, severity: warning }
      - labels: { alertname: DiskFull, instance: db-2, severity: page }
      - labels: { alertname: Watchdog, severity: none }
    expect:
      - { at: 30s, receiver: pagerduty, text: { severity: critical } }
    expect_nothing_else: true
