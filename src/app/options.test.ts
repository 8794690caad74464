import { expect, test } from 'vitest'
import { type Environment, type Options, parseOptions } from './options.ts'

const environment: Environment = {
  hostname: () => 'box',
  parallelism: 2,
  variables: {},
  pid: 7,
  randomBytes: (count) => new Uint8Array(count).map((_, i) => i * 37),
  readFile: () => '# from a file\n--web.timeout=7s\n\n--log.silences\n',
}

function options(argv: readonly string[], changes: Partial<Environment> = {}): Options {
  const parsed = parseOptions(argv, { ...environment, ...changes })
  if (!parsed.ok) throw new Error(parsed.message)
  return parsed.options
}

test.each(['--history.retention=0', '--history.max-size=0'])('%s turns the history off', (flag) => {
  expect(options([flag]).history).toBeUndefined()
})

test('the history keeps a whole month until a week after its end', () => {
  expect(options([]).history?.retention).toBeGreaterThanOrEqual((31 + 7) * 86_400_000)
})

test('the memory flags of Alertmanager 0.35 are accepted, with a warning', () => {
  const { warnings } = options(['--auto-gomemlimit', '--auto-gomemlimit.refresh-interval=1m'])
  expect(warnings.join()).toContain('auto-gomemlimit')
})

test('the flags of the Connect API of Alertmanager 0.35 are accepted, with one warning', () => {
  const flags = [
    ...['unary-concurrency', 'stream-concurrency', 'read-max-bytes', 'send-max-bytes', 'max-request-body-bytes'].map(
      (name) => `--api.connect.${name}=64`,
    ),
    ...['unary-timeout', 'stream-idle-timeout', 'stream-lifetime'].map((name) => `--api.connect.${name}=-1s`),
  ]
  const { warnings } = options(flags)
  expect(warnings).toEqual([expect.stringContaining('Tocsin has no Connect API')])
  expect(warnings[0]?.match(/--api\.connect\./g)).toHaveLength(8)
})

test('the last --config.file and the last --storage.path count', () => {
  expect(options(['--config.file=a', '--storage.path=b', '--storage.path', 'c', '--config.file=d'])).toMatchObject({
    configFile: 'd',
    storagePath: 'c',
    history: { path: 'c/history.db' },
  })
})

test('the defaults are those of Alertmanager', () => {
  expect(options([])).toMatchObject({
    configFile: 'alertmanager.yml',
    storagePath: 'data/',
    storageSync: 'interval',
    retention: 432_000_000,
    maintenanceInterval: 900_000,
    history: { path: 'data/history.db', retention: 3_456_000_000, maxSize: 1024 ** 3 },
    silences: { maxSilences: 0, maxSilenceSizeBytes: 0, log: false },
    alerts: { gcInterval: 1_800_000, perAlertnameLimit: 0 },
    dispatch: { startDelay: 0 },
    web: {
      listenAddresses: [{ kind: 'tcp', host: undefined, port: 9093, text: ':9093' }],
      configFile: '',
      externalURL: 'http://box:9093',
      externalURLGiven: false,
      routePrefix: '/',
      getConcurrency: 8,
      timeout: 0,
      corsOrigin: undefined,
      maxBodySize: 33_554_432,
      viewsFile: '',
    },
    cluster: { listenAddress: { host: '0.0.0.0', port: '9094' }, peers: [] },
    features: { matcherMode: 'fallback', receiverNameInMetrics: false },
    log: { level: 'info', format: 'logfmt' },
    warnings: [],
  })
})

