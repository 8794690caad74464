config_file: ../configs/teams.yml
tests:
  - name: refusal waits for next flush
    alerts: [{ labels: { alertname: Load, team: ops } }]
    outages: [{ integration: 'webhook[1]', for: 1m, status: 400 }]
    expect:
      - { at: 30s, integration: 'webhook[0]' }
      - { at: 5m30s, integration: webhook 2 }
    expect_nothing_else: true
