config_file: ../configs/flood.yml
tests:
  - name: flood
    alerts: [{ labels: { alertname: Load } }]
    until: 1y
    expect:
      - { at: 30s }
