config_file: ../configs/teams.yml
tests:
  - name: reload
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    reloads: [{ at: 2m, config_file: ../configs/single.yml }]
    expect:
      - { at: 30s, receiver: pager }
      - { at: 2m, receiver: all }
