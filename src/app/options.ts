// Parses the command line of the server into Options. options/flag-table.ts defines the flags.

import { randomBytes } from 'node:crypto'
import { availableParallelism, hostname } from 'node:os'
import { join } from 'node:path'
import type { GossipOptions } from '../cluster/gossip/gossip-cluster.ts'
import { type HostPort, splitHostPort } from '../formats/go/host-port.ts'
import { errorMessage } from '../model/error-message.ts'
import { Regexp } from '../model/matchers/regexp.ts'
import type { Duration } from '../model/time/instant.ts'
import { CommandLineError, readValues, type Scanned, scanCommandLine } from '../platform/command-line/command-line.ts'
import { describeFlags } from '../platform/command-line/usage.ts'
import { readTextFileSync } from '../platform/read-text-file.ts'
import { describeBuild, readBuildInfo } from '../platform/version.ts'
import { readAllowedHost } from './options/allowed-host.ts'
import { resolveExternalURL, routePrefix } from './options/external-url.ts'
import { type Features, readFeatures } from './options/features.ts'
import { type ServerFlagValues, serverFlags } from './options/flag-table.ts'
import { readKubernetesOptions } from './options/kubernetes-flags.ts'
import { type ListenAddress, readListenAddress, systemdSockets } from './options/listen-address.ts'

export type { Features } from './options/features.ts'
export type { ListenAddress } from './options/listen-address.ts'

/**
 * The settings from the command line. Durations are in milliseconds, and sizes are in bytes. A limit of 0 means no
 * limit.
 */
export interface Options {
  readonly configFile: string
  /** '' if there is none. */
  readonly overlayFile: string
  /** True if no flag names the overlay, so that its file need not exist. */
  readonly isOverlayOptional: boolean
  /** Whether to replace `${NAME}` in the configuration by environment variables. */
  readonly expandsEnvironment: boolean
  /** Undefined if Tocsin reads no AlertmanagerConfig resources. */
  readonly kubernetes: ReturnType<typeof readKubernetesOptions>
  readonly storagePath: string
  readonly storageSync: 'always' | 'interval'
  readonly retention: Duration
  readonly maintenanceInterval: Duration
  /** The internal addresses, subnets and host names to which tests of receivers may connect. */
  readonly receiverTestAllow: readonly string[]
  /** The file of the alert history. Undefined if Tocsin records no history. */
  readonly history:
    | { readonly path: string; readonly retention: Duration; readonly maxSize: number; readonly hasPayloads: boolean }
    | undefined
  readonly silences: { readonly maxSilences: number; readonly maxSilenceSizeBytes: number; readonly log: boolean }
  readonly alerts: { readonly gcInterval: Duration; readonly perAlertnameLimit: number }
  readonly dispatch: { readonly startDelay: Duration }
  readonly web: WebOptions
  /** Undefined if --cluster.listen-address is empty, which disables clustering. */
  readonly cluster: ClusterOptions | undefined
  /** Undefined if the instances of the cluster reach each other without an engine. */
  readonly engine: EngineOptions | undefined
  readonly features: Features
  readonly log: { readonly level: 'debug' | 'info' | 'warn' | 'error'; readonly format: 'logfmt' | 'json' }
  /** Warnings about the flags, which the server logs at the start. */
  readonly warnings: readonly string[]
}

export interface WebOptions {
  /** The addresses to listen on. There is at least one. */
  readonly listenAddresses: readonly ListenAddress[]
  /** The path of the web configuration file, or '' if there is none. */
  readonly configFile: string
  /** The external URL without a trailing slash. By default, it consists of http://, the host name and the port. */
  readonly externalURL: string
  /**
   * False if `externalURL` is the default. If the server listens on port 0, the default has to be resolved again with
   * the actual port.
   */
  readonly externalURLGiven: boolean
  /** The path with which the paths of all endpoints begin, such as '/alertmanager', or '/' if there is no prefix. */
  readonly routePrefix: string
  /** The maximum number of concurrent GET requests. It is at least 1. */
  readonly getConcurrency: number
  /** The timeout of HTTP requests. 0 means no timeout. */
  readonly timeout: Duration
  /**
   * Web pages of other origins may use the API if this regular expression matches their whole origin. Undefined if no
   * other origin may use the API.
   */
  readonly corsOrigin: string | undefined
  readonly maxBodySize: number
  /** The path of the file with the views of the web page, or '' if there is none. */
  readonly viewsFile: string
}

