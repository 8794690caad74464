config_file: ../configs/teams.yml
tests:
  - name: repeat
    alerts: [{ labels: { alertname: Load } }]
    until: 5h
    expect:
      - { at: 30s }
      - { at: 4h5m30s }
    expect_nothing_else: true
