config_file: ../configs/teams.yml
tests:
  - name: silenced
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    silences: [{ matchers: [team="db"], for: 1h }]
    expect:
      - { at: 30s }
