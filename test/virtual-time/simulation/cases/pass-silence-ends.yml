config_file: ../configs/teams.yml
tests:
  - name: silence ends
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    silences: [{ matchers: ['team=~"d."'], for: 5m }]
    expect:
      - { at: 5m30s, status: firing }
