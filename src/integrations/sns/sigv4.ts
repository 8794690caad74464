// Signs requests with AWS Signature Version 4. See
// https://docs.aws.amazon.com/IAM/latest/UserGuide/create-signed-request.html.

import aws4 from 'aws4'
import type { Instant } from '../../model/time/instant.ts'
import { parseTarget } from '../../platform/network/http-client/target.ts'

export interface AwsCredentials {
  readonly accessKeyId: string
  readonly secretAccessKey: string
  /** The session token, which only temporary credentials have. */
  readonly sessionToken?: string | undefined
  /** When temporary credentials expire. Undefined if that is not known. */
  readonly expiresAt?: Instant | undefined
}

/** A request to sign. The signature covers all headers in `headers`, and Host and Content-Length. */
export interface UnsignedRequest {
  readonly method: string
  readonly url: string
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
}

export interface Signing {
  readonly credentials: AwsCredentials
  readonly region: string
  readonly service: string
  readonly now: Instant
}

/** Returns the headers of the request together with those that the signature adds. */
export function signedHeaders(
  { method, url, headers, body }: UnsignedRequest,
  { credentials, region, service, now }: Signing,
): Readonly<Record<string, string>> {
  const { host, path } = parseTarget(url)
  // Without this header, aws4 would read the system's clock.
  const dated = { ...headers, 'X-Amz-Date': new Date(now).toISOString().replace(/[-:]|\.\d+/g, '') }
  const signed = aws4.sign(
    { method, host, path, headers: dated, body, region, service },
    credentials as aws4.Credentials,
  )
  // The HTTP client adds these two itself.
  const { Host: _host, 'Content-Length': _length, ...others } = signed.headers as Record<string, string>
  return others
}
