config_file: ../configs/teams.yml
tests:
  - name: without showing secrets
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { text: { routing_key: other } }
