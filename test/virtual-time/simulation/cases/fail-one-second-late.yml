config_file: ../configs/teams.yml
tests:
  - name: one second late
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { at: 31s }
