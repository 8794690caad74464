config_file: ../configs/teams.yml
tests:
  - name: wrong text
    alerts: [{ labels: { alertname: Disk, team: db }, annotations: { summary: 95 % full }, until: 10m }]
    expect:
      - { at: 30s, text: { summary: /100/ }, contains: [empty] }
