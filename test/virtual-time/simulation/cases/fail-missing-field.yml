config_file: ../configs/teams.yml
tests:
  - name: missing field
    alerts: [{ labels: { alertname: Slow, team: web }, annotations: { summary: 3 s } }]
    expect:
      - { text: { summary: 3 s } }
