config_file: ../configs/teams.yml
tests:
  - name: decoded mail
    alerts: [{ labels: { alertname: Überlast }, annotations: { summary: größer als 9 } }]
    expect:
      - { text: { subject: '/FIRING:1. Überlast/', to: ops@example.org, html: /größer/ }, contains: [größer als 9] }
