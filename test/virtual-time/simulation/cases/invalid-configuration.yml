config_file: ../configs/invalid.yml
tests:
  - name: configuration
    alerts: [{ labels: { alertname: Load } }]
    expect_nothing_else: true
