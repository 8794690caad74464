config_file: ../configs/teams.yml
tests:
  - name: duration
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { at: 30 }
