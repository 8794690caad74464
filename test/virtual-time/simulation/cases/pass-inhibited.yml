config_file: ../configs/teams.yml
tests:
  - name: inhibited
    alerts:
      - { labels: { alertname: SiteDown } }
      - { at: 1m, labels: { alertname: Slow, severity: warning } }
    expect_none: [{ alerts: [Slow] }]