test.each<[argv: string[], part: (options: Options) => unknown, expected: unknown]>([
  [['--silences.max-per-silence-bytes=9'], ({ silences }) => silences.maxSilenceSizeBytes, 9],
  [['--silences.max-silences=-3'], ({ silences }) => silences.maxSilences, 0],
  [['--web.timeout=30'], ({ web }) => web.timeout, 30_000],
  [['--web.timeout=-5s'], ({ web }) => web.timeout, 0],
  [['@args'], ({ web, silences }) => [web.timeout, silences.log], [7000, true]],
  [['--web.get-concurrency=1'], ({ web }) => web.getConcurrency, 1],
  [['--web.max-body-size=10MB'], ({ web }) => web.maxBodySize, 10_000_000],
  [['--web.max-body-size=2GiB'], ({ web }) => web.maxBodySize, 2_147_483_648],
  [['--web.max-body-size=512'], ({ web }) => web.maxBodySize, 512],
  [['--web.cors.origin=https?://a'], ({ web }) => web.corsOrigin, 'https?://a'],
  [['--web.external-url=https://x/am//'], ({ web }) => [web.externalURL, web.routePrefix], ['https://x/am', '/am']],
  [['--web.external-url=http://X:80'], ({ web }) => [web.externalURL, web.routePrefix], ['http://X:80', '/']],
  [['--web.external-url=http://x/a%20b/'], ({ web }) => web.routePrefix, '/a b'],
  [['--web.external-url=http://x/ä b<c>/'], ({ web }) => web.externalURL, 'http://x/%C3%A4%20b%3Cc%3E'],
  [['--web.external-url=http://x/a%2fb'], ({ web }) => web.externalURL, 'http://x/a%2fb'],
  [['--web.external-url=http://u:p@x/{a}?q=b c#d e'], ({ web }) => web.externalURL, 'http://u:p@x/%7Ba%7D?q=b c#d%20e'],
  [['--web.route-prefix=am/x/'], ({ web }) => web.routePrefix, '/am/x'],
  [['--web.external-url=http://x/am', '--web.route-prefix=/'], ({ web }) => web.routePrefix, '/'],
  [['--web.listen-address=127.0.0.1:1'], ({ web }) => web.externalURL, 'http://box:1'],
  [
    ['--web.listen-address=[::1]:1', '--web.listen-address', 'host:2'],
    ({ web }) => web.listenAddresses,
    [
      { kind: 'tcp', host: '::1', port: 1, text: '[::1]:1' },
      { kind: 'tcp', host: 'host', port: 2, text: 'host:2' },
    ],
  ],
  [['--cluster.listen-address='], ({ cluster }) => cluster, undefined],
  [['--cluster.peer-name=me'], ({ cluster }) => cluster?.peerName, 'me'],
  // The Prometheus Operator writes brackets around IPv4 addresses, too.
  [['--cluster.listen-address=[10.0.0.7]:9094'], ({ cluster }) => cluster?.listenAddress.host, '10.0.0.7'],
  [[], ({ cluster }) => cluster?.peerName, '05AFMSY38DJQW16BGNTZ49EKRX'],
  [
    ['--cluster.peer=a:1', '--cluster.peer=b:2'],
    ({ cluster }) => cluster?.peers,
    [
      { host: 'a', port: '1' },
      { host: 'b', port: '2' },
    ],
  ],
  [['--log.level=WARN', '--log.format=json'], ({ log }) => log, { level: 'warn', format: 'json' }],
  [['--enable-feature=classic-mode'], ({ features }) => features.matcherMode, 'classic-mode'],
  [
    ['--enable-feature=group-key-in-metrics,utf8-strict-mode'],
    ({ features }) => [features.groupKeyInMetrics, features.alertNamesInMetrics, features.matcherMode],
    [true, false, 'utf8-strict-mode'],
  ],
  [['--web.ui-path=/x'], ({ warnings }) => warnings, ['No effect: --web.ui-path (the web page is built in)']],
  [['--dispatch.maintenance-interval=1m'], ({ warnings }) => warnings, [expect.stringMatching(/^No effect: --disp/)]],
  [['--enable-feature=event-recorder'], ({ warnings }) => warnings.length, 1],
])('%j', (argv, part, expected) => {
  expect(part(options(argv))).toEqual(expected)
})

