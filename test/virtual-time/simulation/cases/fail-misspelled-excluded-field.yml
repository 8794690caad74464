config_file: ../configs/teams.yml
tests:
  - name: misspelled field
    alerts: [{ labels: { alertname: Slow, team: web } }]
    expect_none:
      - { text: { attachments.0.titel: /Slow/ } }
  - name: fields that are absent on purpose
    alerts: [{ labels: { alertname: Slow, team: web } }]
    expect_none:
      - { text: { password: /./ } }
      - { text: { attachments.1.title: /./ } }
