// Notifications to vendors. record-integrations.ts records how Alertmanager sends them, and integrations.test.ts sends
// them with Tocsin. Both use the configuration that this file builds.

import { goQuote } from '../../../../src/formats/go/text/quote.ts'
import type { PostedAlert, PostedStep } from '../../../support/posted-alerts.ts'
import type { RecordedRequest, Responder } from '../../../support/servers/recording-server.ts'
import { yamlString } from '../../recorder.ts'

export interface CannedResponse {
  /** 200 unless set. */
  readonly status?: number
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
  /** Closes the connection instead of responding. */
  readonly closed?: true
}

/** One configured integration with its notifications. Each case has its own server. */
export interface IntegrationCase {
  /** Also a label of the alerts. Renaming a case changes the recorded requests, and hashes of the group key in them. */
  readonly name: string
  /**
   * The entry in the vendor's section, as YAML in flow style. Placeholders: HOST is the address of the case's server,
   * FILE/key the path of one of its files. PROXY is the address of a proxy that leads all TLS connections to that
   * server, whose certificate no client trusts (`insecure_skip_verify`).
   */
  readonly config: string
  /** Keys of `global` as YAML in block style, with the same placeholders. */
  readonly global?: string
  /** Contents of files, by key. */
  readonly files?: Readonly<Record<string, string>>
  /** The responses to the first requests; undefined for the vendor's default, which also follows after them. */
  readonly responses?: readonly (CannedResponse | undefined)[]
  readonly receiver?: string
  readonly groupBy?: readonly string[]
  readonly repeatInterval?: string
  /** One firing `plain` alert unless set. */
  readonly steps?: readonly PostedStep[]
  /** Alertmanager makes no request. */
  readonly silent?: true
  /** Tocsin repairs a field. It sends what it would send after this replacement in `config`. */
  readonly repair?: readonly [mistake: string | RegExp, replacement: string]
  /**
   * For a difference on purpose, or one between the recorded version and 0.34: the reason, and the expected requests.
   */
  readonly ours?: {
    readonly why: string
    readonly requests: (recorded: readonly WireRecord[]) => readonly WireRecord[]
    /** In place of the case's `responses`, if the requests have another order. */
    readonly responses?: IntegrationCase['responses']
  }
}

export interface VendorCases {
  /** Its name in the registry. */
  readonly vendor: string
  /** The response to a valid request; an empty 200 unless set. */
  readonly defaultResponse?: (request: RecordedRequest) => CannedResponse
  /** Removes from a record what is not compared. */
  readonly normalize?: (record: WireRecord) => WireRecord
  /** For a difference on purpose in all cases. */
  readonly ours?: {
    readonly why: string
    readonly requests: (recorded: readonly WireRecord[], one: IntegrationCase) => readonly WireRecord[]
  }
  readonly cases: readonly IntegrationCase[]
}

/** A request, without headers that depend on the HTTP client. */
export interface WireRecord {
  readonly method: string
  /** Path and query; with the host if the request came through the proxy. */
  readonly url: string
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>
  /** The body, if it is JSON. */
  readonly json?: unknown
  /** Any other body. */
  readonly text?: string
}

/** The file `<vendor>.json`. */
export interface IntegrationRecording {
  readonly server: string
  readonly cases: Readonly<Record<string, readonly WireRecord[]>>
}

export const externalURL = 'http://alerts.example.org:9093/am'

/** In the future: an alert older than group_wait would flush its group before the other alerts arrive. */
const later = { startsAt: '2098-03-01T10:00:00Z', endsAt: '2099-01-01T00:00:00Z' }
const past = { startsAt: '2024-03-01T12:34:56.12Z', endsAt: '2024-03-01T13:00:00.000000001Z' }

/** One firing alert with labels, annotations and a generator URL. */
export const plain: PostedAlert = {
  labels: { alertname: 'Plain', severity: 'critical', instance: 'db-1' },
  annotations: { summary: 'It broke', runbook: 'https://runbooks.example/plain?a=1&b=2' },
  generatorURL: 'http://prometheus.example/graph?g0.expr=up+%3D%3D+0&g0.tab=1',
  ...later,
}

/** Three alerts of one group, with some common labels and annotations. */
export const several: readonly PostedAlert[] = ['n10', 'n2', 'n1'].map((instance) => ({
  labels: { alertname: 'Several', instance, job: 'node', zone: instance === 'n1' ? 'b' : 'a' },
  annotations: { summary: 'Several', description: `on ${instance}` },
  generatorURL: `http://prometheus.example/${instance}`,
  ...later,
}))

/** With characters that need escaping in at least one vendor's format. */
export const odd: PostedAlert = {
  labels: {
    alertname: 'Odd <b>&amp;</b>',
    quoted: 'q"uo\\te\n{x}\t\u007fü😀\u2028',
    'label with space': "it's *bold* _under_ `code` [a](b) | x",
    名前: '値',
  },
  annotations: { html: "</script><!-- ' -->", control: '\b\f\r\u0001', plus: 'a+b=c&d', at: '@here <!channel> #x' },
  generatorURL: 'javascript:alert("x")',
  ...later,
}

/** The first notification about the alerts. */
export function firing(...alerts: readonly PostedAlert[]): PostedStep {
  return { posts: [alerts], reason: 'first notification' }
}

/** A notification that all alerts have resolved. */
export function resolved(...alerts: readonly PostedAlert[]): PostedStep {
  return { posts: [alerts.map((alert) => ({ ...alert, ...past }))], reason: 'all alerts resolved' }
}

/** A notification that these alerts have resolved, while others are firing. */
export function partlyResolved(...alerts: readonly PostedAlert[]): PostedStep {
  return { posts: [alerts.map((alert) => ({ ...alert, ...past }))], reason: 'some alerts resolved' }
}

