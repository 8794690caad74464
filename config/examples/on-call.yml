# Five people take turns for a week each, from Monday 09:00. What the one on call does not acknowledge goes to the next in line, and then to the lead.
global:
  message_style: readable
route:
  receiver: primary
  group_by: [alertname, cluster]
  escalate:
    - { after: 10m, receiver: secondary }
    - { after: 25m, receiver: lead }
  routes:
    # Always fires, so it must not escalate.
    - { receiver: watchdog, matchers: [alertname="Watchdog"], repeat_interval: 4m, escalate: [] }

receivers:
  - name: primary
    rota:
      location: Europe/Berlin
      rotations: # In April, F joins. In September, B leaves.
        - { from: '2027-01-04 09:00', every: 7d, receivers: [on-call-a, on-call-b, on-call-c, on-call-d, on-call-e] }
        - { from: '2027-04-19 09:00', every: 7d, receivers: [on-call-a, on-call-b, on-call-c, on-call-d, on-call-e, on-call-f] }
        - { from: '2027-09-06 09:00', every: 7d, receivers: [on-call-c, on-call-d, on-call-e, on-call-f, on-call-a] }
  - { name: secondary, rota: { next_in: primary } }

  - { name: on-call-a, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/a' }] }
  - { name: on-call-b, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/b' }] }
  - { name: on-call-c, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/c' }] }
  - { name: on-call-d, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/d' }] }
  - { name: on-call-e, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/e' }] }
  - { name: on-call-f, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/f' }] }
  - { name: lead, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/lead' }] }
  - { name: watchdog, webhook_configs: [{ url: 'https://checks.example.org/ping/prometheus' }] }
