// Signs the requests of a webhook by the scheme of Standard Webhooks (https://www.standardwebhooks.com, spec/standard-webhooks.md).

import { createHmac } from 'node:crypto'
import { type Instant, second } from '../../model/time/instant.ts'

const prefix = 'whsec_'

/**
 * Returns the key in a secret, or undefined if there is none. As in the scheme's libraries, the prefix is optional. A secret without it that
 * is not base64 is the key itself.
 */
export function signingKey(secret: string): Buffer | undefined {
  const encoded = secret.startsWith(prefix) ? secret.slice(prefix.length) : secret
  if (/^[A-Za-z0-9+/]{2,}={0,2}$/.test(encoded)) return Buffer.from(encoded, 'base64')
  return encoded === secret && secret !== '' ? Buffer.from(secret) : undefined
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
