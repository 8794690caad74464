// The production HTTP client against servers on loopback. Everything that a test opens is closed at its end.

import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { HttpNetwork } from '../../../src/platform/network/http-client/http-network.ts'
import type { HttpFailure, HttpRequest, HttpResponse } from '../../../src/platform/network/network.ts'
import { initialValues } from '../../../src/platform/schema/fields/object.ts'
import { type HttpClientConfig, httpClient } from '../../../src/platform/schema/http-client/http-client.ts'
import { type ScratchDirectory, scratchDirectory } from '../scratch-directory.ts'
import { type RawServer, rawServer } from '../servers/raw-server.ts'
import { type RecordingServer, recordingServer } from '../servers/recording-server.ts'

/** Sends one request with the options of an http_config. By default, it is a POST of `{"a":1}`. */
export type SendRequest = (
  url: string,
  options?: { readonly signal?: AbortSignal; readonly request?: Partial<HttpRequest> },
) => Promise<HttpResponse | HttpFailure>

/** The servers, files and clients of one test. `close` removes them all. */
export class HttpFixture {
  readonly #opened: (() => PromiseLike<unknown>)[] = []

  async serve(...args: Parameters<typeof recordingServer>): Promise<RecordingServer> {
    const server = await recordingServer(...args)
    this.#opened.push(() => server.close())
    return server
  }

  async serveRaw(...args: Parameters<typeof rawServer>): Promise<RawServer> {
    const server = await rawServer(...args)
    this.#opened.push(() => server.close())
    return server
  }

  async files(): Promise<ScratchDirectory> {
    const directory = await scratchDirectory()
    this.#opened.push(() => directory[Symbol.asyncDispose]())
    return directory
  }

  /** A client with its own connections, for one http_config. */
  connect(
    http: Partial<HttpClientConfig> = {},
    options: Partial<ConstructorParameters<typeof HttpNetwork>[0]> = {},
  ): SendRequest {
    const network = new HttpNetwork({ clock: new SystemClock(), version: '1.2.3', environment: {}, ...options })
    const holder = {}
    this.#opened.push(() => network.release(holder))
    const config = httpConfig(http)
    return (url, { signal = new AbortController().signal, request = {} } = {}) =>
      network.request(
        { method: 'POST', url, headers: { 'Content-Type': 'application/json' }, body: '{"a":1}\n', ...request },
        { owner: holder, http: config, signal },
      )
  }

  async close(): Promise<void> {
    for (const close of this.#opened.splice(0).reverse()) await close()
  }
}

/** An http_config. Options that are not given have their defaults. */
export function httpConfig(given: Partial<HttpClientConfig> = {}): HttpClientConfig {
  return { ...initialValues(httpClient.members), ...given }
}