test('systemd sockets replace the addresses', () => {
  const variables = { LISTEN_PID: '7', LISTEN_FDS: '2' }
  const { listenAddresses, externalURL } = options(['--web.systemd-socket'], { variables }).web
  expect(listenAddresses).toEqual([
    { kind: 'descriptor', descriptor: 3, text: 'fd:3' },
    { kind: 'descriptor', descriptor: 4, text: 'fd:4' },
  ])
  expect(externalURL).toBe('http://box:')
})

test.each([
  [['--web.systemd-socket'], '--web.systemd-socket: no socket activation file descriptors found'],
  [[`--cluster.label=${'x'.repeat(256)}`], '--cluster.label: the label is longer than 255 bytes'],
  [['--config.file='], '--config.file must not be empty'],
  [['--data.retention=0s'], '--data.retention: must be more than zero'],
  [['--alerts.gc-interval=-1m'], '--alerts.gc-interval: must be more than zero'],
  [['--web.listen-address=9093'], '--web.listen-address: "9093": the port is missing; write `:9093` or `host:9093`'],
  [['--web.listen-address=::1:9093'], '--web.listen-address: "::1:9093": too many colons'],
  [['--web.listen-address=:99999'], '--web.listen-address: ":99999": "99999" is not a port'],
  [['--web.listen-address=vsock://:1'], '--web.listen-address: "vsock://:1": vsock is not supported'],
  [['--web.external-url=localhost:9093'], `--web.external-url: "localhost:9093": invalid "localhost" scheme`],
  [['--web.external-url=ftp://x'], `invalid "ftp" scheme, only 'http' and 'https' are supported`],
  [['--web.external-url=http://x:port'], '--web.external-url: "http://x:port" is not a URL'],
  [
    ['--web.external-url=http://x/%zz'],
    '"http://x/%zz" is not a URL: a % in it is not followed by two hexadecimal digits',
  ],
  [['--web.cors.origin=('], '--web.cors.origin: error parsing regexp'],
  [['--web.max-body-size=lots'], '--web.max-body-size: "lots" is not a size'],
  [['--enable-feature=clasic-mode'], "unknown option 'clasic-mode' (did you mean 'classic-mode'?)"],
  [['--web.timout=1s'], "unknown long flag '--web.timout' (did you mean '--web.timeout'?), try --help"],
  [
    ['--silences.max-silence-size-bytes=1', '--silences.max-per-silence-bytes=1'],
    "flag 'silences.max-silence-size-bytes' cannot be repeated",
  ],
])('%j is refused', (argv, message) => {
  expect(parseOptions(argv, environment)).toMatchObject({
    ok: false,
    exitCode: 1,
    message: expect.stringContaining(message),
  })
})

test('--help lists all flags that are not hidden, at most 80 columns wide', () => {
  const parsed = parseOptions(['-h'], environment)
  if (parsed.ok) throw new Error('-h did not stop')
  expect(parsed.message).toContain('--[no-]log.silences')
  expect(parsed.message).toContain('--web.listen-address=:9093 ...')
  expect(parsed.message).not.toContain('web.ui-path')
  expect(parsed.message.split('\n').filter((line) => line.length > 80)).toEqual([])
})

test.each([
  ['http://:9093', 'box', 'http://box:9093'],
  ['https://<ip>:8443/am/', 'box', 'https://box:8443/am'],
  ['http://', 'box', 'http://box'],
  ['http:///am', 'box', 'http://box/am'],
  ['http://x:99999', 'box', 'http://box:9093'],
  ['http://:1', '<none>', 'http://localhost:1'],
  ['', 'my box', 'http://localhost:9093'],
  ['', '', 'http://localhost:9093'],
])('the external URL %j on the machine %j becomes %s, with a warning', (external, name, expected) => {
  const { web, warnings } = options([`--web.external-url=${external}`], { hostname: () => name })
  expect(web.externalURL).toBe(expected)
  expect(warnings).toEqual([expect.stringContaining(`links lead to ${new URL(expected).host}.`)])
})

test.each(['', 'http://alerts_1:9093'])('the external URL %j causes no warning', (external) => {
  expect(options([`--web.external-url=${external}`]).warnings).toEqual([])
})
