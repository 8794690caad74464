// Implements Network with real connections. Each integration has its own HttpClient, which supports every option of
// http_config.

import type { LookupFunction } from 'node:net'
import { reportIfBug } from '../../bug-reports.ts'
import type { Clock } from '../../event-loop/clock.ts'
import { initialValues } from '../../schema/fields/object.ts'
import { type HttpClientConfig, httpClient } from '../../schema/http-client/http-client.ts'
import type { OAuth2Config, OAuth2Grant } from '../../schema/http-client/oauth2.ts'
import { compatibleWith } from '../../version.ts'
import { abortMessage } from '../abort-reason.ts'
import { ExplainedError } from '../connection-failure.ts'
import { abortError } from '../connection-step.ts'
import type {
  AccessTokenOptions,
  HttpFailure,
  HttpRequest,
  HttpRequestOptions,
  HttpResponse,
  Network,
} from '../network.ts'
import { secretsOfUrl } from '../secrets/find-secrets.ts'
import { redact, redacted } from '../secrets/redact.ts'
import { AgentPool, type CheckRoute } from './agent-pool.ts'
import { HttpClient } from './http-client.ts'
import { type HttpSettingNames, httpConfigNames, oauth2Names, tokenStep, xoauth2Names } from './http-settings.ts'
import { RefreshTokens } from './oauth2/refresh-tokens.ts'
import { TokenSource } from './oauth2/token-source.ts'
import { createProxyChooser } from './proxy/proxy.ts'
import { SystemAuthorities } from './system-authorities.ts'
import { checkTls } from './tls.ts'

export class HttpNetwork implements Network {
  readonly #clock: Clock
  readonly #userAgent: string
  readonly #lookup: LookupFunction | undefined
  readonly #checkRoute: CheckRoute | undefined
  readonly #environment: Readonly<Record<string, string | undefined>>
  readonly #authorities: SystemAuthorities
  readonly #refreshTokens: RefreshTokens
  readonly #names: HttpSettingNames
  readonly #defaults: HttpClientConfig = initialValues(httpClient.members)
  readonly #clients = new Map<object, HttpClient>()
  readonly #tokenSources = new Map<OAuth2Grant, { readonly source: TokenSource; readonly owners: Set<object> }>()

  /**
   * @param options.version Tocsin's version, for the User-Agent header.
   * @param options.lookup resolves host names. The default is Node's dns.lookup.
   * @param options.checkRoute is asked before each request, including redirects and requests for tokens.
   * @param options.environment the variables for `proxy_from_environment`, such as HTTP_PROXY. The default is
   *   process.env.
   * @param options.authorities the certificate authorities that are trusted if there is no tls_config. The default is
   *   those of the operating system.
   * @param options.refreshTokens shared by all networks that use the same grants.
   * @param options.names what errors call the settings. The default is the keys of `http_config`.
   */
  constructor(options: {
    readonly clock: Clock
    readonly version: string
    readonly lookup?: LookupFunction
    readonly checkRoute?: CheckRoute
    readonly environment?: Readonly<Record<string, string | undefined>>
    readonly authorities?: SystemAuthorities
    readonly refreshTokens?: RefreshTokens
    readonly names?: HttpSettingNames
  }) {
    this.#names = options.names ?? httpConfigNames
    this.#clock = options.clock
    this.#lookup = options.lookup
    this.#refreshTokens = options.refreshTokens ?? new RefreshTokens(options.clock)
    this.#checkRoute = options.checkRoute
    this.#environment = options.environment ?? process.env
    this.#authorities = options.authorities ?? new SystemAuthorities(this.#environment)
    // Some services expect Alertmanager's name in this header. The comment in parentheses (RFC 9110, 10.1.5) contains
    // the real name.
    this.#userAgent = `Alertmanager/${compatibleWith} (Tocsin ${options.version})`
  }

  async request(request: HttpRequest, options: HttpRequestOptions): Promise<HttpResponse | HttpFailure> {
    const secrets = new Set<string>()
    let isSent = false
    try {
      const client = this.#clientOf(options.owner, options.http ?? this.#defaults)
      return await client.send(request, { signal: options.signal, secrets, onSent: () => (isSent = true) })
    } catch (error) {
      const operation = request.method[0] + request.method.slice(1).toLowerCase()
      const isAborted = options.signal.aborted && !(error instanceof ExplainedError)
      const cause = isAborted ? abortMessage(options.signal) : reportIfBug(error, 'HTTP client')
      const text = `${operation} "${redacted}": ${redact(cause, [...secretsOfUrl(request.url), ...secrets])}`
      return isSent ? { error: text } : { error: text, isUnsent: true }
    }
  }

  async accessToken(grant: OAuth2Grant, { owner, signal, refused }: AccessTokenOptions): Promise<string> {
    const shared = this.#tokenSources.getOrInsertComputed(grant, () => ({
      source: this.#createTokenSource(grant, xoauth2Names),
      owners: new Set(),
    }))
    shared.owners.add(owner)
    const token = await shared.source.token(signal, refused).catch((error) => {
      throw signal.aborted ? abortError(signal, tokenStep(xoauth2Names)) : error
    })
    return token.text
  }

  async prepare(): Promise<void> {
    await import('./open-agent.ts')
  }

  check(http: HttpClientConfig | undefined): void {
    checkTls(http?.tlsConfig)
    checkTls(http?.oauth2?.tlsConfig)
  }

  async release(owner: object): Promise<void> {
    const client = this.#clients.get(owner)
    this.#clients.delete(owner)
    await client?.close()
    for (const [grant, { source, owners }] of this.#tokenSources) {
      if (!owners.delete(owner) || owners.size > 0) continue
      this.#tokenSources.delete(grant)
      await source.close()
    }
  }

  #clientOf(owner: object, http: HttpClientConfig): HttpClient {
    return this.#clients.getOrInsertComputed(
      owner,
      () =>
        new HttpClient({
          http,
          agents: this.#createAgentPool(http, { http2: http.enableHttp2, names: this.#names }),
          tokens: http.oauth2 && this.#createTokenSource(http.oauth2, oauth2Names(this.#names)),
          userAgent: this.#userAgent,
        }),
    )
  }

  /**
   * Creates the source of access tokens. Requests for tokens have their own connections, because `oauth2` has its own
   * tls_config and proxy.
   */
  #createTokenSource(oauth2: OAuth2Grant, names: HttpSettingNames): TokenSource {
    const client = new HttpClient({
      http: this.#defaults,
      agents: this.#createAgentPool(oauth2, { http2: false, names }),
      tokens: undefined,
      userAgent: this.#userAgent,
    })
    return new TokenSource({ oauth2, clock: this.#clock, client, refreshTokens: this.#refreshTokens })
  }

  #createAgentPool(
    options: HttpClientConfig | OAuth2Config,
    { http2, names }: { readonly http2: boolean; readonly names: HttpSettingNames },
  ): AgentPool {
    return new AgentPool({
      clock: this.#clock,
      authorities: this.#authorities,
      tls: options.tlsConfig,
      http2,
      names,
      lookup: this.#lookup,
      checkRoute: this.#checkRoute,
      chooseProxy: createProxyChooser(options, this.#environment),
      proxyConnectHeader: [...options.proxyConnectHeader].flatMap(([name, values]) =>
        values.flatMap((value) => [name, value?.reveal() ?? '']),
      ),
    })
  }
}
