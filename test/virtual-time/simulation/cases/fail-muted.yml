config_file: ../configs/teams.yml
tests:
  - name: muted
    alerts: [{ labels: { alertname: Slow, team: web }, annotations: { summary: 3 s }, at: 12h }]
    expect:
      - { at: 12h30s, receiver: chat }
