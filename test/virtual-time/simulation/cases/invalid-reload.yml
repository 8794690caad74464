config_file: ../configs/teams.yml
tests:
  - name: reload
    alerts: [{ labels: { alertname: Load } }]
    reloads: [{ at: 1m, config_file: ../configs/absent.yml }]
    expect_nothing_else: true
