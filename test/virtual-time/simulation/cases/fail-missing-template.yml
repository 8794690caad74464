config_file: ../configs/templates.yml
tests:
  - name: missing template
    alerts: [{ labels: { alertname: Missing } }]
    expect_none: [{ receiver: chat }]
