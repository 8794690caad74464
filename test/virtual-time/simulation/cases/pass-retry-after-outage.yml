config_file: ../configs/teams.yml
tests:
  - name: retry after outage
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    outages: [{ receiver: pager, for: 2m }]
    expect:
      - { after: 2m, before: 3m, status: firing }
    expect_none: [{ before: 2m }]
