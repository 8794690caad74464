// The ways in which Tocsin can be broken. The Status tab, the log, the metric `tocsin_problem`, the shipped alerting
// rules and their table in the manual all follow from this list, and test/system/drill.test.ts causes each condition.

import { type Duration, minute } from './time/instant.ts'

/** What is wrong, what to do, and how Prometheus finds out. */
export interface Condition {
  readonly severity: 'critical' | 'warning'
  readonly summary: string
  readonly advice: string
  /** How long the rule waits before it fires. */
  readonly for?: string
  /**
   * The rule's expression, if it is not just `tocsin_problem`. It must stop being true soon after the problem has
   * ended. It names no job, and judges no target by its job, because a job may also scrape other programs.
   */
  readonly expr?: string
}

/** Keeps the series of an expression that come from a Tocsin. An Alertmanager has metrics of the same names. */
const ofTocsin = (expr: string): string => `${expr} and on (job, instance) tocsin_build_info`

const slowest = (window: string): string =>
  `histogram_quantile(0.9, sum by (job, instance, integration, le) (rate(alertmanager_notification_latency_seconds_bucket[${window}])))`

const discovered = 'prometheus_notifications_alertmanagers_discovered'

/** For how long a bug counts as a problem. One that occurs at every flush stays so with a usual `group_interval`. */
export const bugWindow: Duration = 15 * minute

/** For how long a failed notification keeps its receiver's rule active, unless the receiver works again. */
export const failureWindow: Duration = 10 * minute

/** What a server knows of itself, by the names of the rules. */
export const conditions = {
  TocsinAlertsRefused: {
    severity: 'critical',
    summary: 'Posted alerts keep being refused, so no one is notified of them',
    advice: "Correct the client's address, scheme or credentials, or the web configuration.",
    for: '5m',
  },
  TocsinAlertFlood: {
    severity: 'critical',
    summary: 'Memory is full, so new alerts of a flood are refused, and no one is notified of them',
    advice: 'Fix the alerting rule that the Status tab names, or give Tocsin more memory.',
  },
  TocsinNearCapacity: {
    severity: 'warning',
    summary: 'Over 80 % of the memory for alerts is in use. New alerts may soon be refused',
    advice: 'Fix the alerting rule that the Status tab names, or give Tocsin more memory.',
  },
  TocsinAlertsArriveEnded: {
    severity: 'critical',
    summary: 'Firing alerts arrive after their end, so no one is notified of them',
    advice: 'Check the clocks on this machine and on those sending alerts.',
    for: '5m',
  },
  TocsinConfigurationRefused: {
    severity: 'critical',
    summary: 'The new configuration was refused, and the previous one stays in force',
    advice: 'Fix the errors `tocsin check-config` lists, then reload.',
    for: '5m',
    expr: ofTocsin('alertmanager_config_last_reload_successful == 0'),
  },
  TocsinWebConfigurationRefused: {
    severity: 'critical',
    summary: 'The web configuration is invalid. The last valid one stays in force, but the next start would fail',
    advice: 'Fix the errors `tocsin check-config` lists for that file.',
    for: '5m',
  },
  TocsinViewsRefused: {
    severity: 'warning',
    summary: 'The views file is invalid. The last valid views stay in use, but a start would have none',
    advice: 'Fix the errors `tocsin check-config` lists for that file.',
    for: '5m',
  },
  TocsinConfigurationPartRefused: {
    severity: 'warning',
    summary: 'A part of the configuration was refused',
    advice: 'Fix the part. The Status tab shows whether an earlier version is in use.',
    for: '5m',
    expr: 'tocsin_config_part_refused == 1',
  },
  TocsinKubernetesRequestsFailing: {
    severity: 'warning',
    summary: 'Requests to Kubernetes fail, so changes of AlertmanagerConfig resources are missed',
    advice: "Check the API server and the service account's permissions.",
    for: '15m',
    expr: 'tocsin_kubernetes_up == 0',
  },
  TocsinNotificationsFailing: {
    severity: 'critical',
    summary: 'Notifications fail',
    advice: "Fix the receiver's error, shown on the Status tab.",
    for: '5m',
    expr: 'tocsin_receiver_failing == 1',
  },
  // The failure behind a dead letter pages as TocsinNotificationsFailing.
  TocsinDeadLetters: {
    severity: 'warning',
    summary: 'Notifications were not delivered, and are kept as dead letters',
    advice: '`tocsin dead-letter` lists them. Fix the cause, then resend or discard them.',
    for: '5m',
    expr: 'tocsin_receiver_dead_letters > 0',
  },
  TocsinFallbackActive: {
    severity: 'warning',
    summary: 'A receiver fails, and its fallback stands in',
    advice: "Fix the receiver's error, shown on the Status tab.",
    for: '5m',
    expr: 'tocsin_fallback_active == 1',
  },
  TocsinScheduleFailing: {
    severity: 'warning',
    summary: 'Schedules cannot create their silences',
    advice: '`tocsin schedule` and the calendar show why.',
    for: '15m',
    expr: 'tocsin_schedules{state="failing"} > 0',
  },
  TocsinCannotWrite: {
    severity: 'critical',
    summary: 'The state cannot be stored. New silences are refused, and a restart may repeat notifications',
    advice: 'Check the free space and permissions of `--storage.path`.',
    for: '1m',
  },
  TocsinDiskStalled: {
    severity: 'critical',
    summary: 'The disk does not respond. Notifications go on, but a restart would lose recent alerts',
    advice: 'Check the volume that holds `--storage.path`.',
    for: '1m',
    expr: 'tocsin_storage_stalled == 1',
  },
  TocsinStateQuarantined: {
    severity: 'warning',
    summary: 'Data that was damaged, or did not fit into memory, was quarantined',
    advice:
      'The Status tab says which. After damage, check for missing silences. The file is still in `--storage.path`.',
    expr: 'tocsin_storage_quarantined_total > 0',
  },
  // If the engine is the cause, TocsinEngineDown pages instead.
  TocsinClusterDegraded: {
    severity: 'critical',
    summary: 'Instances do not reach each other, so notifications may be sent more than once',
    advice:
      'Check that all replicas are running, their `--cluster.peer` flags are correct, and port 9094 is open for TCP and UDP.',
    for: '10m',
    expr: 'tocsin_problem{rule="TocsinClusterDegraded"} == 1 unless on (job, instance) tocsin_engine_up == 0',
  },
  TocsinEngineDown: {
    severity: 'critical',
    summary: 'The engine of the cluster cannot be used. Without peers, notifications may be sent more than once',
    advice: 'Check Redis or Valkey, and `--cluster.engine`.',
    for: '5m',
    expr: 'tocsin_engine_up == 0',
  },
  TocsinConfigurationsDiffer: {
    severity: 'critical',
    summary: 'The replicas have different configurations, so one alert may open two incidents',
    advice: 'Give all replicas the same file, and reload each one.',
    for: '10m',
  },
  TocsinClockWrong: {
    severity: 'warning',
    summary: 'The clock of this machine differs from those of the other replicas',
    advice: "Check this machine's clock.",
    for: '15m',
  },
  TocsinInternalErrors: {
    severity: 'warning',
    summary: `Tocsin has hit a bug in the last ${bugWindow / minute} minutes, and may have missed notifications`,
    advice: 'Check that notifications arrive. Search the log for "Please report this bug", and report it.',
    // `increase` outlasts a restart, but misses a bug before the first scrape.
    expr: `increase(tocsin_assertions_failed_total[${bugWindow / minute}m]) > 0 or (tocsin_assertions_failed_total and on (job, instance) tocsin_problem{rule="TocsinInternalErrors"} == 1)`,
  },
} as const satisfies Readonly<Record<string, Condition>>

