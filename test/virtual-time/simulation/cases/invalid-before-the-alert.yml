config_file: ../configs/teams.yml
tests:
  - name: before the alert
    alerts: [{ labels: { alertname: Slow, team: web }, annotations: { summary: 3 s }, at: 5m }]
    expect:
      - { at: 30s }
