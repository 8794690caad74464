// Sends requests with the headers, credentials and connections that one http_config describes, and follows redirects.

import { fromByteString } from '../../../formats/byte-string.ts'
import type { HttpClientConfig } from '../../schema/http-client/http-client.ts'
import { abortError } from '../connection-step.ts'
import type { HttpRequest, HttpResponse } from '../network.ts'
import { secretsOfUrl } from '../secrets/find-secrets.ts'
import type { AgentPool } from './agent-pool.ts'
import { findCredentialMistake } from './credential-mistake.ts'
import { type DispatchOptions, dispatchRequest } from './dispatch-request.ts'
import { authorizationFor, basicAuthorization, configuredHeaders, encodeHeaders, sensitiveHeaders } from './headers.ts'
import { oauth2Names, tokenStep } from './http-settings.ts'
import { describeRedirect, maxRequests, type RedirectStep, redirectedRequest, sharesCredentials } from './redirect.ts'
import { explainRequestFailure } from './request-failure.ts'
import { parseTarget, resolveLocation, type Target } from './target.ts'

/** Provides the Authorization header of an http_config with `oauth2`. */
export interface AuthorizationSource {
  authorization(signal: AbortSignal): Promise<string>
  close(): Promise<void>
}

/** `secrets` and `onSent` are not parts of the result, so that the caller also learns of them if the request fails. */
interface SendOptions extends Pick<DispatchOptions, 'signal' | 'onSent'> {
  /** Receives all credentials that were used. */
  readonly secrets: Set<string>
}

/** One request in a chain of redirects. */
interface Hop {
  readonly request: Omit<HttpRequest, 'url'>
  readonly target: Target
  /** Whether the target may receive credentials. This is false once a redirect has led to another host. */
  readonly isTrusted: boolean
}

export class HttpClient {
  readonly #http: HttpClientConfig
  readonly #agents: AgentPool
  readonly #tokens: AuthorizationSource | undefined
  readonly #userAgent: string
  /** The last URL and its parsed form. It is cached because most integrations always use the same URL. */
  #lastTarget: { readonly url: string; readonly target: Target } | undefined
  #running = 0
  #onIdle: (() => void) | undefined

  constructor(options: {
    readonly http: HttpClientConfig
    readonly agents: AgentPool
    readonly tokens: AuthorizationSource | undefined
    readonly userAgent: string
  }) {
    this.#http = options.http
    this.#agents = options.agents
    this.#tokens = options.tokens
    this.#userAgent = options.userAgent
  }

