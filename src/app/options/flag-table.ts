// The table of all server flags. The parser, --help and the reference documentation use it. Names and defaults are
// Alertmanager's (cmd/alertmanager/main.go), except for flags whose help ends with `Tocsin only`.

import { storeDefaults } from '../../model/store-defaults.ts'
import { hour, minute } from '../../model/time/instant.ts'
import type { FlagValues } from '../../platform/command-line/command-line.ts'
import {
  bytes,
  choice,
  duration,
  lastText,
  number,
  text,
  texts,
  toggle,
} from '../../platform/command-line/flag-kinds.ts'
import { connectFlags } from './connect-flags.ts'
import { kubernetesFlags } from './kubernetes-flags.ts'

/** The values of --enable-feature. They are those of Alertmanager's featurecontrol/featurecontrol.go. */
export const featureNames = [
  'alert-names-in-metrics',
  'receiver-name-in-metrics',
  'group-key-in-metrics',
  'classic-mode',
  'utf8-strict-mode',
  'auto-gomemlimit',
  'event-recorder',
  'muted-alerts-in-nflog',
] as const

export type FeatureName = (typeof featureNames)[number]

export const serverFlags = {
  help: toggle({ short: 'h', help: 'Show this help.' }),
  'config.file': lastText({
    default: 'alertmanager.yml',
    help: 'Path to the configuration file. If given more than once, the last value is used.',
  }),
  'config.overlay': text({
    placeholder: 'PATH',
    help: 'A second configuration file for Tocsin-only keys, such as fallbacks and logins. Under the Prometheus Operator, defaults to `tocsin.yaml` in the configuration Secret, if present. (Tocsin only)',
  }),
  'config.expand-env': toggle({
    help: "Replace ${NAME} and ${NAME:-default} in configuration values with environment variables. Write $$ for a dollar sign. The variables' values are masked in all output. (Tocsin only)",
  }),
  'storage.path': lastText({
    default: 'data/',
    help: 'Directory for all state. If given more than once, the last value is used.',
  }),
  'storage.sync': choice({
    default: 'interval',
    choices: ['always', 'interval'] as const,
    noun: 'sync policy',
    help: 'When alerts, group timers and the notification log are written to disk (fsync): before responding to requests (always), or once a second (interval), which is faster but may lose the last second in a power failure. Silences are always written before responding. (Tocsin only)',
  }),
  'data.retention': duration({
    default: `${storeDefaults.retention / hour}h`,
    positive: true,
    help: 'How long to retain expired silences and notification log entries.',
  }),
  'data.maintenance-interval': duration({
    default: `${storeDefaults.maintenanceInterval / minute}m`,
    positive: true,
    help: 'How often to remove silences and log entries older than the retention period. Changes are written to disk immediately, regardless of this interval.',
  }),
  'history.retention': duration({
    default: '40d',
    help: 'How long to keep the history of alerts and notifications. Zero disables the history. (Tocsin only)',
  }),
  'history.max-size': bytes({
    default: '1GiB',
    help: 'Maximum total size of the history files. The oldest entries are deleted before this limit is reached, or when the disk is nearly full. Zero disables the history. (Tocsin only)',
  }),
  'history.payloads': choice({
    default: 'true',
    choices: ['true', 'false'] as const,
    noun: 'value',
    help: 'Whether the history stores the messages sent to receivers, without secrets. (Tocsin only)',
  }),
  'silences.max-silences': number({
    default: '0',
    whole: true,
    help: 'Maximum number of silences, including expired ones. No limit if zero or negative.',
  }),
  'silences.max-silence-size-bytes': number({
    default: '0',
    whole: true,
    aliases: ['silences.max-per-silence-bytes'],
    help: 'Maximum size of a silence in bytes. No limit if zero or negative. Also accepted as --silences.max-per-silence-bytes.',
  }),
  'log.silences': toggle({ help: 'Log when a silence is created or changed, or when it expires.' }),
  'alerts.gc-interval': duration({
    default: `${storeDefaults.alertGcInterval / minute}m`,
    positive: true,
    help: 'How often to remove resolved alerts from memory.',
  }),
  'alerts.per-alertname-limit': number({
    default: '0',
    whole: true,
    help: 'Maximum number of alerts per alert name. No limit if zero or negative.',
  }),
  'dispatch.maintenance-interval': duration({
    default: '30s',
    positive: true,
    noEffect: 'a group is removed as soon as it is empty',
  }),
  'dispatch.start-delay': duration({
    default: '0s',
    help: 'Minimum delay between startup and the first notification. No alerts time out during this delay. With 0s, new alerts trigger notifications immediately, and stored alerts from Prometheus wait until it resends them (see Downtime in docs/reference/operation.md); any other value replaces that wait.',
  }),
  'web.systemd-socket': toggle({
    help: 'Listen on sockets passed by systemd (socket activation) instead of --web.listen-address.',
  }),
  'web.listen-address': texts({
    default: ':9093',
    help: 'Address to listen on: `:9093`, `[::1]:9093` or `host:9093`. Repeatable.',
  }),
  'web.config.file': text({
    default: '',
    help: 'Path to a file that enables TLS or authentication, in the Prometheus exporter toolkit format.',
  }),
  'web.external-url': text({
    placeholder: 'URL',
    help: 'URL at which users reach this server, for links in notifications. Its path is the prefix for all endpoints. By default, built from http://, the host name and the port. An empty or unusable host is replaced by the host name, with a warning.',
  }),
  'web.route-prefix': text({
    placeholder: 'PATH',
    help: 'Prefix for all endpoints. Defaults to the path of --web.external-url.',
  }),
  'web.get-concurrency': number({
    default: '0',
    whole: true,
    help: 'Maximum number of concurrent GET requests to the API. If zero or negative, uses the number of processors or 8, whichever is larger.',
  }),
  'web.timeout': duration({
    default: '0',
    bareSeconds: true,
    help: 'Timeout for HTTP requests. No timeout if zero or negative. A number without a unit is in seconds.',
  }),
  'web.cors.origin': text({
    placeholder: 'REGEXP',
    help: 'Regular expression for other origins whose pages may use the API, matched against the whole origin: `https?://(a|b)\\.example\\.org`. None are allowed by default. With `.*`, any web page can create and expire silences.',
  }),
  'web.max-body-size': bytes({
    default: '32MiB',
    help: 'Maximum request body size: `32MiB`, `10MB` or a number of bytes. Larger requests are rejected with status 413. (Tocsin only)',
  }),
  'web.views-file': text({
    default: '',
    help: 'Path to a file of views that everyone sees on the Alerts tab. Reloaded when it changes. (Tocsin only)',
  }),
  'receiver-test.allow': texts({
    placeholder: 'ADDRESS',
    help: 'Internal IP address, subnet or host name that receiver tests may connect to. Repeatable. (Tocsin only)',
  }),
  // Only Debian's build of Alertmanager has this flag.
  'web.ui-path': text({
    default: '',
    hidden: true,
    noEffect: 'the web page is built in',
  }),
  ...connectFlags,
  'auto-gomemlimit': toggle({ noEffect: 'Tocsin does not run on Go' }),
  'auto-gomemlimit.refresh-interval': duration({ default: '0s', noEffect: 'Tocsin does not run on Go' }),
  'auto-gomemlimit.ratio': number({
    default: '0.9',
    whole: false,
    noEffect: 'Tocsin does not run on Go; to limit its memory, set NODE_OPTIONS=--max-old-space-size',
  }),
  'cluster.listen-address': text({
    default: '0.0.0.0:9094',
    help: 'Address to listen on for other replicas. An empty value disables clustering. Without any --cluster.* flag, the host is that of the web port, and the port stays closed if the web port needs a login or a certificate.',
  }),
  'cluster.advertise-address': text({
    placeholder: 'ADDRESS',
    help: 'Address to advertise to the cluster.',
  }),
  'cluster.peer-name': text({ default: '', help: 'Name of this replica in the cluster. Random by default.' }),
  'cluster.peer': texts({
    placeholder: 'ADDRESS',
    help: 'Address of another replica. Repeatable.',
  }),
  'cluster.peer-timeout': duration({
    default: '15s',
    help: 'How long each replica waits for the previous one to notify.',
  }),
  'cluster.peers-resolve-timeout': duration({
    default: '15s',
    help: 'Timeout for resolving replica addresses.',
  }),
  'cluster.gossip-interval': duration({
    default: '200ms',
    help: 'Interval between gossip messages.',
  }),
  'cluster.pushpull-interval': duration({
    default: '1m0s',
    help: 'Interval between full state syncs.',
  }),
  'cluster.tcp-timeout': duration({
    default: '10s',
    help: 'Timeout for connecting to, reading from and writing to another replica.',
  }),
  'cluster.probe-timeout': duration({
    default: '500ms',
    help: 'How long to wait for a replica to answer a probe.',
  }),
  'cluster.probe-interval': duration({
    default: '1s',
    help: 'Interval between probes of other replicas.',
  }),
  'cluster.settle-timeout': duration({
    default: '1m0s',
    help: 'Maximum time to wait for the cluster to settle at startup.',
  }),
  'cluster.reconnect-interval': duration({
    default: '10s',
    help: 'Interval between attempts to reconnect to a lost replica.',
  }),
  'cluster.reconnect-timeout': duration({
    default: '6h0m0s',
    help: 'How long to try to reconnect to a lost replica.',
  }),
  'cluster.tls-config': text({
    default: '',
    help: 'Path to a file that enables mutual TLS between replicas.',
  }),
  'cluster.engine': text({
    default: '',
    placeholder: 'URL',
    help: 'Redis or Valkey server that replicas use to communicate: redis://HOST:PORT, rediss:, redis+sentinel: or redis+cluster:. (Tocsin only)',
  }),
  'cluster.engine-config': text({
    default: '',
    placeholder: 'FILE',
    help: "Path to a file with the engine's URL, credentials and certificates. (Tocsin only)",
  }),
  'cluster.allow-insecure-public-advertise-address-discovery': toggle({
    help: 'Allow a public IP address to be discovered and advertised.',
  }),
  'cluster.label': text({
    default: '',
    help: 'Label that separates clusters on the same network.',
  }),
  'enable-feature': text({
    default: '',
    help: `Comma-separated experimental features to enable: ${featureNames.join(', ')}.`,
  }),
  ...kubernetesFlags,
  'log.level': choice({
    default: 'info',
    choices: ['debug', 'info', 'warn', 'error'] as const,
    noun: 'log level',
    help: 'Minimum severity of log messages: debug, info, warn or error.',
  }),
  'log.format': choice({
    default: 'logfmt',
    choices: ['logfmt', 'json'] as const,
    noun: 'log format',
    help: 'Format of log messages: logfmt or json.',
  }),
  version: toggle({ help: 'Show the version.' }),
}

export type ServerFlagValues = FlagValues<typeof serverFlags>
