config_file: ../configs/teams.yml
tests:
  - name: end before start
    alerts: [{ at: 5m, until: 1m, labels: { alertname: Load } }]
    expect_nothing_else: true
