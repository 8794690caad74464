config_file: ../configs/teams.yml
tests:
  - name: outage
    alerts: [{ labels: { alertname: Load, team: ops } }]
    outages: [{ receiver: hooks, for: 1m }]
    expect:
      - { at: 30s }
