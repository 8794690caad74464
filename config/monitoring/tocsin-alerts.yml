# Alerting rules for Tocsin itself. They work under any name of the scrape job. Written by `npm run generate`.
#
# Tocsin cannot notify anyone while it is down, or refuses alerts. So Watchdog always fires: route it to an external service that notifies you when it
# stops coming. If routes escalate, give its route `escalate: []`.

groups:
  - name: tocsin
    rules:
      - alert: TocsinAlertsRefused
        expr: tocsin_problem{rule="TocsinAlertsRefused"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Posted alerts keep being refused, so no one is notified of them{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Correct the client's address, scheme or credentials, or the web configuration.
      - alert: TocsinAlertFlood
        expr: tocsin_problem{rule="TocsinAlertFlood"} == 1
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Memory is full, so new alerts of a flood are refused, and no one is notified of them{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Fix the alerting rule that the Status tab names, or give Tocsin more memory.
      - alert: TocsinNearCapacity
        expr: tocsin_problem{rule="TocsinNearCapacity"} == 1
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Over 80 % of the memory for alerts is in use. New alerts may soon be refused{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Fix the alerting rule that the Status tab names, or give Tocsin more memory.
      - alert: TocsinAlertsArriveEnded
        expr: tocsin_problem{rule="TocsinAlertsArriveEnded"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Firing alerts arrive after their end, so no one is notified of them{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check the clocks on this machine and on those sending alerts.
      - alert: TocsinConfigurationRefused
        expr: alertmanager_config_last_reload_successful == 0 and on (job, instance) tocsin_build_info
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}The new configuration was refused, and the previous one stays in force{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Fix the errors `tocsin check-config` lists, then reload.
      - alert: TocsinWebConfigurationRefused
        expr: tocsin_problem{rule="TocsinWebConfigurationRefused"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}The web configuration is invalid. The last valid one stays in force, but the next start would fail{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Fix the errors `tocsin check-config` lists for that file.
      - alert: TocsinViewsRefused
        expr: tocsin_problem{rule="TocsinViewsRefused"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}The views file is invalid. The last valid views stay in use, but a start would have none{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Fix the errors `tocsin check-config` lists for that file.
      - alert: TocsinConfigurationPartRefused
        expr: tocsin_config_part_refused == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}A part of the configuration was refused{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Fix the part. The Status tab shows whether an earlier version is in use.
      - alert: TocsinKubernetesRequestsFailing
        expr: tocsin_kubernetes_up == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Requests to Kubernetes fail, so changes of AlertmanagerConfig resources are missed{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check the API server and the service account's permissions.
      - alert: TocsinNotificationsFailing
        expr: tocsin_receiver_failing == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Notifications fail{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Fix the receiver's error, shown on the Status tab.
      - alert: TocsinDeadLetters
        expr: tocsin_receiver_dead_letters > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Notifications were not delivered, and are kept as dead letters{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: '`tocsin dead-letter` lists them. Fix the cause, then resend or discard them.'
      - alert: TocsinFallbackActive
        expr: tocsin_fallback_active == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}A receiver fails, and its fallback stands in{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Fix the receiver's error, shown on the Status tab.
      - alert: TocsinScheduleFailing
        expr: tocsin_schedules{state="failing"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Schedules cannot create their silences{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: '`tocsin schedule` and the calendar show why.'
      - alert: TocsinCannotWrite
        expr: tocsin_problem{rule="TocsinCannotWrite"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}The state cannot be stored. New silences are refused, and a restart may repeat notifications{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check the free space and permissions of `--storage.path`.
      - alert: TocsinDiskStalled
        expr: tocsin_storage_stalled == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}The disk does not respond. Notifications go on, but a restart would lose recent alerts{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check the volume that holds `--storage.path`.
      - alert: TocsinStateQuarantined
        expr: tocsin_storage_quarantined_total > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Data that was damaged, or did not fit into memory, was quarantined{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: The Status tab says which. After damage, check for missing silences. The file is still in `--storage.path`.
      - alert: TocsinClusterDegraded
        expr: tocsin_problem{rule="TocsinClusterDegraded"} == 1 unless on (job, instance) tocsin_engine_up == 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Instances do not reach each other, so notifications may be sent more than once{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check that all replicas are running, their `--cluster.peer` flags are correct, and port 9094 is open for TCP and UDP.
      - alert: TocsinEngineDown
        expr: tocsin_engine_up == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}The engine of the cluster cannot be used. Without peers, notifications may be sent more than once{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check Redis or Valkey, and `--cluster.engine`.
      - alert: TocsinConfigurationsDiffer
        expr: tocsin_problem{rule="TocsinConfigurationsDiffer"} == 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}The replicas have different configurations, so one alert may open two incidents{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Give all replicas the same file, and reload each one.
      - alert: TocsinClockWrong
        expr: tocsin_problem{rule="TocsinClockWrong"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}The clock of this machine differs from those of the other replicas{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check this machine's clock.
      - alert: TocsinInternalErrors
        expr: increase(tocsin_assertions_failed_total[15m]) > 0 or (tocsin_assertions_failed_total and on (job, instance) tocsin_problem{rule="TocsinInternalErrors"} == 1)
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Tocsin has hit a bug in the last 15 minutes, and may have missed notifications{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check that notifications arrive. Search the log for "Please report this bug", and report it.
      - alert: TocsinDown
        expr: (up == 0 and on (job, instance) last_over_time(tocsin_build_info[1d])) or on () absent(tocsin_build_info)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Tocsin cannot be scraped, and may not be sending notifications{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check that Tocsin is running, and verify the scrape job's address and credentials.
      - alert: TocsinRestartsOften
        expr: changes(process_start_time_seconds[1h]) > 3 and time() - process_start_time_seconds < 1200 and on (job, instance) tocsin_build_info
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Tocsin has restarted more than three times in an hour{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check the end of its log, and its memory limit.
      - alert: TocsinNotificationsSlow
        expr: (histogram_quantile(0.9, sum by (job, instance, integration, le) (rate(alertmanager_notification_latency_seconds_bucket[10m]))) > 10 unless histogram_quantile(0.9, sum by (job, instance, integration, le) (rate(alertmanager_notification_latency_seconds_bucket[2m]))) <= 10) and on (job, instance) tocsin_build_info
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}One in ten notifications takes more than ten seconds{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check the integration's service and the network path to it.
      - alert: TocsinNoticesDropped
        expr: increase(tocsin_notices_total{result="dropped"}[10m]) > 0 or (tocsin_notices_total{result="dropped"} unless last_over_time(tocsin_notices_total{result="dropped"}[1h] offset 10m))
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Notices, such as digests or reminders, were dropped{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: The log shows their receivers and the reasons.
      - alert: TocsinInvalidAlerts
        expr: increase(alertmanager_alerts_invalid_total[3m]) > 0 and on (job, instance) tocsin_build_info
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Invalid alerts arrive{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: The log says what is wrong with them.
      - alert: PrometheusCannotReachTocsin
        expr: rate(prometheus_notifications_errors_total[3m]) > 0 or (prometheus_notifications_alertmanagers_discovered < 1 and max_over_time(prometheus_notifications_alertmanagers_discovered[1d]) > 0)
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}{{ . }}: {{ end }}Prometheus cannot send its alerts{{ with or $labels.alert $labels.part $labels.receiver $labels.integration }} ({{ . }}){{ end }}'
          description: Check Prometheus' log and its `alerting` section.
      - alert: Watchdog
        expr: vector(1)
        labels:
          severity: none
        annotations:
          summary: Prometheus, Tocsin and this receiver are working
