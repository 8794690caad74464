// Signs the requests of a webhook, by the scheme of Standard Webhooks or by that of a service's robots.

import { createHmac } from 'node:crypto'
import { type Instant, second } from '../../model/time/instant.ts'

/** The values of `signing_scheme`. */
export const signingSchemes = ['standard', 'dingtalk', 'feishu'] as const

/**
 * The parameters that DingTalk and Feishu expect. They do not depend on the message, so `sign` is a secret for the hour
 * in which it is valid.
 */
export type RobotSignature = { readonly timestamp: string; readonly sign: string }

/**
 * Returns the key in a secret, or undefined if it has another format. Without the prefix, a password would be misread
 * as base64.
 */
export function signingKey(secret: string): Buffer | undefined {
  const encoded = /^whsec_([A-Za-z0-9+/]{2,}={0,2})$/.exec(secret)?.[1]
  return encoded === undefined ? undefined : Buffer.from(encoded, 'base64')
}

/**
 * Returns the headers of Standard Webhooks (https://www.standardwebhooks.com, spec/standard-webhooks.md). `id` is the
 * same in every attempt to send a message, and `now` is the time of this one.
 */
export function signatureHeaders(
  key: Buffer,
  { id, now, body }: { readonly id: string; readonly now: Instant; readonly body: string | Uint8Array },
): Readonly<Record<string, string>> {
  const timestamp = String(Math.floor(now / second))
  const signature = createHmac('sha256', key).update(`${id}.${timestamp}.`).update(body).digest('base64')
  return { 'webhook-id': id, 'webhook-timestamp': timestamp, 'webhook-signature': `v1,${signature}` }
}

/** Returns the parameters for the URL of a DingTalk robot. Its timestamp is in milliseconds. */
export function dingtalkSignature(secret: string, now: Instant): RobotSignature {
  const timestamp = String(Math.floor(now))
  return { timestamp, sign: createHmac('sha256', secret).update(`${timestamp}\n${secret}`).digest('base64') }
}

/**
 * Returns the fields for the body of a Feishu bot. Its timestamp is in seconds, and is part of the key; the signed text
 * is empty.
 */
export function feishuSignature(secret: string, now: Instant): RobotSignature {
  const timestamp = String(Math.floor(now / second))
  return { timestamp, sign: createHmac('sha256', `${timestamp}\n${secret}`).digest('base64') }
}
