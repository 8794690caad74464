config_file: ../configs/teams.yml
tests:
  - name: time ranges
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { after: 10m, before: 11m }
    expect_none: [{ after: 1m, before: 10m }]
