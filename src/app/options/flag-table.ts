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
    help: 'Path to the configuration file. If it is repeated, the last one counts.',
  }),
  'config.overlay': text({
    placeholder: 'PATH',
    help: 'A second configuration file for Tocsin-only keys, such as fallbacks and logins. Under the Prometheus Operator, defaults to `tocsin.yaml` in the configuration Secret, if present. (Tocsin only)',
  }),
  'config.expand-env': toggle({
    help: 'Replace ${NAME} and ${NAME:-default} in the values of the configuration by environment variables. Write $$ for a dollar sign. Their values are masked in all outputs. (Tocsin only)',
  }),
  'storage.path': lastText({
    default: 'data/',
    help: 'Directory for all state. If it is repeated, the last one counts.',
  }),
  'storage.sync': choice({
    default: 'interval',
    choices: ['always', 'interval'] as const,
    noun: 'sync policy',
    help: 'When alerts, group timers and the notification log are written to the disk (fsync): before requests are answered (always), or once a second (interval), which is faster and may lose the last second in a power loss. Silences are always written before. (Tocsin only)',
  }),
  'data.retention': duration({
    default: `${storeDefaults.retention / hour}h`,
    positive: true,
    help: 'How long to retain expired silences and entries of the notification log.',
  }),
  'data.maintenance-interval': duration({
    default: `${storeDefaults.maintenanceInterval / minute}m`,
    positive: true,
    help: 'Interval between removals of silences and log entries that are older than the retention. Changes are written to disk at once, whatever the interval.',
  }),
  'history.retention': duration({
    default: '30d',
    help: 'How long to keep the history of alerts and notifications. No history if zero. (Tocsin only)',
  }),
  'history.max-size': bytes({
    default: '1GiB',
    help: 'Maximum size of all files of the history. The oldest entries are deleted before it is reached, or when the disk is nearly full. No history if zero. (Tocsin only)',
  }),
  'history.payloads': choice({
    default: 'true',
    choices: ['true', 'false'] as const,
    noun: 'value',
    help: 'Whether the history has the messages that were sent to receivers, without secrets. (Tocsin only)',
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
  'log.silences': toggle({ help: 'Log when a silence is created, changed or expires.' }),
  'alerts.gc-interval': duration({
    default: `${storeDefaults.alertGcInterval / minute}m`,
    positive: true,
    help: 'Interval between removals of resolved alerts from memory.',
  }),
  'alerts.per-alertname-limit': number({
    default: '0',
    whole: true,
    help: 'Maximum number of alerts per alert name. No limit if zero or negative.',
  }),
  'dispatch.maintenance-interval': duration({
    default: '30s',
    positive: true,
    help: 'Interval between removals of empty groups.',
  }),
  'dispatch.start-delay': duration({
    default: '0s',
    help: 'Minimum time between the start and the first notification. No alert times out during it. With 0s, new alerts are notified at once, and stored alerts of Prometheus wait for their resend (see Downtime in docs/reference/operation.md); any other value replaces that wait.',
  }),
  'web.systemd-socket': toggle({
    help: 'Listen on the sockets that systemd passes (socket activation) instead of --web.listen-address.',
  }),
  'web.listen-address': texts({
    default: ':9093',
    help: 'Address to listen on: `:9093`, `[::1]:9093` or `host:9093`. Repeatable.',
  }),
  'web.config.file': text({
    default: '',
    help: 'Path to a file that enables TLS or authentication, in the format of the Prometheus exporter toolkit.',
  }),
  'web.external-url': text({
    placeholder: 'URL',
    help: 'URL under which users reach this server, for links in notifications. Its path is the prefix of all endpoints. By default, it consists of http://, the host name and the port.',
  }),
  'web.route-prefix': text({
    placeholder: 'PATH',
    help: 'Prefix of all endpoints. Defaults to the path of --web.external-url.',
  }),
  'web.get-concurrency': number({
    default: '0',
    whole: true,
    help: 'Maximum number of concurrent GET requests to the API. If zero or negative: the number of processors or 8, whichever is larger.',
  }),
  'web.timeout': duration({
    default: '0',
    bareSeconds: true,
    help: 'Timeout of HTTP requests. No timeout if zero or negative. A number without a unit is in seconds.',
  }),
  'web.cors.origin': text({
    placeholder: 'REGEXP',
    help: 'Regular expression for other origins whose pages may use the API, matched against the whole origin: `https?://(a|b)\\.example\\.org`. By default there are none. With `.*`, any web page can create silences.',
  }),
  'web.max-body-size': bytes({
    default: '32MiB',
    help: 'Maximum size of a request body: `32MiB`, `10MB` or a number of bytes. Larger requests get status 413. (Tocsin only)',
  }),
  'web.views-file': text({
    default: '',
    help: 'Path to a file with views of the Alerts page for everyone. It is loaded again when it changes. (Tocsin only)',
  }),
  'receiver-test.allow': texts({
    placeholder: 'ADDRESS',
    help: 'Internal IP address, subnet or host name to which tests of receivers may connect. Repeatable. (Tocsin only)',
  }),
  'web.ui-path': text({
    default: '',
    hidden: true,
    noEffect: 'the web page is built in',
    help: "Path to the static UI directory, in Debian's build of Alertmanager.",
  }),
  ...connectFlags,
  'auto-gomemlimit': toggle({
    noEffect: 'Tocsin does not run on Go',
    help: "Set Go's memory limit from that of the container, in Alertmanager 0.35.",
  }),
  'auto-gomemlimit.refresh-interval': duration({
    default: '0s',
    noEffect: 'Tocsin does not run on Go',
    help: "How often Go's memory limit is set again, in Alertmanager 0.35.",
  }),
  'auto-gomemlimit.ratio': number({
    default: '0.9',
    whole: false,
    noEffect: 'Tocsin does not run on Go; to limit its memory, set NODE_OPTIONS=--max-old-space-size',
    help: "Ratio of Go's memory limit to the available memory, in Alertmanager.",
  }),
  'cluster.listen-address': text({
    default: '0.0.0.0:9094',
    help: 'Address to listen on for other replicas of the cluster. Empty: no cluster. With the logins of Tocsin, the port stays closed unless a --cluster.* flag is given.',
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
    help: 'Time that each replica waits for the previous one to notify.',
  }),
  'cluster.peers-resolve-timeout': duration({
    default: '15s',
    help: 'Timeout for resolving the addresses of the replicas.',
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
    help: 'Timeout for the answer of a probed replica.',
  }),
  'cluster.probe-interval': duration({
    default: '1s',
    help: 'Interval between probes of other replicas.',
  }),
  'cluster.settle-timeout': duration({
    default: '1m0s',
    help: 'Maximum time to wait for the cluster to settle at the start.',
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
    help: 'Redis or Valkey through which the replicas reach each other: redis://HOST:PORT, rediss:, redis+sentinel: or redis+cluster:. (Tocsin only)',
  }),
  'cluster.engine-config': text({
    default: '',
    placeholder: 'FILE',
    help: 'Path to a file with the URL, the login and the certificates for the engine. (Tocsin only)',
  }),
  'cluster.allow-insecure-public-advertise-address-discovery': toggle({
    help: 'Allow a public IP address to be discovered and advertised.',
  }),
  'cluster.label': text({
    default: '',
    help: 'Label that separates clusters in the same network.',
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
