// The webhook integration: posts the notification as JSON, like Alertmanager's notify/webhook/webhook.go, or sends a
// request that the configuration describes.

import { isJsonObject } from '../../formats/go/json-object.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import { type Attempt, defineIntegration, IntegrationError, type RequestInput, type SendResult } from '../contract.ts'
import { sendOnce } from '../http/over-http.ts'
import { appendQuery } from '../http/request-url.ts'
import { idempotencyKey } from '../rendering/idempotency-key.ts'
import { emptyOptionMessage, optionRenderer } from '../rendering/option-renderer.ts'
import { type Payload, payloadOf } from '../rendering/payload.ts'
import { adviseOnWebhook, classifyWebhookResponse } from './classify-response.ts'
import { contentTypeOf, isHtmlType, requestBody } from './request-body.ts'
import { type WebhookConfig, webhookConfig } from './schema.ts'
import { dingtalkSignature, feishuSignature, signatureHeaders, signingKey } from './signature.ts'

export const webhook = defineIntegration({
  name: 'webhook',
  key: 'webhook_configs',
  config: webhookConfig,
  service: (config) => [config.url, config.urlFile],
  destination: (config) => [config.method, config.signingSecret, config.signingSecretFile],
  sendsRawAlerts: true,
  htmlTemplates: ({ body, contentType }) => (typeof body === 'string' && isHtmlType(contentType) ? { body } : {}),
  compose: webhookRequest,
  send,
})

interface WebhookRequest extends HttpRequest {
  /**
   * The value of `.ThreadKey`. Absent unless a template has used it, so other webhooks store nothing in the
   * notification log.
   */
  readonly threadKey?: string
}

async function send(attempt: Attempt<WebhookConfig>, { threadKey, ...request }: WebhookRequest): Promise<SendResult> {
  const handling = { name: 'webhook', classify: classifyWebhookResponse, advise: adviseOnWebhook }
  const { result } = await sendOnce(attempt, request, handling)
  return result.sent && threadKey !== undefined ? { ...result, data: { threadKey } } : result
}

/** Renders and signs the request. Throws an IntegrationError if a template fails, or if a file cannot be read. */
export async function webhookRequest(input: RequestInput<WebhookConfig>): Promise<WebhookRequest> {
  const { config, delivery } = input
  const id = idempotencyKey(delivery)
  let threadKey: string | undefined
  const request = await signedRequest(input, {
    ...payloadOf(input, config.maxAlerts),
    idempotencyKey: id,
    threadKey() {
      threadKey = String(delivery.previous?.threadKey ?? id)
      return threadKey
    },
  })
  return threadKey === undefined ? request : { ...request, threadKey }
}

type WebhookPayload = Payload & { readonly idempotencyKey: string }

async function signedRequest(input: RequestInput<WebhookConfig>, payload: WebhookPayload): Promise<HttpRequest> {
  const { config, readFile, now } = input
  if (config.signingSecret === undefined && config.signingSecretFile === '') return unsignedRequest(input, payload)
  const secret = config.signingSecret?.reveal() ?? (await readFile('signing_secret_file', config.signingSecretFile))
  if (config.signingScheme === 'feishu') {
    // The fields are added before the body is rendered, because they count for max_body_size.
    const signature = feishuSignature(secret, now)
    const body = { ...(isJsonObject(config.body) && config.body), ...signature }
    return { ...(await unsignedRequest({ ...input, config: { ...config, body } }, payload)), secrets: [signature.sign] }
  }
  const request = await unsignedRequest(input, payload)
  if (config.signingScheme === 'dingtalk')
    return { ...request, url: appendQuery(request.url, dingtalkSignature(secret, now)) }
  const key = signingKey(secret)
  if (key === undefined)
    throw new IntegrationError(
      'signing_secret_file must contain whsec_ and a key in base64; for DingTalk or Feishu, set signing_scheme',
    )
  const headers = signatureHeaders(key, { id: payload.idempotencyKey, now, body: request.body ?? '' })
  return { ...request, headers: { ...request.headers, ...headers } }
}

async function unsignedRequest(input: RequestInput<WebhookConfig>, payload: WebhookPayload): Promise<HttpRequest> {
  const { config, readFile } = input
  const urlTemplate = config.url?.reveal() ?? (await readFile('url_file', config.urlFile))
  const method: HttpRequest['method'] = config.method || 'POST'
  const body = method === 'GET' ? '' : requestBody(input, payload)
  const url = optionRenderer(input, payload)(config.url === undefined ? 'url_file' : 'url', urlTemplate)
  if (url === '') throw new IntegrationError(emptyOptionMessage('webhook URL', urlTemplate))
  const headers = { 'Idempotency-Key': payload.idempotencyKey }
  if (method === 'GET') return { method, url, headers }
  return { method, url, headers: { 'Content-Type': contentTypeOf(config), ...headers }, body }
}
