config_file: ../configs/teams.yml
tests:
  - name: receiver
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect_none: [{ receiver: pagr }]