export interface ClusterOptions extends GossipOptions {
  /** The path of the file from --cluster.tls-config, or '' for a cluster without TLS. */
  readonly tlsConfigFile: string
  /** False if the command line has no --cluster.* flag. The web port then decides where the cluster listens. */
  readonly isRequested: boolean
}

export interface EngineOptions {
  /** The URL from --cluster.engine, or '' if it is in the file. */
  readonly url: string
  /** The path of the file from --cluster.engine-config, or ''. */
  readonly configFile: string
  /** The name of this instance. */
  readonly name: string
  /** Identifies this process. */
  readonly processId: string
  readonly label: string
  readonly peerTimeout: Duration
}

/** The parts of the system that can influence the options. Tests pass their own values. */
export interface Environment {
  readonly hostname: () => string
  readonly parallelism: number
  readonly variables: Readonly<Record<string, string | undefined>>
  readonly pid: number
  readonly randomBytes: (count: number) => Uint8Array
  readonly readFile: (path: string) => string
}

/**
 * The options, or a message to print before the process exits. If the exit code is 0 (--help, --version), the message
 * is for stdout, otherwise for stderr.
 */
export type ParsedOptions =
  | { readonly ok: true; readonly options: Options }
  | { readonly ok: false; readonly message: string; readonly exitCode: number }

/** The environment of this process. */
export function systemEnvironment(): Environment {
  return {
    hostname,
    parallelism: availableParallelism(),
    variables: process.env,
    pid: process.pid,
    // Not those of node:crypto, which takes a tenth of the time that a command needs to start.
    randomBytes,
    readFile: readTextFileSync,
  }
}

/** Parses a command line. `argv` does not include the name of the program. Does not check whether files exist. */
export function parseOptions(argv: readonly string[], environment: Environment = systemEnvironment()): ParsedOptions {
  const scanned = scanCommandLine(argv, { flags: serverFlags, readFile: environment.readFile })
  // --version takes precedence over errors, but --help does not. This is how kingpin behaves.
  if (scanned.given.has('version')) return { ok: false, message: describeBuild(readBuildInfo()), exitCode: 0 }
  try {
    if (scanned.problem !== undefined) throw scanned.problem
    if (scanned.given.has('help')) return { ok: false, message: serverUsage(), exitCode: 0 }
    return { ok: true, options: readOptions(scanned, environment) }
  } catch (error) {
    if (!(error instanceof CommandLineError)) throw error
    return { ok: false, message: `tocsin: error: ${error.message}, try --help`, exitCode: 1 }
  }
}

/** Returns the text that `tocsin serve --help` prints. */
function serverUsage(): string {
  return `usage: tocsin [serve] [<flags>]\n\nGroups, silences and inhibits alerts, and notifies receivers.\nFor other commands, see: tocsin help.\n\nFlags:\n${describeFlags(serverFlags)}`
}

