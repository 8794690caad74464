config_file: ../configs/teams.yml
tests:
  - name: mail server down
    alerts: [{ labels: { alertname: Load } }]
    outages: [{ receiver: email }]
    expect_nothing_else: true
