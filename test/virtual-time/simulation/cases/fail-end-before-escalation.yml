config_file: ../configs/escalation.yml
tests:
  - alerts: [{ labels: { alertname: Disk } }]
    until: 10m
    expect_none: [{ receiver: second-line }]
