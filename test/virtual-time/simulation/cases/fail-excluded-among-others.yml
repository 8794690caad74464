config_file: ../configs/single.yml
tests:
  - name: excluded among others
    alerts:
      - { labels: { alertname: SiteDown } }
      - { at: 1m, labels: { alertname: Slow, severity: warning } }
    expect_none: [{ alerts: [Slow] }]
