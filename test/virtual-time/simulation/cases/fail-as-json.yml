# flags: --output=json
config_file: ../configs/teams.yml
tests:
  - name: as json
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    until: 1m
    expect:
      - { at: 10s, receiver: pager }
