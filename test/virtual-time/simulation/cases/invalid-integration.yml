config_file: ../configs/teams.yml
tests:
  - name: integration
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { receiver: pager, integration: slack }
