# flags: --coverage
config_file: ../configs/teams.yml
tests:
  - name: partial coverage
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { receiver: pager }
