config_file: ../configs/teams.yml
tests:
  - name: inhibited
    alerts:
      - { labels: { alertname: SiteDown } }
      - { at: 1m, labels: { alertname: Slow, severity: warning } }
    expect:
      - { at: 1m30s, alerts: [Slow] }
