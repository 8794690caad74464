config_file: ../configs/teams.yml
tests:
  - name: alert name
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect_none: [{ alerts: [Dsik] }]
