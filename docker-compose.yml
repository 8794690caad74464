# The demo: Prometheus fires alerts, and Tocsin notifies a webhook and a mailbox. Run `docker compose up`, and open after a minute:
#
#   http://localhost:9093   Tocsin
#   http://localhost:9090   Prometheus; its rules are at /rules
#   http://localhost:8025   Mailpit, the mailbox. An email escalates after 30 s; click Acknowledge in it to stop that
#   http://localhost:5001   the last notification of the webhook; `docker compose logs -f webhook` shows all of them
#
# `docker compose --profile ha up` starts two more replicas, at ports 9095 and 9096. The three notify as one: stop any of them.
#
# With a Valkey as the engine of their cluster: `TOCSIN_ENGINE=redis://valkey:6379 docker compose --profile ha-engine up`.
#
# If a port is in use, choose another one: `TOCSIN_PORT=9193 docker compose up`; also PROMETHEUS_PORT, MAILPIT_PORT, WEBHOOK_PORT.
# The ports are open on this machine only. The configuration is in config/demo/; `npm run demo` runs it without Docker.
# To run your own configuration in a container, follow docs/guides/install.md.

x-restricted: &restricted
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  restart: unless-stopped
  depends_on: { permissions: { condition: service_completed_successfully } }

x-tocsin: &tocsin
  <<: *restricted
  image: tocsin:local
  command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    # For the links in notifications.
    - --web.external-url=http://localhost:${TOCSIN_PORT:-9093}
    - --web.views-file=/etc/alertmanager/views.yml
    # For the button Test on the Status page.
    - --receiver-test.allow=webhook
    - --receiver-test.allow=mailpit
    # The name of all replicas. It is that of this container alone without the profile `ha`.
    - --cluster.peer=tocsins:9094
    - --cluster.engine=${TOCSIN_ENGINE:-}
  networks: { default: { aliases: [tocsins] } }
  read_only: true
  mem_limit: 512m

services:
  # The containers run as other users than the owner of the clone, whose umask may hide config/demo from them. `z` does the same for SELinux.
  # Only the folder and the demo's own files become readable for everyone. A file that you add, such as a password, keeps its mode.
  permissions:
    image: node:26-bookworm-slim
    command: >-
      find /demo -regextype egrep
      -regex '/demo(/(alertmanager|prometheus|rules|kubernetes-rules|views)[.]yml|/webhook-receiver[.]mjs)?'
      ! -perm -o=r -exec chmod a+rX {} +
    volumes: ['./config/demo:/demo:z']
    cap_drop: [ALL]
    cap_add: [DAC_OVERRIDE, FOWNER]
    network_mode: none
    read_only: true

  tocsin:
    <<: *tocsin
    # Only here, because builds of one tag at the same time fail. The other two use this image.
    build: .
    ports: ['127.0.0.1:${TOCSIN_PORT:-9093}:9093']
    volumes:
      # The folder, not the file: editors replace files, and a mounted file would stay the old one.
      - ./config/demo:/etc/alertmanager:ro
      - tocsin-data:/alertmanager

  tocsin-2:
    <<: *tocsin
    pull_policy: never
    depends_on: [tocsin]
    profiles: [ha, ha-engine]
    ports: ['127.0.0.1:${TOCSIN_2_PORT:-9095}:9093']
    volumes: ['./config/demo:/etc/alertmanager:ro', 'tocsin-2-data:/alertmanager']

  tocsin-3:
    <<: *tocsin
    pull_policy: never
    depends_on: [tocsin]
    profiles: [ha, ha-engine]
    ports: ['127.0.0.1:${TOCSIN_3_PORT:-9096}:9093']
    volumes: ['./config/demo:/etc/alertmanager:ro', 'tocsin-3-data:/alertmanager']

  valkey:
    <<: *restricted
    profiles: [ha-engine]
    image: valkey/valkey:9
    # An engine needs no persistence.
    command: [--save, '', --appendonly, 'no']
    user: '999:999'
    read_only: true

  prometheus:
    <<: *restricted
    image: prom/prometheus:v3.16.0
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      # For the link Source of each alert.
      - --web.external-url=http://localhost:${PROMETHEUS_PORT:-9090}
      # Prometheus sends its first alerts before it has discovered Tocsin. By default, it would resend them only after a minute.
      - --rules.alert.resend-delay=10s
    ports: ['127.0.0.1:${PROMETHEUS_PORT:-9090}:9090']
    volumes: ['./config/demo:/etc/prometheus:ro']

  mailpit:
    <<: *restricted
    image: axllent/mailpit:v1.31
    ports: ['127.0.0.1:${MAILPIT_PORT:-8025}:8025']

  webhook:
    <<: *restricted
    image: node:26-bookworm-slim
    command: [node, /demo/webhook-receiver.mjs]
    environment: { HOST: 0.0.0.0 }
    ports: ['127.0.0.1:${WEBHOOK_PORT:-5001}:5001']
    volumes: ['./config/demo:/demo:ro']
    user: '1000:1000'
    read_only: true

volumes:
  tocsin-data:
  tocsin-2-data:
  tocsin-3-data:
