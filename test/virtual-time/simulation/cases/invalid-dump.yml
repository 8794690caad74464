config_file: ../configs/teams.yml
tests:
  - name: dump
    alerts: [{ file: ../configs/no-alerts.json }]
    expect_nothing_else: true