/**
 * Cases for every vendor.
 * @param config a minimal entry without send_resolved.
 */
export function standardCases(config: string): readonly IntegrationCase[] {
  const resolving = config.replace(/^\{/, '{send_resolved: true, ')
  return [
    { name: 'defaults', config },
    { name: 'fires and resolves', config: resolving, steps: [firing(plain), resolved(plain)] },
    {
      name: 'several of which one resolves',
      config: resolving,
      steps: [firing(...several), partlyResolved(...several.slice(0, 1))],
    },
    { name: 'odd labels', config, groupBy: ['alertname', 'quoted', 'label with space'], steps: [firing(odd)] },
    { name: 'no group labels', config, groupBy: [], steps: [firing(...several)] },
    {
      name: 'a receiver that looks like a regular expression',
      config,
      receiver: 'a.b*c (d) ü',
      steps: [firing(plain)],
    },
  ]
}

/** One case for each response to the first request. A second request shows that the notification was retried. */
export function responseCases(
  config: string,
  responses: readonly CannedResponse[] = [
    ...[201, 204, 400, 401, 403, 404, 408, 413, 422, 429, 500, 502, 503].map((status) => ({ status, body: 'no' })),
    { status: 304 },
    { closed: true },
  ],
): readonly IntegrationCase[] {
  return responses.map((response) => ({
    name: `answer ${responseName(response)}`,
    config,
    responses: [response],
    ...(response.status === 429 ? { ours: retriedByTocsin } : {}),
  }))
}

/** A difference on purpose that replaces a text in the JSON of all requests. */
export function replacing(why: string, recorded: string | RegExp, ours: string): NonNullable<IntegrationCase['ours']> {
  return { why, requests: (requests) => JSON.parse(JSON.stringify(requests).replaceAll(recorded, ours)) }
}

/** What replaces a field whose template fails for the `plain` alert. */
export const builtInText = 'FIRING: Plain on db-1 (template failed)'

/** Alertmanager retries a 429 only for four vendors. */
const retriedByTocsin: NonNullable<IntegrationCase['ours']> = {
  why: 'a 429 is retried by every integration',
  requests: (recorded) => (recorded.length === 1 ? [...recorded, ...recorded] : recorded),
}

function responseName({ closed, status = 200, headers, body }: CannedResponse): string {
  if (closed) return 'that does not come'
  return [status, headers?.['Content-Type'], body === 'no' ? undefined : body]
    .filter((part) => part !== undefined)
    .join(' ')
}

/** The addresses of a case's server and proxy, and the paths of its files. */
export interface CaseAddresses {
  readonly host: string
  readonly proxy: string
  file(key: string): string
}

export function receiverName(one: IntegrationCase): string {
  return one.receiver ?? `to ${one.name}`
}

/** A complete configuration. If a case has a `global`, it must be the only one. */
export function configurationFor(
  vendor: string,
  cases: readonly { readonly one: IntegrationCase; readonly addresses: CaseAddresses }[],
): string {
  const routes: string[] = []
  const receivers: string[] = []
  const globals: string[] = []
  for (const { one, addresses } of cases) {
    const name = yamlString(receiverName(one))
    // Short if another step follows; otherwise long, so that no further flush repeats a failed notification.
    const interval = (one.steps?.length ?? 1) > 1 ? '1s' : '5m'
    routes.push(
      `    - {receiver: ${name}, matchers: [${yamlString(`case=${goQuote(one.name)}`)}], group_by: ${JSON.stringify(one.groupBy ?? ['alertname'])}, group_interval: ${interval}, repeat_interval: ${one.repeatInterval ?? '1h'}}`,
    )
    receivers.push(`  - {name: ${name}, ${vendor}_configs: [${fillPlaceholders(one.config, addresses)}]}`)
    for (const line of (one.global ?? '').split('\n'))
      if (line !== '') globals.push(`  ${fillPlaceholders(line, addresses)}\n`)
  }
  const global = globals.length === 0 ? '' : `global:\n${globals.join('')}`
  return `${global}route:\n  receiver: none\n  group_wait: 1s\n  routes:\n${routes.join('\n')}\nreceivers:\n  - name: none\n${receivers.join('\n')}\n`
}

function fillPlaceholders(text: string, addresses: CaseAddresses): string {
  return text
    .replaceAll('HOST', addresses.host)
    .replaceAll('PROXY', addresses.proxy)
    .replace(/FILE\/(\w+)/g, (_, key: string) => addresses.file(key))
}

/** For the case's server. */
export function createResponder(vendor: VendorCases, one: IntegrationCase): Responder {
  let count = 0
  return (request, response) => {
    const canned = one.responses?.[count++] ?? vendor.defaultResponse?.(request) ?? {}
    if (canned.closed) {
      response.destroy()
      return
    }
    response.writeHead(canned.status ?? 200, { ...canned.headers }).end(canned.body ?? '')
  }
}

/** These depend on the HTTP client. */
const ignoredHeaders: readonly string[] = [
  'host',
  'connection',
  'user-agent',
  'content-length',
  'accept-encoding',
  'transfer-encoding',
]

export function recordRequest(request: RecordedRequest, options: { readonly proxied: boolean }): WireRecord {
  const headers: Record<string, string> = {}
  for (const name of Object.keys(request.headers).sort()) {
    if (!ignoredHeaders.includes(name)) headers[name] = String(request.headers[name])
  }
  const { method, url, body } = request
  return { method, url: options.proxied ? `${request.headers.host}${url}` : url, headers, ...bodyOf(body) }
}

function bodyOf(body: string): Pick<WireRecord, 'json' | 'text'> {
  if (body === '') return {}
  try {
    return { json: JSON.parse(body) }
  } catch {
    return { text: body }
  }
}
