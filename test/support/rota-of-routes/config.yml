# Three people take turns for a week each, from Monday 09:00. What the one on call does not acknowledge goes to a second line, and then to the lead.
global:
  message_style: readable
route:
  receiver: lead
  group_by: [alertname, cluster]
  escalate:
    - { after: 15m, receiver: second-line }
    - { after: 45m, receiver: lead }
  routes:
    # Always fires, so it must not escalate.
    - { receiver: watchdog, matchers: [alertname="Watchdog"], repeat_interval: 5m, escalate: [] }
    # A route matches even while it is not active, so all but the last need `continue`.
    - { receiver: on-call-a, active_time_intervals: [week-a], mute_time_intervals: [b-for-a], continue: true }
    - { receiver: on-call-b, active_time_intervals: [week-b, b-for-a], continue: true }
    - { receiver: on-call-c, active_time_intervals: [week-c] }

time_intervals:
  - name: week-a
    time_intervals:
      - location: Europe/Zurich
        recurrence: { rrule: 'FREQ=WEEKLY;INTERVAL=3', start: '2025-12-15T09:00', duration: 7d }
  - name: week-b
    time_intervals:
      - location: Europe/Zurich
        recurrence: { rrule: 'FREQ=WEEKLY;INTERVAL=3', start: '2025-12-22T09:00', duration: 7d }
  - name: week-c
    time_intervals:
      - location: Europe/Zurich
        recurrence: { rrule: 'FREQ=WEEKLY;INTERVAL=3', start: '2025-12-29T09:00', duration: 7d }
  # A swap: B takes one Wednesday from A.
  - name: b-for-a
    time_intervals:
      - location: Europe/Zurich
        recurrence: { rrule: 'FREQ=DAILY;COUNT=1', start: '2027-01-20T09:00', duration: 1d }

receivers:
  - { name: on-call-a, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/a' }] }
  - { name: on-call-b, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/b' }] }
  - { name: on-call-c, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/c' }] }
  - { name: second-line, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/second-line' }] }
  - { name: lead, acknowledge_links: true, webhook_configs: [{ url: 'https://pager.example.org/lead' }] }
  - { name: watchdog, webhook_configs: [{ url: 'https://checks.example.org/ping/prometheus' }] }
