// Signs the requests of a webhook by the scheme of Standard Webhooks (https://www.standardwebhooks.com, spec/standard-webhooks.md).

import { createHmac } from 'node:crypto'
import { type Instant, second } from '../../model/time/instant.ts'

/** Returns the key in a secret, or undefined if it has another format. Without the prefix, a password would be misread as base64. */
export function signingKey(secret: string): Buffer | undefined {
  const encoded = /^whsec_([A-Za-z0-9+/]{2,}={0,2})$/.exec(secret)?.[1]
  return encoded === undefined ? undefined : Buffer.from(encoded, 'base64')
}

/** Returns the headers with the signature. `id` is the same in every attempt to send a message, and `now` is the time of this one. */
export function signatureHeaders(
  key: Buffer,
  { id, now, body }: { readonly id: string; readonly now: Instant; readonly body: string },
): Readonly<Record<string, string>> {
  const timestamp = String(Math.floor(now / second))
  const signature = createHmac('sha256', key).update(`${id}.${timestamp}.`).update(body).digest('base64')
  return { 'webhook-id': id, 'webhook-timestamp': timestamp, 'webhook-signature': `v1,${signature}` }
}
