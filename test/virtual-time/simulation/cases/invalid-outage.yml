config_file: ../configs/teams.yml
tests:
  - name: outage
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    outages: [{ receiver: sms }]
    expect_nothing_else: true