function readOptions(scanned: Scanned, environment: Environment): Options {
  const flags = readValues(scanned, serverFlags)
  const features = withFlagName('enable-feature', () => readFeatures(flags['enable-feature']))
  if (features.names.has('auto-gomemlimit') || flags['auto-gomemlimit']) checkRatio(flags['auto-gomemlimit.ratio'])
  for (const name of ['config.file', 'storage.path'] as const) {
    if (flags[name] === '') throw new CommandLineError(`--${name} must not be empty`)
  }
  const peerName = flags['cluster.peer-name'] || randomPeerName(environment)
  const { warnings, ...web } = readWebOptions(flags, environment)
  return {
    configFile: flags['config.file'],
    overlayFile: flags['config.overlay'] || overlayUnderOperator(flags['config.file']),
    isOverlayOptional: flags['config.overlay'] === '',
    expandsEnvironment: flags['config.expand-env'],
    kubernetes: readKubernetesOptions(flags),
    storagePath: flags['storage.path'],
    storageSync: flags['storage.sync'],
    retention: flags['data.retention'],
    maintenanceInterval: flags['data.maintenance-interval'],
    receiverTestAllow: withFlagName('receiver-test.allow', () => flags['receiver-test.allow'].map(readAllowedHost)),
    history: readHistoryOptions(flags),
    silences: {
      maxSilences: Math.max(flags['silences.max-silences'], 0),
      maxSilenceSizeBytes: Math.max(flags['silences.max-silence-size-bytes'], 0),
      log: flags['log.silences'],
    },
    alerts: {
      gcInterval: flags['alerts.gc-interval'],
      perAlertnameLimit: Math.max(flags['alerts.per-alertname-limit'], 0),
    },
    dispatch: { startDelay: Math.max(flags['dispatch.start-delay'], 0) },
    web,
    cluster: readClusterOptions(flags, { peerName, scanned }),
    engine: readEngineOptions(flags, { name: peerName, processId: randomPeerName(environment) }),
    features,
    log: { level: flags['log.level'], format: flags['log.format'] },
    warnings: [...features.warnings, ...warnings, ...warnAboutFlagsWithoutEffect(scanned)],
  }
}

/**
 * Returns the place of the key `tocsin.yaml` of the configuration's Secret if the Prometheus Operator has started the
 * server, and otherwise ''. The paths are those of its pkg/alertmanager/statefulset.go. A flag would be lost easily,
 * because Helm replaces the list `additionalArgs` as a whole.
 */
function overlayUnderOperator(configFile: string): string {
  return configFile.endsWith('/config_out/alertmanager.env.yaml') ? join(configFile, '../../config/tocsin.yaml') : ''
}

function readHistoryOptions(flags: ServerFlagValues): Options['history'] {
  const retention = flags['history.retention']
  if (retention <= 0 || flags['history.max-size'] <= 0) return undefined
  return {
    path: join(flags['storage.path'], 'history.db'),
    retention,
    maxSize: flags['history.max-size'],
    hasPayloads: flags['history.payloads'] === 'true',
  }
}

function readWebOptions(flags: ServerFlagValues, environment: Environment): WebOptions & Pick<Options, 'warnings'> {
  const listenAddresses = flags['web.systemd-socket']
    ? systemdSockets(environment.variables, environment.pid)
    : withFlagName('web.listen-address', () => flags['web.listen-address'].map(readListenAddress))
  const first = listenAddresses[0]
  const port = first?.kind === 'tcp' ? first.port : undefined
  const external = flags['web.external-url']
  const { url: externalURL, warnings } = withFlagName('web.external-url', () =>
    resolveExternalURL({ external, port, hostname: environment.hostname }),
  )
  const getConcurrency = flags['web.get-concurrency']
  return {
    listenAddresses,
    configFile: flags['web.config.file'],
    externalURL,
    externalURLGiven: external !== '',
    routePrefix: routePrefix(flags['web.route-prefix'], externalURL),
    // Alertmanager has the same default (api/api.go, New).
    getConcurrency: getConcurrency >= 1 ? getConcurrency : Math.max(environment.parallelism, 8),
    timeout: Math.max(flags['web.timeout'], 0),
    corsOrigin: withFlagName('web.cors.origin', () => readOriginPattern(flags['web.cors.origin'])),
    maxBodySize: flags['web.max-body-size'],
    viewsFile: flags['web.views-file'],
    warnings,
  }
}

/** Validates the regular expression for --web.cors.origin. Returns it as text, because the server compiles it later. */
function readOriginPattern(pattern: string): string | undefined {
  if (pattern === '') return undefined
  try {
    return new Regexp(pattern).source
  } catch (error) {
    throw new CommandLineError(errorMessage(error))
  }
}

/** Runs a check of a flag's value. If the check fails, adds the name of the flag to the error message. */
function withFlagName<T>(flag: string, check: () => T): T {
  try {
    return check()
  } catch (error) {
    if (error instanceof CommandLineError) throw new CommandLineError(`--${flag}: ${error.message}`)
    throw error
  }
}

