config_file: ../configs/credentials.yml
tests:
  - name: missing credentials
    alerts: [{ labels: { alertname: Load } }]
    expect:
      - { integration: webhook }
      - { integration: telegram }
      - { integration: sns, text: { Subject: /Load/ } }
