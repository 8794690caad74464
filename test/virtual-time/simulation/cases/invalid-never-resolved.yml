config_file: ../configs/teams.yml
tests:
  - name: never resolved
    alerts: [{ labels: { alertname: Load } }]
    expect:
      - { status: resolved }
