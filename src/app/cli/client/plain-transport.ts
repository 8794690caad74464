// Sends requests over HTTP without TLS. Uses node:http, which loads several times faster than fetch.

import { Agent, request as openRequest } from 'node:http'
import { text } from 'node:stream/consumers'
import type { ApiRequest, ApiResponse, Transport } from './transport.ts'

export class PlainTransport implements Transport {
  readonly #agent = new Agent({ keepAlive: true })
  readonly #openFollower: () => Promise<Transport>
  #follower: Promise<Transport> | undefined

  /** @param openFollower opens a transport that follows redirects. Called when the server redirects a request. */
  constructor(openFollower: () => Promise<Transport>) {
    this.#openFollower = openFollower
  }

  async send(request: ApiRequest, signal: AbortSignal): Promise<ApiResponse> {
    const response = await this.#send(request, signal)
    if (response.status < 300 || response.status >= 400) return response
    this.#follower ??= this.#openFollower()
    return (await this.#follower).send(request, signal)
  }

  async #send({ method, url, headers, body }: ApiRequest, signal: AbortSignal): Promise<ApiResponse> {
    return new Promise((resolve, reject) => {
      const sent = openRequest(url, { method, headers, agent: this.#agent, signal }, (response) => {
        text(response).then((body) => resolve({ status: response.statusCode ?? 0, body }), reject)
      })
      sent.on('error', reject)
      sent.end(body)
    })
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#agent.destroy()
    await (await this.#follower)?.[Symbol.asyncDispose]()
  }
}
