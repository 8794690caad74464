config_file: ../configs/escalation.yml
tests:
  - alerts: [{ labels: { alertname: Disk } }]
    acknowledgements: [{ at: 5m, matchers: ['alertname="Disc"'] }]
    expect: [{ escalated_from: lead }]
