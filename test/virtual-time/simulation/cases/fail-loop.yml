config_file: ../configs/loop.yml
tests:
  - name: loop
    alerts: [{ labels: { alertname: Load } }]
    expect_nothing_else: true