export type ConditionName = keyof typeof conditions

/** The conditions that hold, each with its details. */
export type Problems = Partial<Record<ConditionName, string | undefined>>

/** What only Prometheus can see, because it needs a view from outside or over time. */
export const outsideConditions = {
  TocsinDown: {
    severity: 'critical',
    summary: 'Tocsin cannot be scraped, and may not be sending notifications',
    advice: "Check that Tocsin is running, and verify the scrape job's address and credentials.",
    for: '5m',
    expr: '(up == 0 and on (job, instance) last_over_time(tocsin_build_info[1d])) or on () absent(tocsin_build_info)',
  },
  TocsinRestartsOften: {
    severity: 'warning',
    summary: 'Tocsin has restarted more than three times in an hour',
    advice: 'Check the end of its log, and its memory limit.',
    expr: ofTocsin('changes(process_start_time_seconds[1h]) > 3 and time() - process_start_time_seconds < 1200'),
  },
  TocsinNotificationsSlow: {
    severity: 'warning',
    summary: 'One in ten notifications takes more than ten seconds',
    advice: "Check the integration's service and the network path to it.",
    for: '15m',
    expr: ofTocsin(`(${slowest('10m')} > 10 unless ${slowest('2m')} <= 10)`),
  },
  TocsinNoticesDropped: {
    severity: 'warning',
    summary: 'Notices, such as digests or reminders, were dropped',
    advice: 'The log shows their receivers and the reasons.',
    // The series begins with the first dropped notice, which `increase` does not see.
    expr: 'increase(tocsin_notices_total{result="dropped"}[10m]) > 0 or (tocsin_notices_total{result="dropped"} unless last_over_time(tocsin_notices_total{result="dropped"}[1h] offset 10m))',
  },
  TocsinInvalidAlerts: {
    severity: 'warning',
    summary: 'Invalid alerts arrive',
    advice: 'The log says what is wrong with them.',
    for: '10m',
    expr: ofTocsin('increase(alertmanager_alerts_invalid_total[3m]) > 0'),
  },
  PrometheusCannotReachTocsin: {
    severity: 'critical',
    summary: 'Prometheus cannot send its alerts',
    advice: "Check Prometheus' log and its `alerting` section.",
    for: '10m',
    expr: `rate(prometheus_notifications_errors_total[3m]) > 0 or (${discovered} < 1 and max_over_time(${discovered}[1d]) > 0)`,
  },
} as const satisfies Readonly<Record<string, Condition>>
