# The demo: the platform and shop teams have a webhook, and the database team has a mailbox. Informational alerts cause no notifications.
# The format is Alertmanager's, apart from `message_style`, `escalate`, `rota` and `acknowledge_links`.
# After an edit, run `docker compose kill -s HUP tocsin`, or start `npm run demo` again.

global:
  message_style: readable
  # Mailpit accepts every email, without authentication or TLS. For a real mail server, remove smtp_require_tls.
  smtp_smarthost: mailpit:1025
  smtp_from: tocsin@example.org
  smtp_require_tls: false

# Each alert starts at the root, and goes to the deepest route that matches it.
route:
  receiver: webhook
  # Alerts with equal values of these labels form a group, and are notified together.
  group_by: [alertname, cluster]
  # Short times for the demo. By default, group_wait is 30s, and group_interval 5m.
  group_wait: 10s
  routes:
    # A receiver without integrations: these alerts appear on the web page, and cause no notifications.
    - matchers: [severity="info"]
      receiver: blackhole
    # Critical alerts of the databases go to whoever is on call.
    - matchers: [team="db", severity="critical"]
      receiver: on-call
      escalate:
        - { after: 10m, receiver: team-lead }
    - matchers: [team="db"]
      receiver: database-mail
      group_interval: 20s
      # Unless someone follows the link in an email and acknowledges, two more emails follow.
      escalate:
        - { after: 30s, receiver: second-line }
        - { after: 10m, receiver: team-lead }
    # `continue` also tries the next routes, so this alert reaches two receivers.
    - matchers: [alertname="LoginSlow"]
      receiver: database-mail
      group_interval: 20s
      continue: true
    - matchers: [team=~"shop|platform"]
      receiver: webhook
      group_interval: 20s

# A node that is down inhibits its own warnings.
inhibit_rules:
  - source_matchers: [alertname="NodeDown"]
    target_matchers: [severity="warning"]
    equal: [cluster, instance]

receivers:
  - name: webhook
    webhook_configs:
      - url: http://webhook:5001/
  - name: database-mail
    acknowledge_links: true
    email_configs:
      - to: database-team@example.org
        send_resolved: true
  - name: on-call
    rota:
      rotations:
        - { from: '2026-01-05 09:00', every: 7d, receivers: [on-call-a, on-call-b] }
  - { name: on-call-a, acknowledge_links: true, email_configs: [{ to: on-call-a@example.org, send_resolved: true }] }
  - { name: on-call-b, acknowledge_links: true, email_configs: [{ to: on-call-b@example.org, send_resolved: true }] }
  - name: second-line
    acknowledge_links: true
    email_configs:
      - to: second-line@example.org
        send_resolved: true
  - name: team-lead
    acknowledge_links: true
    email_configs:
      - to: team-lead@example.org
  - name: blackhole
