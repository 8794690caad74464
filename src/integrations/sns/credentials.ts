// Finds the credentials for AWS. If the configuration contains none, they come from the same sources, in the same
// order, as in AWS's SDKs. Follows config/resolve_credentials.go of aws-sdk-go-v2. AWS's own providers
// use node:http directly, and so would bypass the proxy and the address policy of the network layer.

import { readFile } from 'node:fs/promises'
import type { Instant } from '../../model/time/instant.ts'
import { parseTimestamp } from '../../model/time/timestamp.ts'
import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'
import type { HttpRequest, HttpResponse } from '../../platform/network/network.ts'
import { IntegrationError } from '../contract.ts'
import { excerpt } from '../http/classify-response.ts'
import { encodeQuery } from '../http/request-url.ts'
import { elementText } from './aws-response.ts'
import { endpointOf } from './endpoint.ts'
import type { SnsConfig } from './schema.ts'
import { type AwsEnvironment, readSharedProfile } from './shared-profile.ts'
import type { AwsCredentials } from './sigv4.ts'

/** Sends a request. Throws an IntegrationError unless the status is 2xx. */
export type RequestAws = (request: HttpRequest) => Promise<HttpResponse>

/** The URLs of the metadata services of EC2 and ECS. */
const instanceMetadataURL = 'http://169.254.169.254'
const containerCredentialsURL = 'http://169.254.170.2'

/**
 * Returns the AWS region from the configuration, the environment or the profile. Throws an IntegrationError if none of
 * them has a region.
 */
export async function regionFor({ sigv4 }: SnsConfig, environment: AwsEnvironment): Promise<string> {
  const configured = sigv4.region || environment.AWS_REGION || environment.AWS_DEFAULT_REGION
  const region = configured || (await readSharedProfile(sigv4.profile, environment)).get('region')
  if (region === undefined || region === '')
    throw new IntegrationError('no region is configured in sigv4, the environment or the profile')
  return region
}

/** Returns the credentials of the first source that has any. Throws an IntegrationError if none has. */
export async function findCredentials(
  { sigv4 }: SnsConfig,
  {
    environment,
    region,
    requestAws,
  }: { readonly environment: AwsEnvironment; readonly region: string; readonly requestAws: RequestAws },
): Promise<AwsCredentials> {
  if (sigv4.accessKey !== '') return { accessKeyId: sigv4.accessKey, secretAccessKey: sigv4.secretKey?.reveal() ?? '' }
  if (sigv4.profile === '') {
    const { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: key, AWS_SESSION_TOKEN: token } = environment
    if (id && key) return { accessKeyId: id, secretAccessKey: key, sessionToken: token || undefined }
    if (environment.AWS_WEB_IDENTITY_TOKEN_FILE) return webIdentityCredentials(environment, { region, requestAws })
  }
  const profile = await readSharedProfile(sigv4.profile, environment)
  const id = profile.get('aws_access_key_id')
  const key = profile.get('aws_secret_access_key')
  if (id && key) return { accessKeyId: id, secretAccessKey: key, sessionToken: profile.get('aws_session_token') }
  if (containerURL(environment) !== '') return containerCredentials(environment, requestAws)
  if (environment.AWS_EC2_METADATA_DISABLED?.toLowerCase() === 'true')
    throw new IntegrationError('no credentials for AWS found')
  return instanceCredentials(requestAws)
}

/**
 * Reads the credentials in a response of the Security Token Service (STS). Throws an IntegrationError if there are
 * none.
 */
export function parseStsCredentials(body: string): AwsCredentials {
  const accessKeyId = elementText(body, 'AccessKeyId')
  const secretAccessKey = elementText(body, 'SecretAccessKey')
  if (accessKeyId === undefined || secretAccessKey === undefined) throw noCredentials(elementText(body, 'Message'))
  return {
    accessKeyId,
    secretAccessKey,
    sessionToken: elementText(body, 'SessionToken'),
    expiresAt: instantOf(elementText(body, 'Expiration')),
  }
}

