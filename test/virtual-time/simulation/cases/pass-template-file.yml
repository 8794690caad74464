config_file: ../configs/templates.yml
tests:
  - name: template file
    alerts: [{ labels: { alertname: Load } }]
    expect:
      - { text: { attachments.0.text: 1 firing } }
