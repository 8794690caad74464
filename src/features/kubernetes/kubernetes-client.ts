// Connects to the API server. The official client finds the server and provides credentials, which may rotate. The
// requests are made here, because they need deadlines on Tocsin's clock, and an end at shutdown.

import { setMaxListeners } from 'node:events'
import { existsSync } from 'node:fs'
import { type IncomingMessage, request as requestHttp } from 'node:http'
import { type RequestOptions, request as requestHttps } from 'node:https'
import { json } from 'node:stream/consumers'
import type { KubeConfig } from '@kubernetes/client-node/dist/config.js'
import { isJsonObject } from '../../formats/go/json-object.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { serverNameOption } from '../../platform/network/server-name-option.ts'
import { type KubernetesApi, KubernetesError, type WatchEvent, watchSeconds } from './kubernetes-api.ts'

const requestTimeout: Duration = 15 * second

/**
 * Throws an Error if there are no usable credentials.
 * @param kubeconfig the path of a kubeconfig file, or '' for the service account of the pod
 */
export async function openKubernetesClient(kubeconfig: string, clock: Clock): Promise<KubernetesApi> {
  if (kubeconfig === '' && !existsSync('/var/run/secrets/kubernetes.io/serviceaccount/token'))
    throw new Error(
      'there is no token of a service account: set automountServiceAccountToken, or --kubernetes.kubeconfig',
    )
  const library = await import('@kubernetes/client-node/dist/config.js')
  const config = new library.KubeConfig()
  try {
    if (kubeconfig === '') config.loadFromCluster()
    else config.loadFromFile(kubeconfig)
  } catch (error) {
    // The other lines quote the file, with its credentials.
    throw new Error(`cannot read --kubernetes.kubeconfig: ${(error as Error).message.split('\n')[0]}`)
  }
  const server = config.getCurrentCluster()?.server
  if (server === undefined) throw new Error(`${kubeconfig} selects no cluster: set current-context in it`)
  return new KubernetesClient({ config, server, clock })
}

class KubernetesClient implements KubernetesApi {
  readonly namespace: string
  readonly #config: KubeConfig
  readonly #server: string
  readonly #clock: Clock
  readonly #closed = new AbortController()

  constructor({ config, server, clock }: { config: KubeConfig; server: string; clock: Clock }) {
    this.namespace = config.getContextObject(config.getCurrentContext())?.namespace?.trim() || 'default'
    this.#config = config
    this.#server = server.replace(/\/$/, '')
    this.#clock = clock
    // Each watched namespace has an open request.
    setMaxListeners(0, this.#closed.signal)
  }

  async get<T>(path: string): Promise<T> {
    // The API server is trusted to keep to its schema.
    return (await json(await this.#request(path))) as T
  }

  async *watch(path: string): AsyncIterable<WatchEvent> {
    const response = await this.#request(path, { timeout: watchSeconds * second + requestTimeout })
    try {
      let rest = ''
      for await (const chunk of response.setEncoding('utf8')) {
        const lines = (rest + chunk).split('\n')
        rest = lines.pop() ?? ''
        for (const line of lines) yield JSON.parse(line)
      }
    } finally {
      response.destroy()
    }
  }

  async apply(path: string, object: object): Promise<void> {
    await json(await this.#request(path, { patch: JSON.stringify(object) }))
  }

  [Symbol.dispose](): void {
    this.#closed.abort()
  }

  async #request(
    path: string,
    { patch, timeout = requestTimeout }: { readonly patch?: string; readonly timeout?: Duration } = {},
  ): Promise<IncomingMessage> {
    const options: RequestOptions =
      patch === undefined ? {} : { method: 'PATCH', headers: { 'Content-Type': 'application/apply-patch+yaml' } }
    if (this.#server.startsWith('http:') && !this.#config.getCurrentCluster()?.skipTLSVerify)
      throw new Error('the server of the kubeconfig has no TLS: use https, or set insecure-skip-tls-verify')
    await this.#config.applyToHTTPSOptions(options)
    // The library creates an agent for each request, which costs a TLS handshake. The default agent reuses connections.
    if (!this.#config.getCurrentCluster()?.proxyUrl) options.agent = undefined
    const name = serverNameOption(options.servername ?? new URL(this.#server).hostname)
    const send = this.#server.startsWith('https:') ? requestHttps : requestHttp
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const request = send(this.#server + path, { ...options, ...name, signal: this.#closed.signal }, resolve)
      const deadline = this.#clock.at(this.#clock.now() + timeout, () =>
        request.destroy(new Error('the API server does not respond')),
      )
      request
        .on('error', reject)
        .on('close', () => deadline.cancel())
        .end(patch)
    })
    const { statusCode = 0, statusMessage } = response
    if (statusCode < 300) return response
    const body = await json(response).catch(() => undefined)
    const lacking = statusCode === 401 || statusCode === 403 ? lackingPlugin(this.#config) : undefined
    if (lacking !== undefined) throw new Error(lacking)
    throw new KubernetesError(statusCode, `${statusCode} ${isJsonObject(body) ? body.message : statusMessage}`)
  }
}

/** The library ignores these values of `auth-provider`, and so sends no login. Each has become a plugin. */
const execPlugins = new Map([
  ['gcp', 'gke-gcloud-auth-plugin'],
  ['azure', 'kubelogin'],
])

function lackingPlugin(config: KubeConfig): string | undefined {
  const { authProvider, token, exec, certData, certFile } = config.getCurrentUser() ?? {}
  const plugin = token || exec || certData || certFile ? undefined : execPlugins.get(authProvider?.name)
  return (
    plugin &&
    `the kubeconfig's auth-provider ${authProvider.name} is no longer supported: use the exec plugin ${plugin} instead`
  )
}
