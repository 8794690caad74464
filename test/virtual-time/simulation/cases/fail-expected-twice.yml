config_file: ../configs/teams.yml
tests:
  - name: expected twice
    alerts: [{ labels: { alertname: Load } }]
    expect:
      - { at: 30s }
      - { at: 30s }