function checkRatio(ratio: number): void {
  if (ratio > 0 && ratio <= 1) return
  throw new CommandLineError('--auto-gomemlimit.ratio must be greater than 0 and less than or equal to 1')
}

/**
 * Returns warnings about the given flags that have no effect. There is one warning for each reason and not for each
 * flag, because prometheus-operator passes many of these flags.
 */
function warnAboutFlagsWithoutEffect(scanned: Scanned): readonly string[] {
  const byReason = new Map<string, string[]>()
  for (const [name, flag] of Object.entries(serverFlags)) {
    if (!scanned.given.has(name) || flag.noEffect === undefined) continue
    byReason.getOrInsert(flag.noEffect, []).push(`--${name}`)
  }
  return [...byReason].map(([reason, names]) => `No effect: ${names.join(', ')} (${reason})`)
}

const crockford = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

function readClusterOptions(
  flags: ServerFlagValues,
  { peerName, scanned }: { readonly peerName: string; readonly scanned: Scanned },
): ClusterOptions | undefined {
  if (flags['cluster.listen-address'] === '') return undefined
  const advertised = flags['cluster.advertise-address'] ?? ''
  return {
    listenAddress: withFlagName('cluster.listen-address', () => readHostPort(flags['cluster.listen-address'])),
    advertiseAddress:
      advertised === '' ? undefined : withFlagName('cluster.advertise-address', () => readHostPort(advertised)),
    allowPublicAddress: flags['cluster.allow-insecure-public-advertise-address-discovery'],
    peerName,
    peers: flags['cluster.peer'].map((peer) => withFlagName('cluster.peer', () => readHostPort(peer))),
    label: withFlagName('cluster.label', () => readLabel(flags['cluster.label'])),
    peerTimeout: flags['cluster.peer-timeout'],
    gossipInterval: flags['cluster.gossip-interval'],
    pushPullInterval: flags['cluster.pushpull-interval'],
    tcpTimeout: flags['cluster.tcp-timeout'],
    probeTimeout: flags['cluster.probe-timeout'],
    probeInterval: flags['cluster.probe-interval'],
    settleTimeout: flags['cluster.settle-timeout'],
    reconnectInterval: flags['cluster.reconnect-interval'],
    reconnectTimeout: flags['cluster.reconnect-timeout'],
    resolveTimeout: flags['cluster.peers-resolve-timeout'],
    tlsConfigFile: flags['cluster.tls-config'],
    isRequested: [...scanned.given.keys()].some((name) => name.startsWith('cluster.')),
  }
}

function readEngineOptions(
  flags: ServerFlagValues,
  ids: Pick<EngineOptions, 'name' | 'processId'>,
): EngineOptions | undefined {
  const url = flags['cluster.engine']
  const configFile = flags['cluster.engine-config']
  if (url === '' && configFile === '') return undefined
  return { url, configFile, ...ids, label: flags['cluster.label'], peerTimeout: flags['cluster.peer-timeout'] }
}

/** Throws a CommandLineError when the label does not fit into a message, which has one byte for its length. */
function readLabel(label: string): string {
  if (Buffer.byteLength(label) > 255) throw new CommandLineError('the label is longer than 255 bytes')
  return label
}

/** Throws a CommandLineError when the text is no `host:port`. */
function readHostPort(text: string): HostPort {
  try {
    const address = splitHostPort(text)
    if (/^\d{1,5}$/.test(address.port) && Number(address.port) < 65_536) return address
    throw new Error(`"${address.port}" is not a port`)
  } catch (error) {
    throw new CommandLineError(`"${text}": ${(error as Error).message}`)
  }
}

/**
 * Returns a random name that looks like a ULID, because Alertmanager uses ULIDs as peer names. A real ULID starts with
 * a timestamp. Here all 26 characters are random, because nothing depends on the order in which the instances started.
 */
function randomPeerName(environment: Environment): string {
  return Array.from(environment.randomBytes(26), (byte) => crockford[byte & 31]).join('')
}
