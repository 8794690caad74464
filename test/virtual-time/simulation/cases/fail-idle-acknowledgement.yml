config_file: ../configs/escalation.yml
tests:
  - alerts: [{ labels: { alertname: Disk } }]
    acknowledgements: [{ at: 20m }]
    expect_none: [{ receiver: lead }]
