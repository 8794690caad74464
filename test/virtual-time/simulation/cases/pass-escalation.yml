config_file: ../configs/escalation.yml
tests:
  - alerts: [{ labels: { alertname: Disk } }]
    acknowledgements: [{ at: 20m, for: 1h }]
    expect:
      - { at: 15m30s, receiver: second-line, escalated_from: on-call, text: { title: '/^.ESCALATED from on-call after 15m/' }, contains: ['|Acknowledge>'] }
      - { at: 3h20m, receiver: lead, escalated_from: on-call }
    expect_none: [{ receiver: lead, before: 3h }]
  - alerts: [{ labels: { alertname: Disk, instance: a } }, { at: 2m, labels: { alertname: Disk, instance: b } }]
    acknowledgements: [{ at: 1m, created_by: day-shift }]
    expect:
      - { at: 5m30s, receiver: on-call, contains: ['"tocsin_acknowledged_by":"day-shift"'] }
