// A network that remembers the last response, so that a test can show it without secrets.

import { readOptionFile } from '../../integrations/read-option-file.ts'
import { PayloadRedactor } from '../../integrations/secrets/payload-redactor.ts'
import type {
  HttpFailure,
  HttpRequest,
  HttpRequestOptions,
  HttpResponse,
  Network,
} from '../../platform/network/network.ts'
import { partsOf, secretsOfUrl } from '../../platform/network/secrets/find-secrets.ts'

/** Passes the requests of one integration on to another network. */
export class ResponseRecorder implements Network {
  readonly accessToken: Network['accessToken']
  readonly #network: Network
  readonly #redactor: PayloadRedactor
  /** The secrets that are not in the configuration. */
  readonly #secrets: string[] = []
  #last: HttpResponse | undefined

  /** @param config contains the secrets, at any depth */
  constructor(network: Network, config: object) {
    this.#network = network
    this.accessToken = network.accessToken?.bind(network)
    this.#redactor = new PayloadRedactor(config)
  }

  /** Reads a file of the integration, and treats its content as a secret. */
  readonly readFile: typeof readOptionFile = async (...file) => {
    const content = await readOptionFile(...file)
    this.#secrets.push(...partsOf(content))
    return content
  }

  async request(request: HttpRequest, options: HttpRequestOptions): Promise<HttpResponse | HttpFailure> {
    const response = await this.#network.request(request, options)
    this.#last = response.status === undefined ? undefined : response
    this.#secrets.push(...secretsOfUrl(request.url), ...(request.secrets ?? []), ...(this.#last?.secrets ?? []))
    return response
  }

  async release(owner: object): Promise<void> {
    await this.#network.release?.(owner)
  }

  /** Returns the response that has decided an attempt, and forgets it. */
  take(isSent: boolean): Pick<HttpResponse, 'status' | 'body'> | undefined {
    const last = this.#last
    this.#last = undefined
    // If the attempt failed after a successful response, that response may be the one with an access token.
    if (last === undefined || (!isSent && last.status < 300)) return undefined
    return { status: last.status, body: this.#redactor.redact(last.body, this.#secrets) }
  }
}
