config_file: ../configs/teams.yml
tests:
  - name: contradiction
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { at: 30s, receiver: pager }
    expect_none: [{ receiver: pager }]
