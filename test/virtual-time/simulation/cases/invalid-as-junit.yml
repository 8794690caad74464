# flags: --output=junit
config_file: ../configs/teams.yml
tests:
  - name: as junit
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
