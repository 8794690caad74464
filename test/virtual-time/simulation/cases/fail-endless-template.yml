config_file: ../configs/templates.yml
tests:
  - name: endless template
    alerts: [{ labels: { alertname: Endless } }]
    until: 1m
    expect_none: [{ receiver: chat }]