  /** Sends a request and follows its redirects. Throws if there is no response. */
  async send(request: HttpRequest, options: SendOptions): Promise<HttpResponse> {
    const { secrets } = options
    this.#running++
    try {
      const { url, ...first } = request
      const origin = this.#parse(url)
      let hop: Hop = { request: first, target: origin, isTrusted: true }
      let step: RedirectStep | undefined
      for (let requests = 1; ; requests++) {
        const response = await this.#dispatch(hop, options)
        const { status } = response
        const next = redirectedRequest(hop.request, status)
        const location = fromByteString(response.headers.location ?? '')
        if (next !== undefined && location !== '') for (const secret of secretsOfUrl(location)) secrets.add(secret)
        if (next === undefined || location === '' || !this.#http.followRedirects) {
          step ??= next && unfollowedStep(status, hop.target, location)
          const credentialMistake = status === 401 || status === 403 ? await this.#explainDenial(hop) : undefined
          return {
            ...response,
            secrets: [...secrets],
            ...(step && { redirect: describeRedirect(step, { target: hop.target, response }) }),
            ...(credentialMistake !== undefined && { credentialMistake }),
          }
        }
        if (requests >= maxRequests) throw new Error(`stopped after ${maxRequests} redirects`)
        const target = resolveLocation(hop.target, location)
        if (next.method !== hop.request.method) step = { status, from: hop.target, to: target, isFollowed: true }
        const isTrusted = hop.isTrusted && sharesCredentials(target.hostname, origin.hostname)
        hop = { request: next, target, isTrusted }
      }
    } finally {
      this.#running--
      if (this.#running === 0) this.#onIdle?.()
    }
  }

  /** Waits for the requests under way, then closes all connections. */
  async close(): Promise<void> {
    if (this.#running > 0) {
      await new Promise<void>((resolve) => {
        this.#onIdle = resolve
      })
    }
    await this.#agents.close()
    await this.#tokens?.close()
  }

  async #explainDenial({ isTrusted, target, request }: Hop): Promise<string | undefined> {
    if (!isTrusted)
      return `a redirect led to ${target.protocol}//${target.host}, and credentials do not follow to another host: use that address in the URL`
    const usesConfig = target.user === undefined && request.headers.Authorization === undefined
    return usesConfig ? findCredentialMistake(this.#http) : undefined
  }

  #parse(url: string): Target {
    if (this.#lastTarget?.url !== url) this.#lastTarget = { url, target: parseTarget(url) }
    return this.#lastTarget.target
  }

  async #dispatch(hop: Hop, { signal, secrets, onSent }: SendOptions): Promise<HttpResponse> {
    const { target, request, isTrusted } = hop
    const authorization = await this.#authorizationFor(hop, signal)
    if (authorization !== undefined) for (const secret of secretsOfAuthorization(authorization)) secrets.add(secret)
    const configured = await configuredHeaders(this.#http, isTrusted)
    for (const secret of configured.secrets) secrets.add(secret)
    const { agent, proxy } = await this.#agents.agentFor(target)
    if (proxy?.user !== undefined) secrets.add(proxy.user.password)
    // An HTTP proxy receives unencrypted requests itself, with the whole URL in the request line. All other requests go
    // to the target, either directly or through a tunnel.
    const isProxyRequest = proxy !== undefined && proxy.kind !== 'socks5' && target.protocol === 'http:'

    const headers = ['Host', target.host, 'User-Agent', this.#userAgent]
    for (const [name, value] of Object.entries(request.headers)) {
      const isSecret = sensitiveHeaders.has(name.toLowerCase()) || request.secrets?.includes(value) === true
      if (isTrusted || !isSecret) headers.push(name, value)
    }
    // An integration's own Authorization header has precedence over http_config, as in Prometheus' common/config.
    const hasOwnAuthorization = isTrusted && request.headers.Authorization !== undefined
    if (authorization !== undefined && !hasOwnAuthorization) headers.push('Authorization', authorization)
    headers.push(...(isTrusted ? configured.headers : withoutSensitive(configured.headers)))
    if (isProxyRequest && proxy.user !== undefined) headers.push('Proxy-Authorization', basicAuthorization(proxy.user))

    return dispatchRequest(
      agent,
      {
        origin: target.origin,
        path: isProxyRequest ? `http://${target.host}${target.path}` : target.path,
        method: request.method,
        headers: encodeHeaders(headers),
        body: request.body ?? null,
      },
      { signal, onSent, maxSize: request.maxResponseSize },
    ).catch((error) => {
      throw explainRequestFailure(error, {
        target,
        proxy: isProxyRequest ? proxy : undefined,
        agents: this.#agents,
        signal,
      })
    })
  }

  /**
   * Returns the value of the Authorization header. An OAuth 2 token has precedence even over the user info of the URL,
   * as in Go's oauth2.Transport.
   */
  async #authorizationFor({ target, isTrusted }: Hop, signal: AbortSignal): Promise<string | undefined> {
    if (!isTrusted) return target.user && basicAuthorization(target.user)
    if (this.#tokens === undefined) return authorizationFor(target, this.#http)
    return this.#tokens.authorization(signal).catch((error) => {
      throw signal.aborted ? abortError(signal, tokenStep(oauth2Names(this.#agents.names))) : error
    })
  }
}

/** Returns undefined if the redirect leads nowhere. Its status is then all that is known. */
function unfollowedStep(status: number, from: Target, location: string): RedirectStep | undefined {
  try {
    return location === '' ? undefined : { status, from, to: resolveLocation(from, location), isFollowed: false }
  } catch {
    return undefined
  }
}

/**
 * Returns the credentials in the value of an Authorization header. For Basic authentication, also returns the decoded
 * password.
 */
function secretsOfAuthorization(authorization: string): readonly string[] {
  const [, type, credentials = ''] = /^(\S*) ?(.*)$/s.exec(authorization) ?? []
  if (type !== 'Basic') return [credentials]
  const user = Buffer.from(credentials, 'base64').toString()
  return [credentials, user.slice(user.indexOf(':') + 1)]
}

/** Removes sensitive headers from a flat list of names and values. */
function withoutSensitive(headers: readonly string[]): readonly string[] {
  return headers.filter((_, i) => !sensitiveHeaders.has((headers[i - (i % 2)] as string).toLowerCase()))
}
