// The webhook integration: posts the notification as JSON, like Alertmanager's notify/webhook/webhook.go, or sends a request that the
// configuration describes.

import type { HttpRequest } from '../../platform/network/network.ts'
import { defineIntegration, IntegrationError, type RequestInput } from '../contract.ts'
import { overHttp } from '../http/over-http.ts'
import { idempotencyKey } from '../rendering/idempotency-key.ts'
import { optionRenderer } from '../rendering/option-renderer.ts'
import { payloadOf } from '../rendering/payload.ts'
import { classifyWebhookResponse } from './classify-response.ts'
import { contentTypeOf, requestBody } from './request-body.ts'
import { type WebhookConfig, webhookConfig } from './schema.ts'
import { signatureHeaders, signingKey } from './signature.ts'

export const webhook = defineIntegration({
  name: 'webhook',
  key: 'webhook_configs',
  config: webhookConfig,
  ...overHttp({ name: 'webhook', request: webhookRequest, classify: classifyWebhookResponse }),
})

export async function webhookRequest(input: RequestInput<WebhookConfig>): Promise<HttpRequest> {
  const { config, readFile, now } = input
  const urlTemplate = config.url?.reveal() ?? (await readFile('url_file', config.urlFile))
  const id = idempotencyKey(input.delivery)
  const payload = { ...payloadOf(input, config.maxAlerts), idempotencyKey: id }
  const method: HttpRequest['method'] = config.method || 'POST'
  const body = method === 'GET' ? '' : requestBody(input, payload)
  const url = optionRenderer(input, payload)(config.url === undefined ? 'url_file' : 'url', urlTemplate)
  if (url === '') throw new IntegrationError('webhook URL is empty after templating')
  const isSigned = config.signingSecret !== undefined || config.signingSecretFile !== ''
  const headers = {
    'Idempotency-Key': id,
    ...(isSigned && signatureHeaders(await readSigningKey(input), { id, now, body })),
  }
  if (method === 'GET') return { method, url, headers }
  return { method, url, headers: { 'Content-Type': contentTypeOf(config), ...headers }, body }
}

async function readSigningKey({ config, readFile }: RequestInput<WebhookConfig>): Promise<Buffer> {
  const key = signingKey(
    config.signingSecret?.reveal() ?? (await readFile('signing_secret_file', config.signingSecretFile)),
  )
  if (key === undefined) throw new IntegrationError('signing_secret_file must contain whsec_ and a key in base64')
  return key
}
