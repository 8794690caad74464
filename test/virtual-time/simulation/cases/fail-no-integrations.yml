config_file: ../configs/teams.yml
tests:
  - name: no integrations
    alerts: [{ labels: { alertname: Watchdog } }]
    expect:
      - { at: 30s }
