# The demo's Prometheus: evaluates its rules every five seconds, and sends firing alerts to Tocsin.

global:
  scrape_interval: 5s
  evaluation_interval: 5s
  # Added to all alerts. The two servers of a redundant pair need equal labels here, or each alert exists twice.
  external_labels:
    cluster: demo

# Tocsin is configured like an Alertmanager. The name has an address for each Tocsin, and every one of them receives all alerts.
alerting:
  alertmanagers:
    - dns_sd_configs:
        - { names: [tocsins], type: A, port: 9093, refresh_interval: 5s }

rule_files: [rules.yml, kubernetes-rules.yml]

scrape_configs:
  - job_name: tocsin
    dns_sd_configs:
      - { names: [tocsins], type: A, port: 9093, refresh_interval: 5s }
  - job_name: prometheus
    static_configs:
      - targets: ['localhost:9090']
  # After `docker compose stop webhook`, TargetDown fires.
  - job_name: webhook
    static_configs:
      - targets: ['webhook:5001']
