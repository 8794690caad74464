config_file: ../configs/teams.yml
tests:
  - name: all properties
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { at: 30s, receiver: pager, integration: pagerduty, status: firing, alerts: [Disk], text: { summary: /95/ } }
      - { at: 10m30s, status: resolved }
    expect_none: [{ receiver: email }]
    expect_nothing_else: true
