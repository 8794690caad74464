config_file: ../configs/escalation.yml
tests:
  - alerts: [{ labels: { alertname: Disk } }]
    acknowledgements: [{ at: 5m }]
    expect: [{ at: 15m30s, escalated_from: on-call }]
