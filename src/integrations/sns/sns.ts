// The AWS SNS integration: publishes a message to a topic, a phone number or a mobile platform. Follows Alertmanager's
// notify/sns/sns.go.

import type { HttpRequest, HttpResponse } from '../../platform/network/network.ts'
import type { HttpClientConfig } from '../../platform/schema/http-client/http-client.ts'
import { type Attempt, defineIntegration, IntegrationError, type RequestInput, type SendResult } from '../contract.ts'
import { classifyByStatus, explained } from '../http/classify-response.ts'
import { sendOnce } from '../http/over-http.ts'
import { encodeQuery } from '../http/request-url.ts'
import { optionRenderer } from '../rendering/option-renderer.ts'
import { errorMessage, isMarkupWithout, isThrottled, saysCredentialsRefused } from './aws-response.ts'
import { CredentialCache } from './credential-cache.ts'
import { containerURL, findCredentials, parseStsCredentials, type RequestAws, regionFor } from './credentials.ts'
import { endpointOf } from './endpoint.ts'
import { publishParameters } from './publish.ts'
import { type SnsConfig, snsConfig } from './schema.ts'
import type { AwsEnvironment } from './shared-profile.ts'
import { type AwsCredentials, signedHeaders } from './sigv4.ts'

export const sns = defineIntegration({
  name: 'sns',
  key: 'sns_configs',
  config: snsConfig,
  service: (config) => [config.apiUrl, config.sigv4, config.topicArn, config.phoneNumber, config.targetArn],
  compose: snsMessage,
  httpConfigOf: ({ httpConfig }) => withCaBundle(withDirectCredentials(httpConfig, process.env), process.env),
  createSend: () => {
    const cache = new CredentialCache()
    return (attempt, message) => publish(attempt, message, { environment: process.env, cache })
  },
})

/**
 * As in AWS's SDKs, the authorities in the file of AWS_CA_BUNDLE replace those of the system. Those of `tls_config`
 * have precedence.
 */
export function withCaBundle(
  http: HttpClientConfig | undefined,
  { AWS_CA_BUNDLE: caFile }: AwsEnvironment,
): HttpClientConfig | undefined {
  if (http === undefined || !caFile || http.tlsConfig.ca !== '' || http.tlsConfig.caFile !== '') return http
  return { ...http, tlsConfig: { ...http.tlsConfig, caFile } }
}

/** A container's credentials are at a link-local address, which `proxy_url` cannot reach. */
function withDirectCredentials(
  http: HttpClientConfig | undefined,
  environment: AwsEnvironment,
): HttpClientConfig | undefined {
  const host = URL.parse(containerURL(environment))?.hostname.replace(/[[\]]/g, '')
  return http && host ? { ...http, noProxy: `${http.noProxy},${host}` } : http
}

export interface SnsMessage {
  /** The parameters of SNS's Publish action. */
  readonly parameters: ReadonlyMap<string, string>
  /** The rendered `api_url`. If it is '', the URL depends on the region. */
  readonly apiURL: string
}

export function snsMessage(input: RequestInput<SnsConfig>): SnsMessage {
  return { parameters: publishParameters(input), apiURL: optionRenderer(input)('api_url', input.config.apiUrl) }
}

/** Finds credentials, assumes the role if one is configured, and publishes the message. */
export async function publish(
  attempt: Attempt<SnsConfig>,
  { parameters, apiURL }: SnsMessage,
  { environment, cache }: { readonly environment: AwsEnvironment; readonly cache: CredentialCache },
): Promise<SendResult> {
  const { config, clock } = attempt
  const region = await regionFor(config, environment)
  const requestAws = credentialsClient(attempt)
  const signing = { region, now: clock.now() }
  const credentials = await cache.get(signing.now, async () => {
    const own = await findCredentials(config, { environment, region, requestAws })
    return config.sigv4.roleArn === '' ? own : assumeRole(config, { ...signing, credentials: own, requestAws })
  })
  const url = apiURL || endpointOf('sns', region)
  const request = signedRequest(url, parameters, { ...signing, credentials, service: 'sns' })
  const { result, response } = await sendOnce(attempt, request, { name: 'sns', classify: classifyPublish })
  if (result.sent || response === undefined || !saysCredentialsRefused(response)) return result
  return { ...result, retry: cache.forget() }
}

/** Returns the function that sends requests for credentials. */
function credentialsClient(attempt: Attempt<SnsConfig>): RequestAws {
  return async (request) => {
    const { result, response } = await sendOnce(attempt, request, { name: 'sns', classify })
    if (result.sent && response !== undefined) return response
    const failure = result.sent ? { retry: true, reason: 'other' as const, error: 'no response' } : result
    throw new IntegrationError(`credentials for AWS: ${failure.error}`, failure)
  }
}

async function assumeRole(
  { sigv4 }: SnsConfig,
  {
    requestAws,
    ...signing
  }: {
    readonly credentials: AwsCredentials
    readonly region: string
    readonly now: number
    readonly requestAws: RequestAws
  },
): Promise<AwsCredentials> {
  const parameters = new Map([
    ['Action', 'AssumeRole'],
    ['Version', '2011-06-15'],
    ['DurationSeconds', '900'],
    ['RoleArn', sigv4.roleArn],
    ['RoleSessionName', `tocsin-${Math.trunc(signing.now)}`],
  ])
  if (sigv4.externalId !== '') parameters.set('ExternalId', sigv4.externalId)
  const request = signedRequest(endpointOf('sts', signing.region), parameters, { ...signing, service: 'sts' })
  return parseStsCredentials((await requestAws(request)).body)
}

function signedRequest(
  url: string,
  parameters: ReadonlyMap<string, string>,
  signing: Parameters<typeof signedHeaders>[1],
): HttpRequest {
  const { secretAccessKey, sessionToken } = signing.credentials
  const request = {
    method: 'POST' as const,
    url,
    headers: { 'Content-Type': 'application/x-www-form-urlencoded' },
    body: encodeQuery(parameters),
  }
  const secrets = sessionToken === undefined ? [secretAccessKey] : [secretAccessKey, sessionToken]
  return { ...request, headers: signedHeaders(request, signing), secrets }
}

const byStatus = classifyByStatus({ detail: errorMessage })

function classify(response: HttpResponse): SendResult {
  const result = byStatus(response)
  return result.sent || !isThrottled(response) ? result : { ...result, retry: true, reason: 'rateLimited' }
}

/** As in Alertmanager, a page from a proxy is retried, but a body that is empty or plain text is a success. */
function classifyPublish(response: HttpResponse): SendResult {
  const result = classify(response)
  // `sendOnce` reports a login page as a permanent failure, so that the fallback takes over at once.
  if (!result.sent || response.redirect?.kind === 'login' || !isMarkupWithout(response, 'PublishResult')) return result
  const error = explained(`the response with status ${response.status} has no PublishResult`, response)
  return { sent: false, retry: true, reason: 'other', error }
}
