config_file: ../configs/teams.yml
start: 2026-03-02T08:00:00+01:00
tests:
  - name: muted until morning
    alerts: [{ labels: { alertname: Slow, team: web }, annotations: { summary: 3 s } }]
    expect:
      - { at: 1h30s, receiver: chat }
    expect_nothing_else: true
