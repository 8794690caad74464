config_file: ../configs/teams.yml
tests:
  - name: wrong time
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { at: 10s, receiver: pager }
