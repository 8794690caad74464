# flags: --coverage
config_file: ../configs/teams.yml
tests:
  - name: full coverage
    alerts:
      - { labels: { alertname: SiteDown } }
      - { at: 1m, labels: { alertname: Slow, severity: warning } }
      - { at: 1m, labels: { alertname: Disk, team: db } }
      - { at: 1m, labels: { alertname: Slow, team: web } }
      - { at: 1m, labels: { alertname: Load, team: ops } }
      - { at: 1m, labels: { alertname: Watchdog } }
    until: 13h
    expect:
      - { receiver: pager }
