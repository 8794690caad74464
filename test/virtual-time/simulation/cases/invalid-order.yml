config_file: ../configs/teams.yml
tests:
  - name: order
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { at: 10m30s, receiver: pager }
      - { at: 30s, receiver: pager }
