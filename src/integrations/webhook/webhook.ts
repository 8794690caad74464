// The webhook integration: posts the notification as JSON. Follows Alertmanager's notify/webhook/webhook.go.

import { goJson, type JsonValue } from '../../formats/go/json.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import { defineIntegration, IntegrationError, type RequestInput } from '../contract.ts'
import { overHttp } from '../http/over-http.ts'
import { optionRenderer } from '../rendering/option-renderer.ts'
import { type Payload, payloadJson, payloadOf } from '../rendering/payload.ts'
import { renderTree } from '../rendering/render-tree.ts'
import { idempotencyKey } from './idempotency-key.ts'
import { type WebhookConfig, webhookConfig } from './schema.ts'

export const webhook = defineIntegration({
  name: 'webhook',
  key: 'webhook_configs',
  config: webhookConfig,
  ...overHttp({ name: 'webhook', request: webhookRequest }),
})

export async function webhookRequest(input: RequestInput<WebhookConfig>): Promise<HttpRequest> {
  const { config, readFile } = input
  const urlTemplate = config.url?.reveal() ?? (await readFile('url_file', config.urlFile))
  const payload = payloadOf(input, config.maxAlerts)
  const body = config.payload == null ? payloadJson(payload) : customBody(config.payload, input, payload)
  const url = optionRenderer(input, payload)(config.url === undefined ? 'url_file' : 'url', urlTemplate)
  if (url === '') throw new IntegrationError('webhook URL is empty after templating')
  const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': idempotencyKey(input.delivery) }
  return { method: 'POST', url, headers, body }
}

function customBody(template: JsonValue, { render }: RequestInput<WebhookConfig>, payload: Payload): string {
  try {
    return `${goJson(renderTree(template, (text) => render(text, payload)))}\n`
  } catch (error) {
    throw new IntegrationError(`failed to render custom payload: ${(error as Error).message}`)
  }
}
