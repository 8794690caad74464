config_file: ../configs/teams.yml
tests:
  - name: vague before precise
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { receiver: pager }
      - { at: 30s }
