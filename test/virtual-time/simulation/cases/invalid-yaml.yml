config_file: ../configs/teams.yml
tests:
  - name: yaml
    alerts: [{ labels: { alertname: Load }]
    expect_nothing_else: true
