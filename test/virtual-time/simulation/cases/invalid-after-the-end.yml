config_file: ../configs/teams.yml
tests:
  - name: after the end
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    until: 5m
    expect:
      - { at: 10m30s }
