config_file: ../configs/fallback.yml
tests:
  - name: the fallback stands in
    alerts: [{ labels: { alertname: Disk }, until: 10m }]
    outages: [{ receiver: pager, for: 1h }]
    expect:
      - { at: 2m30s, receiver: sms, status: firing }
    expect_none: [{ receiver: pager, before: 10m }]
