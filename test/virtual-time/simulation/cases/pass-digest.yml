config_file: ../configs/rate-limit.yml
tests:
  - name: the second group goes into a digest
    alerts:
      - { labels: { alertname: DiskFull } }
      - { at: 1m, labels: { alertname: HighLoad } }
    expect:
      - { at: 30s, alerts: [DiskFull] }
      - { at: 10m, alerts: [TocsinDigest, HighLoad] }
    expect_nothing_else: true
