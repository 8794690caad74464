config_file: ../configs/teams.yml
tests:
  - name: dump
    alerts: [{ at: 1m, file: ../configs/alerts.json, until: 3m }]
    expect:
      - { at: 1m30s, alerts: [Disk, Disk] }
      - { at: 6m30s, status: resolved }
    expect_nothing_else: true