/** Exchanges the web identity token of a Kubernetes service account for credentials. This needs no signature. */
async function webIdentityCredentials(
  environment: AwsEnvironment,
  { region, requestAws }: { readonly region: string; readonly requestAws: RequestAws },
): Promise<AwsCredentials> {
  const token = (await readToken(environment.AWS_WEB_IDENTITY_TOKEN_FILE ?? '')).trim()
  const { body } = await requestAws({
    method: 'POST',
    url: endpointOf('sts', region),
    headers: { 'Content-Type': 'application/x-www-form-urlencoded' },
    body: encodeQuery([
      ['Action', 'AssumeRoleWithWebIdentity'],
      ['RoleArn', environment.AWS_ROLE_ARN ?? ''],
      ['RoleSessionName', environment.AWS_ROLE_SESSION_NAME || 'tocsin'],
      ['Version', '2011-06-15'],
      ['WebIdentityToken', token],
    ]),
    secrets: [token],
  })
  return parseStsCredentials(body)
}

/** Returns where a container on ECS, or with EKS Pod Identity, gets its credentials. '' elsewhere. */
export function containerURL(environment: AwsEnvironment): string {
  const relative = environment.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI
  return relative ? `${containerCredentialsURL}${relative}` : (environment.AWS_CONTAINER_CREDENTIALS_FULL_URI ?? '')
}

async function containerCredentials(environment: AwsEnvironment, requestAws: RequestAws): Promise<AwsCredentials> {
  const url = containerURL(environment)
  const file = environment.AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE
  const token = file ? (await readToken(file)).trim() : environment.AWS_CONTAINER_AUTHORIZATION_TOKEN
  const headers: Record<string, string> = token ? { Authorization: token } : {}
  const { body } = await requestAws({ method: 'GET', url, headers, secrets: token ? [token] : [] })
  return parseJsonCredentials(body)
}

/**
 * Gets credentials from the metadata service of an EC2 instance. The three requests return a session token, the name of
 * a role, and the credentials of the role.
 */
async function instanceCredentials(requestAws: RequestAws): Promise<AwsCredentials> {
  const token = await requestAws({
    method: 'PUT',
    url: `${instanceMetadataURL}/latest/api/token`,
    headers: { 'X-aws-ec2-metadata-token-ttl-seconds': '300' },
  })
  const headers = { 'X-aws-ec2-metadata-token': token.body }
  const roles = `${instanceMetadataURL}/latest/meta-data/iam/security-credentials/`
  const secrets = [token.body]
  const role = await requestAws({ method: 'GET', url: roles, headers, secrets })
  const name = encodeURIComponent(role.body.split('\n')[0]?.trim() ?? '')
  return parseJsonCredentials((await requestAws({ method: 'GET', url: `${roles}${name}`, headers, secrets })).body)
}

function parseJsonCredentials(body: string): AwsCredentials {
  const {
    AccessKeyId: id,
    SecretAccessKey: key,
    Token: token,
    Expiration: expiration,
    Message: message,
  } = parseResponseObject(body) ?? {}
  if (typeof id !== 'string' || typeof key !== 'string') throw noCredentials(message)
  return {
    accessKeyId: id,
    secretAccessKey: key,
    sessionToken: typeof token === 'string' ? token : undefined,
    expiresAt: instantOf(expiration),
  }
}

/** Quotes only the message of the response, because the rest may contain a part of the credentials. */
function noCredentials(message: unknown): IntegrationError {
  const reason = typeof message === 'string' ? `: ${excerpt(message)}` : ''
  return new IntegrationError(`the response of AWS contains no credentials${reason}`, { retry: true })
}

function instantOf(text: unknown): Instant | undefined {
  return typeof text === 'string' ? parseTimestamp(text)?.at : undefined
}

async function readToken(path: string): Promise<string> {
  try {
    return await readFile(path, 'utf8')
  } catch (error) {
    throw new IntegrationError(`read the token file for AWS: ${(error as NodeJS.ErrnoException).message}`)
  }
}
